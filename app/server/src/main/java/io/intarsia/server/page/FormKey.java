package io.intarsia.server.page;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** Names what a form asks for, so that a second click asks for nothing new. */
public final class FormKey {
  private FormKey() {}

  /** A new one, for a form that is being shown. */
  public static String random() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }
}
