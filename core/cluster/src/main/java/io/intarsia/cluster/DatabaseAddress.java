package io.intarsia.cluster;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a database is, as PostgreSQL's own programs read it: {@code
 * postgresql://USER:PASSWORD@HOST/DATABASE?sslmode=require}.
 *
 * @param jdbc the address without user and password, so that no error of a library repeats them
 * @param user null if the address does not say it
 * @param password likewise
 */
record DatabaseAddress(String jdbc, @Nullable String user, @Nullable String password) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:jdbc:)?postgres(?:ql)?:(?://(?:([^/?@:]*)(?::([^/?]*))?@)?([^/?@]*/[^@?]*)|([^/@?]*))"
              + "(?:\\?(.*))?");

  /** Null if a text is no such address. */
  static @Nullable DatabaseAddress parse(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    String user = parts.group(1);
    String password = parts.group(2);
    List<String> others = new ArrayList<>();
    for (String parameter :
        parts.group(5) == null ? new String[0] : parts.group(5).split("&", -1)) {
      String value = parameter.substring(parameter.indexOf('=') + 1);
      switch (parameter.substring(0, parameter.length() - value.length())) {
        case "user=" -> user = value;
        case "password=" -> password = value;
        default -> others.add(parameter);
      }
    }
    String place = parts.group(3) == null ? parts.group(4) : "//" + parts.group(3);
    String options = others.isEmpty() ? "" : "?" + String.join("&", others);
    try {
      return new DatabaseAddress(
          "jdbc:postgresql:" + place + options, decoded(user), decoded(password));
    } catch (IllegalArgumentException e) {
      return null; // a percent sign that begins no number
    }
  }

  private static @Nullable String decoded(@Nullable String text) {
    return text == null || text.isEmpty()
        ? null
        : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
