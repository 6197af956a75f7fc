package io.intarsia.server.glance;

import io.intarsia.server.http.RequestMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * What an application credential of OpenStack is for. Keystone confirms tokens of such a credential
 * only to services that follow its rules.
 *
 * @param all null if everything is allowed
 */
record AccessRules(@Nullable List<Rule> all) {
  /** In patterns, a star or a name in braces stands for one part of a path, two stars for any. */
  private static final Pattern ELEMENT = Pattern.compile("\\*\\*|\\*|\\{[^}]+}|.");

  private static final String SERVICE = "image";

  /** One kind of request. */
  private record Rule(String method, String path) {}

  /** Those of a token. */
  static AccessRules of(Map<String, @Nullable Object> token) throws GlanceException {
    if (!(token.get("application_credential") instanceof Map<?, ?> credential)
        || !(credential.get("access_rules") instanceof List<?> listed)) {
      return new AccessRules(null);
    }
    List<Rule> rules = new ArrayList<>();
    for (Object each : listed) {
      Map<String, @Nullable Object> rule = Json.asObject(each);
      if (SERVICE.equals(rule.get("service"))) {
        rules.add(new Rule(String.valueOf(rule.get("method")), String.valueOf(rule.get("path"))));
      }
    }
    return new AccessRules(rules);
  }

  /**
   * Whether a pattern is for a path. Users write the patterns, so that the time is bounded by the
   * product of both lengths.
   */
  static boolean matches(String pattern, String path) {
    int length = path.length();
    boolean[] reached = new boolean[length + 1]; // beginnings of the path that match so far
    reached[0] = true;
    Matcher elements = ELEMENT.matcher(pattern);
    while (elements.find()) {
      String element = elements.group();
      boolean isAll = element.equals("**");
      boolean isPart = element.equals("*") || element.length() > 2;
      boolean[] next = new boolean[length + 1];
      next[0] = isAll && reached[0];
      for (int i = 1; i <= length; i++) {
        char c = path.charAt(i - 1);
        next[i] =
            isAll
                ? reached[i] || next[i - 1]
                : isPart
                    ? c != '/' && (reached[i - 1] || next[i - 1])
                    : c == element.charAt(0) && reached[i - 1];
      }
      reached = next;
    }
    return reached[length];
  }

  /**
   * Whether a request is allowed. Rules name paths with or without the beginning {@code /image}.
   */
  boolean allow(Request request) {
    String path = request.getHttpURI().getPath();
    String inService = path.replaceFirst("^/" + GlanceHandler.PREFIX + "(?=/)", "");
    return all == null
        || all.stream()
            .filter(rule ->
                rule.method.equals(request.getMethod())
                    || rule.method.equals(RequestMethod.of(request)))
            .anyMatch(rule -> matches(rule.path, path) || matches(rule.path, inService));
  }
}
