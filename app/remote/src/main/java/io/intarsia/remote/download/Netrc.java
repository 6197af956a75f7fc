package io.intarsia.remote.download;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The logins in $NETRC or ~/.netrc. A {@code default} entry is never sent to anyone. */
record Netrc(Map<String, String> environment) {
  private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|(\\S+)");

  /** The percent-encoded {@code USER:PASSWORD} for an address that has no login, or null. */
  @Nullable String login(WebAddress address) throws IOException {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path file = Path.of(environment.getOrDefault("NETRC", home + "/.netrc"));
    if (address.login() != null || !Files.isRegularFile(file)) {
      return null;
    }
    Map<String, String> entry = entry(WrittenText.read(file), address.uri().getHost());
    String user = entry.get("login");
    return user == null ? null : encoded(user) + ":" + encoded(entry.getOrDefault("password", ""));
  }

  private static Map<String, String> entry(String text, String host) {
    Iterator<String> words =
        WORD.matcher(text.replaceAll("(?m)^\\s*#.*", ""))
            .results()
            .map(word ->
                word.group(2) != null ? word.group(2) : word.group(1).replaceAll("\\\\(.)", "$1"))
            .iterator();
    Map<String, String> entry = new HashMap<>();
    while (words.hasNext()) {
      String key = words.next();
      if (key.equals("machine") || key.equals("default")) {
        if (host.equalsIgnoreCase(entry.get("machine"))) {
          break;
        }
        entry.clear();
      }
      if (key.matches("machine|login|password|account") && words.hasNext()) {
        entry.put(key, words.next());
      }
    }
    return host.equalsIgnoreCase(entry.get("machine")) ? entry : Map.of();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
