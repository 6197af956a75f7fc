package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.settings.TomlFile.Position;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes single settings in the text of nightly.toml, and leaves all other lines alone. */
final class TomlEditor {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final Path file;
  private final String mark;
  private final String newline;
  private final List<String> lines;
  private List<String> parsedLines = List.of();
  private @Nullable TomlFile parsed;

  TomlEditor(Path file, String text) {
    this.file = file;
    this.mark = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
    this.newline = text.contains("\r\n") ? "\r\n" : "\n";
    this.lines = new ArrayList<>(text.substring(mark.length()).lines().toList());
  }

  String text() {
    return mark + lines.stream().map(line -> line + newline).collect(Collectors.joining());
  }

  TomlFile parsed() {
    if (parsed == null || !parsedLines.equals(lines)) {
      parsedLines = List.copyOf(lines);
      parsed = TomlFile.of(file, parsedLines);
    }
    return parsed;
  }

  /**
   * @param vm null for a general setting
   * @param values normalized; none to remove the setting
   */
  void set(@Nullable Vm vm, Key key, List<String> values) throws LibraryException {
    TomlFile before = parsed();
    List<Position> existing =
        before.positions.stream()
            .filter(at -> isFor(vm, at.vm()) && at.name() != null && Key.named(at.name()) == key)
            .toList();
    String statement = values.isEmpty() ? "" : key.text() + " = " + value(key, values);
    for (Position at : existing.reversed()) {
      replace(at, at.equals(existing.getFirst()) ? statement : "");
    }
    if (existing.isEmpty() && !values.isEmpty()) {
      lines.add(vm == null ? generalLine(key) : lineInTable(vm), statement);
    } else if (vm != null) {
      removeEmptyTable(vm);
    }
    TomlFile after = parsed();
    List<String> readBack =
        after.found.valid.stream()
            .filter(each -> each.key() == key && isFor(vm, each.vm()))
            .flatMap(each -> each.values().stream())
            .toList();
    if (!readBack.equals(values) || !others(before, vm, key).equals(others(after, vm, key))) {
      throw new LibraryException(
          "%s: cannot change %s safely; edit the file by hand".formatted(file, key.text()));
    }
  }

  private static boolean isFor(@Nullable Vm vm, @Nullable String table) {
    return vm == null ? table == null : table != null && vm.is(table);
  }

  private static List<?> others(TomlFile parsed, @Nullable Vm vm, Key key) {
    return parsed.found.valid.stream()
        .filter(each -> each.key() != key || !isFor(vm, each.vm()))
        .map(each -> Arrays.asList(each.vm(), each.key(), each.values()))
        .toList();
  }

  /** Keeps the indentation, and the comment at the end. */
  private void replace(Position at, String statement) throws LibraryException {
    requirePlain(at);
    List<String> old = lines.subList(at.start(), at.end());
    if (old.subList(0, old.size() - 1).stream().anyMatch(line -> line.contains("#"))) {
      throw refusal(at, "a value with comments inside it");
    }
    String text = String.join("\n", old);
    String indent = text.substring(0, text.length() - text.stripLeading().length());
    String line = (statement + comment(text)).stripLeading();
    old.clear();
    if (!line.isEmpty()) {
      old.add(indent + line);
    }
  }

  /** A comment begins at the first number sign before which the statement is complete. */
  private static String comment(String statement) {
    for (int at = statement.indexOf('#'); at >= 0; at = statement.indexOf('#', at + 1)) {
      String code = SettingsText.withPlainSpaces(statement.substring(0, at)).stripTrailing();
      if (TomlFile.parse(code) != null) {
        return statement.substring(code.length());
      }
    }
    return "";
  }

  /**
   * Below the setting's commented example, or else the last general setting. Both must precede the
   * tables, even those that are commented out.
   */
  private int generalLine(Key key) {
    List<Position> positions = parsed().positions;
    int afterLast = 0;
    for (int i = 0; i < lines.size() && !lines.get(i).matches("[#\\h]*\\[.*"); i++) {
      if (lines.get(i).matches("#\\h*" + key.text() + "\\h*=.*")) {
        return i + 1;
      }
      for (Position at : positions) {
        afterLast = at.start() == i ? at.end() : afterLast;
      }
      i = Math.max(i, afterLast - 1);
    }
    return afterLast;
  }

  /** The end of a VM's table, which is added if there is none. */
  private int lineInTable(Vm vm) throws LibraryException {
    List<Position> table = table(vm);
    if (!table.isEmpty()) {
      requirePlain(table.getLast());
      return table.getLast().end();
    }
    if (!lines.isEmpty() && !lines.getLast().isBlank()) {
      lines.add("");
    }
    lines.add(header(vm));
    return lines.size();
  }

  static String header(Vm vm) {
    return "[vm." + (vm.name().matches("[\\w-]+") ? vm.name() : quoted(vm.name())) + "]";
  }

  void renameTable(String former, Vm vm) throws LibraryException {
    for (Position at : table(new Vm("", former))) {
      requirePlain(at);
      if (at.name() == null) {
        replace(at, header(vm));
      }
    }
  }

  /** Even an empty table is reported once its VM is gone. */
  private void removeEmptyTable(Vm vm) throws LibraryException {
    List<Position> table = table(vm);
    if (table.size() == 1 && table.getFirst().name() == null) {
      replace(table.getFirst(), "");
      int at = table.getFirst().start();
      if (at > 0
          && lines.get(at - 1).isBlank()
          && (at == lines.size() || lines.get(at).isBlank())) {
        lines.remove(at - 1);
      }
    }
  }

  List<Position> table(Vm vm) {
    return parsed().positions.stream().filter(at -> isFor(vm, at.vm())).toList();
  }

  private void requirePlain(Position at) throws LibraryException {
    if (at.isNested()) {
      throw refusal(at, "an inline table or a dotted key");
    }
  }

  private LibraryException refusal(Position at, String what) {
    return new LibraryException(
        "%s:%d: cannot change %s; edit the file by hand".formatted(file, at.start() + 1, what));
  }

  static String value(Key key, List<String> values) {
    if (values.size() > 1) {
      return values.stream().map(TomlEditor::quoted).collect(Collectors.joining(", ", "[", "]"));
    }
    String value = values.getFirst();
    if (key.defaultValue.isEmpty() || !List.of(Values.YES, Values.NO).contains(value)) {
      return value.matches("0|[1-9]\\d{0,8}") ? value : quoted(value);
    }
    return Boolean.toString(value.equals(Values.YES));
  }

  /** Not {@code Toml.tomlEscape}, which makes text outside ASCII unreadable. */
  static String quoted(String text) {
    if (text.contains("\"") && text.matches("[^'\\p{Cc}\u00A0]*")) {
      return "'" + text + "'";
    }
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c) || c == '\u00A0') {
        quoted.append("\\u%04X".formatted((int) c));
      } else {
        quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    return quoted.append('"').toString();
  }
}
