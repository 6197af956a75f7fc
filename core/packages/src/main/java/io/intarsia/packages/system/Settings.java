package io.intarsia.packages.system;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Small text files of a system. */
final class Settings {
  private static final int MAX_BYTES = 1 << 20;

  private Settings() {}

  /** Lines of a file without blanks around them; none where there is no such file. */
  static List<String> lines(SystemTree tree, String path) throws IOException {
    SystemFile file = tree.file(path);
    if (file == null || file.size() > MAX_BYTES) {
      return List.of();
    }
    try (ByteSource source = file.open()) {
      return TextFile.lines(source).map(TextFile::value).toList();
    }
  }

  /** Assignments {@code KEY=value} as in a shell, without expansion. */
  static Map<String, String> assignments(SystemTree tree, String path) throws IOException {
    Map<String, String> values = new HashMap<>();
    for (String line : lines(tree, path)) {
      int equals = line.indexOf('=');
      if (equals > 0 && !line.startsWith("#")) {
        values.put(line.substring(0, equals), unquoted(line.substring(equals + 1)));
      }
    }
    return values;
  }

  private static String unquoted(String value) {
    StringBuilder text = new StringBuilder();
    char quote = 0;
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == quote) {
        quote = 0;
      } else if (quote == 0 && (c == '"' || c == '\'')) {
        quote = c;
      } else if (c == '\\' && quote != '\'' && i + 1 < value.length()) {
        text.append(value.charAt(++i));
      } else {
        text.append(c);
      }
    }
    return text.toString();
  }
}
