package io.intarsia.cluster;

import io.intarsia.cluster.database.DriverOptions;
import io.intarsia.store.error.ClusterException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A libpq-style URL: {@code postgresql://USER:PASSWORD@HOST/DATABASE?sslmode=require}. The JDBC URL
 * omits the credentials, so that error messages cannot leak them.
 */
record DatabaseAddress(String jdbc, @Nullable String user, @Nullable String password) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:jdbc:)?postgres(?:ql)?:(?://(?:([^/?@:]*)(?::([^/?]*))?@)?([^/?@]*/[^@?]*)|([^/@?]*))"
              + "(?:\\?(.*))?");

  /** A list of hosts with a socket's directory, an abstract socket, or libpq's default socket. */
  private static final Pattern SOCKET = Pattern.compile("(?:^|,)(?:[/@:,]|$)");

  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(?:localhost|127(?:\\.\\d{1,3}){3}|\\[::1])(?::\\d+)?");

  /** Throws {@link ClusterException} if the text is not such a URL, or cannot be obeyed. */
  static DatabaseAddress parse(
      String text, Map<String, String> environment, Consumer<String> warnings)
      throws ClusterException {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches()) {
      throw invalid();
    }
    String user = parts.group(1);
    String password = parts.group(2);
    Map<String, String> others = new LinkedHashMap<>();
    for (String parameter : Objects.requireNonNullElse(parts.group(5), "").split("&", -1)) {
      String[] pair = parameter.split("=", 2);
      String value = pair.length == 2 ? pair[1] : "";
      switch (pair[0]) {
        case "" -> {}
        case "user" -> user = value;
        case "password" -> password = value;
        default -> others.put(decoded(pair[0]), decoded(value));
      }
    }
    String server = parts.group(3);
    String hosts =
        others.getOrDefault(
            "host",
            server == null ? "localhost" : decoded(server.substring(0, server.indexOf('/'))));
    if (SOCKET.matcher(hosts).find()) {
      throw new ClusterException(
          "database.url names a Unix socket, which is not supported; use a host name, as in postgresql://localhost/DATABASE");
    }
    boolean isLocal = Stream.of(hosts.split(",", -1)).allMatch(LOOPBACK.asMatchPredicate());
    StringJoiner options = new StringJoiner("&", "?", "").setEmptyValue("");
    DriverOptions.translate(others, isLocal, environment, warnings)
        .forEach((name, value) ->
            options.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
    String location = server == null ? parts.group(4) : "//" + server;
    return new DatabaseAddress(
        "jdbc:postgresql:" + location + options, credential(user), credential(password));
  }

  private static @Nullable String credential(@Nullable String text) throws ClusterException {
    return text == null || text.isEmpty() ? null : decoded(text.replace("+", "%2B"));
  }

  private static String decoded(String text) throws ClusterException {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid(); // without the cause, which quotes the text
    }
  }

  private static ClusterException invalid() {
    return new ClusterException(
        "database.url must be a URL such as postgresql://HOST/DATABASE; in a password, write @ as %40, / as %2F and % as %25");
  }
}
