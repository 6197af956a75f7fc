package io.intarsia.boot.network;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TCP service that an image's programs may reach, even on a loopback or link-local address.
 *
 * @param host a name, an IPv4 address, or an IPv6 address in brackets, as the host sees it
 */
public record AllowedAddress(String host, int port) {
  static final String HOST = "[\\w.-]+|\\[[0-9A-Fa-f:.]+]";

  /** What {@link #parse} accepts, if the port is in range. */
  public static final Pattern SYNTAX = Pattern.compile("(" + HOST + "):([0-9]{1,5})");

  public AllowedAddress {
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("the port must be between 1 and 65535");
    }
  }

  /** Throws {@link IllegalArgumentException} unless the text is {@code HOST:PORT}. */
  public static AllowedAddress parse(String text) {
    Matcher parts = SYNTAX.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected a host and a port, such as 127.0.0.1:3142");
    }
    return new AllowedAddress(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
