package io.intarsia.boot.network;

import java.io.Closeable;
import java.util.Map;

/** A filtered network, and the settings that programs need to use it. */
public interface GuestNetwork extends Closeable {
  /** The text of {@code /etc/resolv.conf}. */
  String resolvConf();

  /** The proxy variables, with the addresses at which the programs reach the proxies. */
  Map<String, String> variables();
}
