package io.intarsia.command;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings in a {@code config.toml}. Every command does so, and a full TOML parser would
 * noticeably delay its start.
 */
final class ConfigFile {
  private static final Pattern SETTING =
      Pattern.compile(
          "(store|threads|advisory-mirror)\\s*=\\s*(?:\"([^\"\\\\]*)\"|'([^']*)'|([^\\s\"'#]+))\\s*(?:#.*)?");

  private static final String EXPECTED =
      "expected a setting, such as store = \"/srv/images\" or threads = 4";

  private ConfigFile() {}

  /** A value, and the prefix for messages about it, which names its file and line. */
  record Setting(String value, String where) {}

  /**
   * Returns the store setting, if any. Every invalid line is an error, because it may be a mistyped
   * store setting.
   */
  static @Nullable Setting store(Path file) throws IOException {
    return find(WrittenText.read(file), file, "store", "");
  }

  /**
   * A setting from the environment, the user's file or the host's, in that order. Its prefix ends
   * with its name. Other lines are not checked.
   */
  static @Nullable Setting lookUp(Map<String, String> environment, String variable, String key)
      throws IOException {
    String value = environment.getOrDefault(variable, "").strip();
    if (!value.isEmpty()) {
      return new Setting(value, "$" + variable);
    }
    for (Path file : files(environment)) {
      Setting setting = find(text(file), file, key, key);
      if (setting != null) {
        return new Setting(setting.value(), setting.where() + key);
      }
    }
    return null;
  }

  private static List<Path> files(Map<String, String> environment) {
    try {
      return DefaultStore.files(environment);
    } catch (InvalidPathException e) {
      return List.of(); // $HOME is not valid UTF-8, which matters only for finding the store
    }
  }

  /**
   * An unreadable file must not stop commands that are given their store. One in another encoding
   * does, because its settings were meant to apply.
   */
  private static String text(Path file) throws IOException {
    try {
      return Files.isRegularFile(file) ? WrittenText.read(file) : "";
    } catch (IOException e) {
      if (e.getCause() instanceof CharacterCodingException) {
        throw e;
      }
      return "";
    }
  }

  private static @Nullable Setting find(String text, Path file, String key, String checkedPrefix)
      throws IOException {
    Setting found = null;
    int number = 0;
    for (String line : text.lines().map(String::strip).toList()) {
      number++;
      if (line.isEmpty() || line.startsWith("#") || !line.startsWith(checkedPrefix)) {
        continue;
      }
      String where = file + ", line " + number + ": ";
      Matcher matcher = SETTING.matcher(line);
      if (!matcher.matches() || (matcher.group(1).equals("store") && matcher.group(4) != null)) {
        throw new IOException(where + EXPECTED);
      }
      if (matcher.group(1).equals(key)) {
        if (found != null) {
          throw new IOException(where + "'" + key + "' is set twice");
        }
        int group = matcher.group(2) != null ? 2 : matcher.group(3) != null ? 3 : 4;
        found = new Setting(matcher.group(group), where);
      }
    }
    return found;
  }
}
