package io.intarsia.boot.network;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the user lets an image's programs reach, besides the outside.
 *
 * @param proxyVariables the environment variables that name proxies, as the host sees them
 */
public record NetworkAccess(List<AllowedAddress> allowed, Map<String, String> proxyVariables) {
  private static final Pattern PROXY_VARIABLE =
      Pattern.compile("(?i)(http|https|ftp|rsync|all|no)_proxy");

  /** With the proxies of this process. */
  public static NetworkAccess of(List<AllowedAddress> allowed) {
    Map<String, String> variables = new TreeMap<>(System.getenv());
    variables.keySet().removeIf(PROXY_VARIABLE.asMatchPredicate().negate());
    return new NetworkAccess(allowed, variables);
  }
}
