package io.intarsia.maintain.rebase.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line of a boot loader's settings, divided around the kernel arguments that it has. */
public record KernelArguments(String prefix, List<String> words, String suffix) {
  private static final List<Pattern> LINES =
      Stream.of(
              "(\\s*(?:GRUB_CMDLINE_\\w+|(?:set )?kernelopts|kernel_cmdline\\+?)=[\"'])(.*)([\"']\\s*)",
              "(?i)(\\s*(?:options|append|linux(?:16|efi)?\\s+\\S+)\\s+|kernelopts=)(.*)()")
          .map(Pattern::compile)
          .toList();
  private static final Pattern DISK_ARGUMENT =
      Pattern.compile(
          "(root|rootflags|rootfstype|resume|resume_offset|rd\\.(lvm|md|luks)\\.\\w+)=.*");

  /** Null if the line has no kernel arguments. */
  static @Nullable KernelArguments of(String path, String line) {
    if (isCommandLine(path)) {
      return line.isBlank() ? null : new KernelArguments("", split(line), "");
    }
    for (Pattern pattern : LINES) {
      Matcher parts = pattern.matcher(line);
      if (parts.matches()) {
        return new KernelArguments(parts.group(1), split(parts.group(2)), parts.group(3));
      }
    }
    return null;
  }

  /** Whether a file has nothing but kernel arguments. */
  static boolean isCommandLine(String path) {
    return path.endsWith("/cmdline") || path.endsWith("/cmdline.txt");
  }

  public static List<KernelArguments> all(String path, String text) {
    return text.lines().flatMap(line -> Stream.ofNullable(of(path, line))).toList();
  }

  /** Changes the arguments of each line that has any. */
  public static String edit(
      String path, String text, Function<KernelArguments, List<String>> change) {
    List<String> lines = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      KernelArguments old = of(path, line);
      List<String> words = old == null ? List.of() : change.apply(old);
      lines.add(
          old == null || words.equals(old.words)
              ? line
              : new KernelArguments(old.prefix, words, old.suffix).line());
    }
    return String.join("\n", lines);
  }

  static List<String> split(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1));
  }

  /** The command or variable, such as {@code linux}. */
  public String name() {
    return prefix.strip().split("[\\s=]", -1)[0];
  }

  /** These arguments, except that the {@code other} ones say where the system's volumes are. */
  public List<String> withDisksOf(List<String> other) {
    Predicate<String> isDisk = DISK_ARGUMENT.asMatchPredicate();
    return Stream.concat(other.stream().filter(isDisk), words.stream().filter(isDisk.negate()))
        .toList();
  }

  String line() {
    return prefix + String.join(" ", words) + suffix;
  }
}
