package io.intarsia.maintain.rebase.text;

import io.intarsia.maintain.rebase.layout.DiskLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the files in which a machine's identity shares lines with its settings: by mount point,
 * host or variable, and within a line by option.
 */
public final class SettingsMerge {
  private static final String HOSTS = "/etc/hosts";
  private static final String OWN_ADDRESS = "127.0.1.1";
  private static final Pattern BOOT_SETTINGS =
      Pattern.compile(
          "/etc/default/grub(\\.d/[^/]+)?|/(etc|usr/lib)/kernel/cmdline|/etc/dracut\\.conf\\.d/[^/]+"
              + "|/(boot|efi)/(.*/)?(loader/entries/[^/]+|grub\\.cfg|grubenv|cmdline\\.txt|extlinux\\.conf|syslinux\\.cfg)");
  private static final int OPTIONS_FIELD = 3;

  private SettingsMerge() {}

  public static boolean hasKernelArguments(String path) {
    return BOOT_SETTINGS.matcher(path).matches();
  }

  public static boolean handles(String path) {
    return path.equals(DiskLayout.FSTAB) || path.equals(HOSTS) || hasKernelArguments(path);
  }

  /** Returns null for a conflict. */
  public static @Nullable String merge(String path, String common, String ours, String theirs) {
    SequenceMerge.ItemMerge inner =
        switch (path) {
          case DiskLayout.FSTAB -> SettingsMerge::mergeMount;
          case HOSTS -> SettingsMerge::mergeHost;
          default -> (before, our, their) -> mergeArguments(path, before, our, their);
        };
    List<String> lines =
        new SequenceMerge(line -> key(path, line), inner)
            .merge(lines(common), lines(ours), lines(theirs));
    return lines == null ? null : GrubEnvironment.padded(String.join("\n", lines) + "\n");
  }

  private static List<String> lines(String text) {
    return GrubEnvironment.withoutPadding(text).lines().toList();
  }

  private static String key(String path, String line) {
    List<String> words = KernelArguments.split(line);
    if (words.isEmpty() || words.getFirst().startsWith("#")) {
      return line;
    }
    if (path.equals(DiskLayout.FSTAB)) {
      return words.size() > 1 && words.get(1).startsWith("/") ? words.get(1) : words.getFirst();
    }
    if (path.equals(HOSTS) && words.size() > 1 && !words.getFirst().equals(OWN_ADDRESS)) {
      return words.get(1) + (words.getFirst().contains(":") ? " IPv6" : " IPv4");
    }
    return KernelArguments.isCommandLine(path)
        ? path
        : line.strip().replaceFirst("^(set|export)\\s+", "").split("[\\s=]", -1)[0];
  }

  private static @Nullable String mergeHost(String common, String ours, String theirs) {
    long addresses =
        Stream.of(common, ours, theirs)
            .map(line -> KernelArguments.split(line).getFirst())
            .distinct()
            .count();
    return addresses == 1 ? mergeList(" ", common, ours, theirs) : null;
  }

  private static @Nullable String mergeMount(String common, String ours, String theirs) {
    List<String> before = KernelArguments.split(common);
    List<String> our = KernelArguments.split(ours);
    List<String> their = KernelArguments.split(theirs);
    if (our.size() != before.size() || their.size() != before.size()) {
      return null;
    }
    List<String> fields = new ArrayList<>();
    for (int i = 0; i < before.size(); i++) {
      String field =
          i == OPTIONS_FIELD
              ? mergeList(",", before.get(i), our.get(i), their.get(i))
              : SequenceMerge.choose(before.get(i), our.get(i), their.get(i));
      if (field == null) {
        return null;
      }
      fields.add(field.isEmpty() ? "defaults" : field);
    }
    return String.join(ours.contains("\t") ? "\t" : " ", fields);
  }

  private static @Nullable String mergeList(
      String separator, String common, String ours, String theirs) {
    Function<String, List<String>> split =
        text -> KernelArguments.split(text.replace(separator, " "));
    List<String> merged =
        SequenceMerge.OPTIONS.merge(split.apply(common), split.apply(ours), split.apply(theirs));
    // Whatever follows a comment would be lost in it.
    return merged == null || ours.contains("#") ? null : String.join(separator, merged);
  }

  private static @Nullable String mergeArguments(
      String path, String common, String ours, String theirs) {
    KernelArguments before = KernelArguments.of(path, common);
    KernelArguments our = KernelArguments.of(path, ours);
    KernelArguments their = KernelArguments.of(path, theirs);
    if (before == null || our == null || their == null) {
      return null;
    }
    String prefix = SequenceMerge.choose(before.prefix(), our.prefix(), their.prefix());
    String suffix = SequenceMerge.choose(before.suffix(), our.suffix(), their.suffix());
    List<String> words = SequenceMerge.OPTIONS.merge(before.words(), our.words(), their.words());
    return prefix == null || suffix == null || words == null
        ? null
        : new KernelArguments(prefix, words, suffix).line();
  }
}
