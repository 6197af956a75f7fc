package io.intarsia.nightly.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/**
 * Reads nightly.toml one statement at a time, so that a syntax error costs only its own line. The
 * job still needs the store and the recipients that the other lines name.
 */
final class TomlFile {
  private static final int MAX_STATEMENT_LINES = 200;
  private static final Pattern MAY_CONTINUE = Pattern.compile("=.*(\"\"\"|'''|\\[)");
  private static final Pattern UNQUOTED_STORE =
      Pattern.compile("\\s*store\\s*[=:]\\s*[\"'“”‘’]?((?:/|\\w+:).*?)[\"'“”‘’]?(?:\\s+#.*|\\s*)");

  /**
   * Where a setting or the header of a table is.
   *
   * @param start the index of its first line
   * @param end the index after its last line
   * @param vm null for a general setting
   * @param name null for a header
   * @param isNested whether it has a dotted key or is in an inline table
   */
  record Position(
      int start, int end, @Nullable String vm, @Nullable String name, boolean isNested) {}

  final Assignments found = Assignments.withAbsolutePaths();
  final List<Position> positions = new ArrayList<>();

  private final Path file;
  private final Map<List<String>, Integer> linesByKey = new HashMap<>();

  /** The current table; null below an invalid header, whose settings must not apply elsewhere. */
  private @Nullable List<String> table = List.of();

  private int number;

  private TomlFile(Path file) {
    this.file = file;
  }

  static Assignments read(Path file) {
    TomlFile reader = new TomlFile(file);
    reader.statements(SettingsText.read(file, reader.found).lines().toList());
    return reader.found;
  }

  /** Reads lines as if they were in the file. */
  static TomlFile of(Path file, List<String> lines) {
    TomlFile reader = new TomlFile(file);
    reader.statements(lines.stream().map(SettingsText::withPlainSpaces).toList());
    return reader;
  }

  private void statements(List<String> lines) {
    for (int i = 0; i < lines.size(); ) {
      number = i + 1;
      i += statement(lines.subList(i, Math.min(lines.size(), i + MAX_STATEMENT_LINES)));
    }
  }

  boolean hasProblem(Position at) {
    String source = file + ":" + (at.start() + 1) + ": ";
    return found.problems.stream().anyMatch(problem -> problem.startsWith(source));
  }

  private String source() {
    return file + ":" + number;
  }

  /** Reads the statement at the start of the lines, and returns how many lines it has. */
  private int statement(List<String> lines) {
    String first = lines.getFirst().strip();
    if (first.isEmpty() || first.startsWith("#")) {
      return 1;
    }
    if (first.startsWith("[")) {
      header(parse(first));
      return 1;
    }
    int maxLines = MAY_CONTINUE.matcher(first).find() ? lines.size() : 1;
    for (int count = 1; count <= maxLines; count++) {
      TomlTable parsed = parse(String.join("\n", lines.subList(0, count)));
      if (parsed != null) {
        if (table != null) {
          assign(table, parsed, count);
        }
        return count;
      }
    }
    // The line is not repeated, because it may contain a secret.
    found.problem(source(), "invalid TOML; expected KEY = VALUE, with text in straight quotes");
    Matcher store = UNQUOTED_STORE.matcher(first);
    if (store.matches()) {
      found.add(null, "store", List.of(store.group(1)), source());
    }
    return 1;
  }

  static @Nullable TomlTable parse(String text) {
    try {
      TomlParseResult result = Toml.parse(text + "\n");
      return result.hasErrors() ? null : result;
    } catch (RuntimeException | StackOverflowError e) {
      return null; // the parser fails on some malformed input
    }
  }

  private void header(@Nullable TomlTable parsed) {
    List<String> path = new ArrayList<>();
    Object below = parsed;
    while (below instanceof TomlTable inner && !inner.isEmpty()) {
      path.add(inner.keySet().iterator().next());
      below = inner.get(List.of(path.getLast()));
    }
    table = below instanceof TomlTable && path.getFirst().equalsIgnoreCase("vm") ? path : null;
    String vm = table != null && path.size() > 1 ? vm(path) : null;
    positions.add(new Position(number - 1, number, vm, null, false));
    if (table == null) {
      found.problem(source(), "invalid table; expected [vm.NAME], or [vm.\"NAME WITH SPACES\"]");
    } else if (vm != null) {
      found.requiredVms.putIfAbsent(vm, source());
    }
  }

  /** The dots of a name such as db.example.org need no quotes. */
  private static String vm(List<String> table) {
    return String.join(".", table.subList(1, table.size()));
  }

  private void assign(List<String> parent, TomlTable values, int lineCount) {
    for (String name : values.keySet()) {
      List<String> path = new ArrayList<>(parent);
      path.add(name);
      Object value = Objects.requireNonNull(values.get(List.of(name)));
      if (value instanceof TomlTable inner) {
        assign(path, inner, lineCount);
        continue;
      }
      Integer earlier = linesByKey.putIfAbsent(path, number);
      if (earlier != null) {
        found.problem(source(), name + " is already set on line " + earlier);
      }
      List<?> items = value instanceof TomlArray array ? array.toList() : List.of(value);
      List<String> texts = items.stream().map(String::valueOf).toList();
      String vm = parent.size() > 1 && parent.getFirst().equalsIgnoreCase("vm") ? vm(parent) : null;
      if (vm != null) {
        found.requiredVms.putIfAbsent(vm, source());
      }
      String setting = vm == null ? String.join(".", path) : name;
      found.add(vm, setting, texts, source());
      positions.add(
          new Position(number - 1, number - 1 + lineCount, vm, setting, !parent.equals(table)));
    }
  }
}
