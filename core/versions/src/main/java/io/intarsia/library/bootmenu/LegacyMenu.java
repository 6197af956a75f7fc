package io.intarsia.library.bootmenu;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The menu of GRUB Legacy or Syslinux. */
public final class LegacyMenu {
  private static final int MAX_LINES = 5000;

  /** A global command line is copied to every entry. Linux accepts 2,048 characters on x86. */
  private static final int MAX_LINE_LENGTH = 4096;

  private static final Pattern HARMLESS =
      Pattern.compile(
          "|#.*|allowoptions|background|boot|color|display|f\\d+|fdt|fdtdir|font|foreground|gfxmenu"
              + "|hiddenmenu|initrd|kbdmap|lock|makeactive|map|noescape|password|prompt|quiet|root"
              + "|rootnoverify|savedefault|say|serial|splashimage|terminal|timeout|totaltimeout|ui|uuid");

  private static final Pattern APPEARANCE =
      Pattern.compile(
          "(?i)(autoboot|background|clear|color|hidden|label|resolution|separator|tabmsg|title)\\b.*");

  private final List<Item> items = new ArrayList<>();
  private final Set<String> defaults = new LinkedHashSet<>();
  private final Item global = new Item("", "");
  private @Nullable String unknown;

  private static final class Item {
    /** The number of an entry of GRUB, or the label of one of Syslinux. */
    private final String id;

    private final String title;
    private String arguments = "";
    private @Nullable String appended;
    private @Nullable BootEntry chained;

    Item(String id, String title) {
      this.id = id;
      this.title = title;
    }
  }

  private LegacyMenu() {}

  public static BootMenu read(String text) {
    if (text.lines().count() > MAX_LINES) {
      return new BootMenu(List.of(), "too many lines");
    }
    if (text.lines().anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
      return new BootMenu(List.of(), "a line is too long");
    }
    LegacyMenu menu = new LegacyMenu();
    text.lines()
        .map(line -> (line.strip() + " ").split("[=\\s]+", 2))
        .forEach(words -> menu.add(words[0].toLowerCase(Locale.ROOT), words[1].strip()));
    return new BootMenu(menu.selected().stream().map(menu::boots).toList(), menu.unknown);
  }

  private void add(String command, String rest) {
    Item item = items.isEmpty() ? global : items.getLast();
    switch (command) {
      case "title" -> items.add(new Item(Integer.toString(items.size()), rest));
      case "label" -> items.add(new Item(rest, rest));
      case "kernel", "linux", "module" -> item.arguments += " " + rest;
      case "append" -> item.appended = rest;
      case "chainloader", "com32", "localboot" ->
          item.chained = BootEntry.chainLoading(rest, item.title);
      case "fallback" -> defaults.addAll(defaults.isEmpty() ? List.of("0", rest) : List.of(rest));
      case "default", "ontimeout" -> {
        if (!rest.endsWith("menu.c32")) {
          defaults.add(rest);
        }
      }
      case "menu" -> {
        if (rest.equalsIgnoreCase("default")) {
          defaults.add(item.id);
        } else if (!APPEARANCE.matcher(rest).matches()) {
          unknown = "a 'menu' command";
        }
      }
      default -> {
        if (!HARMLESS.matcher(command).matches()) {
          unknown = Branches.quote(command);
        }
      }
    }
  }

  private List<Item> selected() {
    if (items.isEmpty()) {
      global.arguments = String.join(" ", defaults);
      return List.of(global);
    }
    if (defaults.isEmpty()) {
      return items.subList(0, 1);
    }
    Set<String> ids = items.stream().map(item -> item.id).collect(Collectors.toSet());
    if (ids.containsAll(defaults)) {
      return items.stream().filter(item -> defaults.contains(item.id)).toList();
    }
    if (defaults.stream().anyMatch(name -> !ids.contains(name) && !name.equals("saved"))) {
      unknown = "the default entry";
    }
    return items;
  }

  private BootEntry boots(Item item) {
    String appended = item.appended != null ? item.appended : global.appended;
    String options = item.arguments + " " + Objects.requireNonNullElse(appended, "");
    return Objects.requireNonNullElse(
        item.chained, new BootEntry(BootEntry.Kind.LINUX, List.of(), options));
  }
}
