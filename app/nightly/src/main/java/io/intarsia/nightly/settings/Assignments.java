package io.intarsia.nightly.settings;

import io.intarsia.library.reference.NearestName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** The valid settings of one source, in order, and what is wrong with the others. */
final class Assignments {
  /**
   * @param vm a VM's name or UUID; null for a general setting
   * @param source the file and line, or the variable
   */
  record Assignment(@Nullable String vm, Key key, List<String> values, String source) {}

  final List<Assignment> valid = new ArrayList<>();
  final List<String> problems = new ArrayList<>();

  /** The VMs that must exist, each with the source that first names it. */
  final Map<String, String> requiredVms = new LinkedHashMap<>();

  private final boolean requiresAbsolutePaths;

  Assignments() {
    this(false);
  }

  private Assignments(boolean requiresAbsolutePaths) {
    this.requiresAbsolutePaths = requiresAbsolutePaths;
  }

  static Assignments withAbsolutePaths() {
    return new Assignments(true);
  }

  void problem(String source, String text) {
    problems.add(source + ": " + text);
  }

  void add(@Nullable String vm, String name, List<String> values, String source) {
    Key key = Key.named(name);
    if (key == null) {
      problem(source, "unknown setting '" + name + "'" + NearestName.question(name, Key.names()));
    } else if (vm == null && key.scope == Key.Scope.VM) {
      problem(source, name + " belongs in a VM's table, such as [vm.db]");
    } else if (vm != null && key.scope == Key.Scope.JOB) {
      problem(source, name + " applies to the whole job; move it above the first [vm.NAME] table");
      if (valid.stream().noneMatch(each -> each.key() == key)) {
        add(null, key, name, values, source); // it may say where to back up, or whom to notify
      }
    } else {
      add(vm, key, name, values, source);
    }
  }

  /**
   * @param name what the user called the setting
   */
  void add(@Nullable String vm, Key key, String name, List<String> values, String source) {
    if (!key.isList() && !key.hasDestinations() && values.size() != 1) {
      problem(source, name + ": expected one value, not a list");
      return;
    }
    List<String> normalized = new ArrayList<>();
    for (String value : key.isList() ? items(values) : values) {
      try {
        normalized.add(normalized(key, value.strip()));
      } catch (IOException | IllegalArgumentException | TypeConversionException e) {
        problem(source, name + ": " + e.getMessage());
        if (!key.hasDestinations() || values.size() == 1) {
          return; // only a wrong destination leaves the others in force
        }
      }
    }
    valid.add(new Assignment(vm, key, normalized, source));
  }

  private String normalized(Key key, String value) throws IOException {
    if (!key.isCommand() && value.indexOf('\uFFFD') >= 0) {
      throw new IllegalArgumentException("the value is not valid UTF-8");
    }
    String normalized = key.check.normalized(value);
    if (requiresAbsolutePaths && key.isPath() && !normalized.isEmpty()) {
      Values.requireAbsolute(value, key.acceptsAddress());
    }
    return normalized;
  }

  private static List<String> items(List<String> values) {
    return values.stream()
        .flatMap(value -> Arrays.stream(value.split(",", -1)))
        .filter(item -> !item.isBlank())
        .toList();
  }
}
