package io.intarsia.cli.command.inspect;

import io.intarsia.fuse.kernel.MountFlag;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * The comma-separated options of {@code mount -o} and fstab. Later options override earlier ones.
 */
record MountOptions(List<String> words) {
  static final String REMOUNT = "remount";

  /** Options that mount(8) handles itself, or that are always in effect here. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(
          "defaults",
          "async",
          "atime",
          "auto",
          "noatime",
          "noauto",
          "nodiratime",
          "nofail",
          "nouser",
          "relatime",
          "user",
          "users",
          "_netdev");

  /**
   * @throws TypeConversionException if an option is unknown
   */
  static MountOptions parse(String text) {
    List<String> words = List.of(text.split(",", -1));
    for (String word : words) {
      if (!isKnown(word)) {
        throw new TypeConversionException(
            "unknown mount option '" + word + "': expected ro, nosuid, nodev or noexec");
      }
    }
    return new MountOptions(words);
  }

  static boolean isKnown(String word) {
    return word.isEmpty()
        || word.equals(REMOUNT)
        || WITHOUT_EFFECT.contains(word)
        || word.toLowerCase(Locale.ROOT).startsWith("x-")
        || flag(word) != null;
  }

  private static @Nullable MountFlag flag(String word) {
    return Arrays.stream(MountFlag.values())
        .filter(flag -> word.equals(flag.option()) || word.equals(opposite(flag)))
        .findFirst()
        .orElse(null);
  }

  private static String opposite(MountFlag flag) {
    return flag == MountFlag.READ_ONLY ? "rw" : flag.option().substring("no".length());
  }

  boolean isRemount() {
    return words.contains(REMOUNT);
  }

  Set<MountFlag> flags() {
    Set<MountFlag> flags = EnumSet.noneOf(MountFlag.class);
    for (String word : words) {
      MountFlag flag = flag(word);
      if (flag != null && word.equals(flag.option())) {
        flags.add(flag);
      } else if (flag != null) {
        flags.remove(flag);
      }
    }
    return flags;
  }
}
