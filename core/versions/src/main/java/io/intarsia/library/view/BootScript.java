package io.intarsia.library.view;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The menu of GRUB 2, GRUB Legacy or Syslinux. Conditions are not evaluated, so every default that
 * the script sets counts as possible.
 */
final class BootScript {
  /** Stands for the root device of an entry that starts the Windows boot manager. */
  static final String WINDOWS = "windows";

  private static final int MAX_ENTRIES = 1000;
  private static final int MAX_DEFAULTS = 16;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_LINE_LENGTH = 4096;
  private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
  private static final Pattern DEFAULT =
      Pattern.compile("(?i)(?:^|\\bset\\s+)default[=\\s]+([^;]*)");
  private static final Pattern ROOT = Pattern.compile("(?:^|\\s)root=(\\S+)");

  private final Map<String, String> environment = new HashMap<>();
  private final Set<String> defaults = new LinkedHashSet<>();
  private final List<Entry> all = new ArrayList<>();
  private final Entry menu = new Entry(List.of());

  /** The submenu of each open brace. */
  private final ArrayDeque<Entry> open = new ArrayDeque<>();

  /** An entry or a submenu, with its title and ID. */
  private static final class Entry {
    private final List<String> names;
    private final List<Entry> children = new ArrayList<>();
    private final Set<String> roots = new LinkedHashSet<>();

    Entry(List<String> names) {
      this.names = names;
    }

    @Nullable Entry child(String name) {
      if (name.matches("\\d{1,4}") && Integer.parseInt(name) < children.size()) {
        return children.get(Integer.parseInt(name));
      }
      return children.stream().filter(each -> each.names.contains(name)).findFirst().orElse(null);
    }
  }

  /** The command {@code blscfg} inserts the {@code imported} entries. */
  BootScript(String script, String grubenv, List<BootMenu.Entry> imported) {
    environment.put("saved_entry", "");
    environment.put("next_entry", "");
    lines(grubenv).stream()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> environment.put(pair[0], pair[1]));
    for (String line : lines(script)) {
      if (all.size() < MAX_ENTRIES) {
        read(line, imported);
      }
    }
  }

  private static List<String> lines(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.startsWith("#") && line.length() <= MAX_LINE_LENGTH)
        .toList();
  }

  private void read(String line, List<BootMenu.Entry> imported) {
    String command = line.split("\\s", 2)[0];
    String rest = line.substring(command.length()).strip();
    Entry inner = Objects.requireNonNullElse(open.peek(), menu);
    switch (command.toLowerCase(Locale.ROOT)) {
      case "submenu" -> inner = add(inner, words(rest));
      case "menuentry" -> {
        add(inner, words(rest));
        if (ROOT.matcher(rest).find()) {
          addKernel(rest.replace(';', ' '));
        }
      }
      case "title", "label" -> add(inner, List.of(rest));
      case "blscfg" -> {
        for (BootMenu.Entry each : imported) {
          add(inner, List.of(each.id(), each.value("title")));
          addKernel(each.value("options"));
        }
      }
      case "linux", "linux16", "linuxefi", "$linux", "kernel", "append", "module", "module2" ->
          addKernel(rest);
      case "chainloader" -> {
        if (!all.isEmpty()
            && all.getLast().names.stream().anyMatch(name -> name.contains("Windows"))) {
          all.getLast().roots.add(WINDOWS);
        }
      }
      case "menu" -> {
        if (rest.equalsIgnoreCase("default")) {
          defaults.clear();
          defaults.add(Integer.toString(all.size() - 1));
        }
      }
      case "}" -> open.poll();
      default -> readDefault(line);
    }
    if (line.endsWith("{")) {
      open.push(inner);
    }
  }

  /** An empty {@code next_entry} means that no entry was selected for one boot. */
  private void readDefault(String line) {
    Matcher setting = DEFAULT.matcher(line);
    if (defaults.size() < MAX_DEFAULTS && setting.find()) {
      String value = expand(setting.group(1).strip());
      if (!value.isEmpty() || !line.contains("next_entry")) {
        defaults.add(value.isEmpty() ? "0" : value);
      }
    }
  }

  private Entry add(Entry parent, List<String> names) {
    all.add(new Entry(names));
    parent.children.add(all.getLast());
    return all.getLast();
  }

  /** The kernel obeys the last {@code root=}. */
  private void addKernel(String arguments) {
    String root =
        ROOT.matcher(expand(arguments))
            .results()
            .map(each -> each.group(1))
            .reduce("", (_, last) -> last);
    Set<String> roots = (all.isEmpty() ? menu : all.getLast()).roots;
    roots.add(root);
    if (roots.size() > 1) {
      roots.remove("");
    }
  }

  /** Removes quotes, and replaces the variables of grubenv. */
  private String expand(String text) {
    StringBuilder result = new StringBuilder();
    Matcher variable = VARIABLE.matcher(text.replaceAll("['\"]", ""));
    while (result.length() < MAX_LINE_LENGTH && variable.find()) {
      variable.appendReplacement(
          result,
          Matcher.quoteReplacement(environment.getOrDefault(variable.group(1), variable.group())));
    }
    return variable.appendTail(result).toString();
  }

  private static List<String> words(String text) {
    return WORD.matcher(text)
        .results()
        .map(word -> word.group().replaceAll("^--id=|['\"]", ""))
        .toList();
  }

  /**
   * The root devices of the entries that may start by default, or of all entries if the default is
   * unknown. A kernel without {@code root=} gives an empty name.
   */
  List<String> defaultRoots() {
    Set<String> roots = new LinkedHashSet<>(menu.roots); // set outside any entry
    for (String path : defaults.isEmpty() ? Set.of("0") : defaults) {
      Entry entry = menu;
      for (String name : path.split(">", MAX_DEPTH)) {
        entry = entry == null ? null : entry.child(name);
      }
      (entry == null || entry.roots.isEmpty() ? all : List.of(entry))
          .forEach(each -> roots.addAll(each.roots));
    }
    return List.copyOf(roots);
  }
}
