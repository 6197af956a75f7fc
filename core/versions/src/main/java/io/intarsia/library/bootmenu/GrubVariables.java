package io.intarsia.library.bootmenu;

import io.intarsia.library.error.LibraryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The variables of one run of a GRUB script. */
final class GrubVariables {
  /** Stands for any text, and stays in every value that is derived from it. */
  static final String UNKNOWN = "\0";

  /** Only scripts and grubenv set these. GRUB itself may set any other, such as {@code HOUR}. */
  private static final Pattern EMPTY_AT_START =
      Pattern.compile(
          "default|fallback|(next|prev|prev_saved|saved)_entry|boot_(counter|indeterminate|once|success)"
              + "|menu_(auto_hide|hide_ok|show_once|show_once_timeout)|(default_)?kernelopts|blsdir"
              + "|tuned_(initrd|params)|btrfs_(relative_path|subvol|subvolid)|env_block|extra_cmdline"
              + "|health_checker_flag|have_grubenv|initrdfail|recordfail|vt_handoff|BOOT_UUID"
              + "|partuuid|ignition_firstboot|menuentry_id_option");

  private static final Pattern FEATURE =
      Pattern.compile(
          "feature_(all_video_module|default_font_path|menuentry_id|platform_search_hint|timeout_style)");

  private final Branches branches;
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> exported = new HashSet<>(Set.of("root", "prefix", "config_directory"));
  private List<String> arguments = List.of();

  GrubVariables(Branches branches) {
    this.branches = branches;
  }

  static boolean isKnown(String value) {
    return !value.contains(UNKNOWN);
  }

  String get(String name) {
    if (name.length() == 1 && name.charAt(0) >= '1' && name.charAt(0) <= '9') {
      int index = Integer.parseInt(name) - 1;
      return index < arguments.size() ? arguments.get(index) : "";
    }
    String value = values.get(name);
    if (value == null) {
      return initial(name);
    }
    branches.charge(value.length());
    return value;
  }

  private String initial(String name) {
    return switch (name) {
      case "grub_platform" -> branches.choose(name, List.of("efi", "pc"));
      case "grub_cpu" ->
          initial("grub_platform").equals("pc")
              ? "i386"
              : branches.choose(name, List.of("x86_64", "i386", "arm64"));
      default ->
          EMPTY_AT_START.matcher(name).matches()
              ? ""
              : FEATURE.matcher(name).matches() ? "y" : UNKNOWN;
    };
  }

  void set(String name, String value) {
    if (!isKnown(name)) {
      branches.notUnderstood("the name of a variable");
    }
    values.put(name, value);
  }

  void export(String name) {
    exported.add(name);
  }

  /** Sets {@code $1} and so on, and returns their previous values. */
  List<String> swapArguments(List<String> next) {
    List<String> previous = arguments;
    arguments = next;
    return previous;
  }

  /** A submenu or another menu file sees only exported variables, except in Red Hat's GRUB. */
  void enterMenu() {
    if (branches.either("drops variables")) {
      branches.charge(values.size() * Branches.STEP_WORK);
      values.replaceAll((name, value) -> exported.contains(name) ? value : "");
    }
  }

  /** Replaces variables, and splits the unquoted ones into words. */
  List<String> expand(List<Statement.Word> words) throws LibraryException {
    List<String> result = new ArrayList<>();
    for (Statement.Word word : words) {
      List<StringBuilder> fields = new ArrayList<>();
      boolean isOpen = false;
      for (Statement.Part part : word.parts()) {
        String text = part.isVariable() ? get(part.text()) : part.text();
        text = part.isQuoted() ? text : text.replace("*", UNKNOWN); // a wildcard
        String[] pieces =
            part.isVariable() && !part.isQuoted() ? text.split("\\s+", -1) : new String[] {text};
        for (int i = 0; i < pieces.length; i++) {
          branches.spend(i == 0 ? text.length() : 0);
          isOpen &= i == 0;
          if (isOpen) {
            fields.getLast().append(pieces[i]);
          } else if (part.isQuoted() || !pieces[i].isEmpty()) {
            fields.add(new StringBuilder(pieces[i]));
            isOpen = true;
          }
        }
      }
      fields.forEach(field -> result.add(field.toString()));
    }
    return result;
  }
}
