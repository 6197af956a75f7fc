package io.intarsia.cli.command.inspect;

import io.intarsia.command.table.CommandType;
import io.intarsia.directory.LiveDirectory;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates the arguments that mount(8) passes for an fstab entry: {@code [SOURCE] DIR -o
 * OPTIONS}. The source is a store directory, or the name shown in the mount table.
 */
public final class FstabLine {
  private static final String OPTIONS = "-o";
  private static final int MAX_WORDS = 4;

  private FstabLine() {}

  /** Returns the equivalent {@code mount} command. Other command lines are returned unchanged. */
  public static String[] command(String[] args) {
    int options = args.length - 2;
    if (options < 1
        || args.length > MAX_WORDS
        || !args[options].equals(OPTIONS)
        || args[0].startsWith("-")
        || CommandType.named(args[0]) != null) {
      return args;
    }
    List<String> given = List.of(args[options + 1].split(",", -1));
    if (given.contains(MountOptions.REMOUNT)) {
      // The other options may come from the mount table, and would cause a misleading error.
      return new String[] {"mount", OPTIONS, MountOptions.REMOUNT, args[options - 1]};
    }
    List<String> words = new ArrayList<>(List.of("mount", "--background", "--unless-mounted"));
    List<String> mountOptions = new ArrayList<>();
    for (String option : given) {
      if (MountOptions.isKnown(option)) {
        mountOptions.add(option);
      } else {
        words.add("--" + option.replace("allow_other", "allow-other"));
      }
    }
    words.addAll(List.of(OPTIONS, String.join(",", mountOptions)));
    if (options > 1) {
      words.addAll(source(args[0], words));
    }
    words.add(args[options - 1]);
    return words.toArray(new String[0]);
  }

  private static List<String> source(String source, List<String> words) {
    return switch (source) {
      case "intarsia", "none" -> List.of();
      case LiveDirectory.MOUNT_SOURCE -> words.contains("--live") ? List.of() : List.of("--live");
      default -> source.startsWith("/") ? List.of("--store", source) : List.of(source);
    };
  }
}
