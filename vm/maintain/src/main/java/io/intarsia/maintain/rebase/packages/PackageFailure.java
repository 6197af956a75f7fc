package io.intarsia.maintain.rebase.packages;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.LastLines;
import io.intarsia.maintain.system.BadChangeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the package and the cause in the output of a package manager that has failed. Its exit
 * status is the same for a broken package as for a failed download.
 *
 * @param manager apt, dnf, dnf5, yum or zypper
 * @param isMountPoint whether a directory has a file system of its own
 */
public record PackageFailure(String image, String manager, Predicate<String> isMountPoint) {
  private static final int MAX_LINE_LENGTH = 300;
  private static final int LINES_BEFORE = 10;
  private static final int LINES_AFTER = 4;

  private static final Pattern FAILED =
      Pattern.compile(
          "dpkg: error processing (?:package ([\\w.+:-]+)|archive )"
              + "|%\\w+\\(([\\w.+-]+)-[^-]+-[^-]+\\) scriptlet failed"
              + "|scriptlet in rpm package ([\\w.+-]+)");

  /** dpkg names only the file of a package that it could not unpack. */
  private static final Pattern UNPACKED =
      Pattern.compile("^(?:Unpacking|new) ([\\w.+:-]+) (?:\\(|package )");

  private static final Pattern PROGRESS =
      Pattern.compile(
          "^(?:Setting up|Unpacking|Preparing to|Processing triggers|Running|\\(Reading|dpkg"
              + "|Non-critical|Scriptlet output|Upgrading|Installing)");

  private static final Pattern FULL =
      Pattern.compile(
          "No space left on device|enough free space in /"
              + "|[KMG]B (?:more space )?(?:needed )?on the /");

  private static final Pattern PATH = Pattern.compile("(?<![\\w./])/[\\w./+@-]*");

  /**
   * Returns a {@link BadChangeException} if a package has failed or the image is full. If no cause
   * is found, the message is the {@code summary} and the end of the output.
   */
  public LibraryException explain(String summary, LastLines output) {
    List<String> lines =
        output.lines(Integer.MAX_VALUE).stream()
            .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
            .map(line -> line.replaceFirst("^>>> *", "")) // dnf 5 quotes rpm and its scriptlets
            .filter(line -> !line.isEmpty())
            .toList();
    int failed = first(FAILED, lines);
    int full = first(FULL, lines);
    String name = failed < 0 ? null : name(lines, failed);
    String what = (name == null ? summary : "the update of " + name + " failed") + ": ";
    String reason;
    if (full >= 0) {
      List<String> paths = PATH.matcher(lines.get(full)).results().map(MatchResult::group).toList();
      if (!paths.isEmpty() && paths.getLast().startsWith("/run/cache")) {
        return new LibraryException(
            what + "the host's temporary space is full; set TMPDIR to a larger file system");
      }
      reason = what + lackOfSpace(paths);
    } else if (name != null) {
      reason =
          "%s%s; to leave it out, run 'intarsia edit %s --test-boot --chroot -- %s %s'"
              .formatted(what, cause(lines, failed), image, holdCommand(), name);
    } else {
      return new LibraryException(summary + output.indented());
    }
    return new BadChangeException(reason + excerpt(lines, full >= 0 ? full : failed));
  }

  /** Later errors are mostly those of dependent packages. */
  private static int first(Pattern pattern, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      if (pattern.matcher(lines.get(i)).find()) {
        return i;
      }
    }
    return -1;
  }

  private static @Nullable String name(List<String> lines, int failed) {
    MatchResult error = FAILED.matcher(lines.get(failed)).results().findFirst().orElseThrow();
    for (int group = 1; group <= error.groupCount(); group++) {
      if (error.group(group) != null) {
        return error.group(group);
      }
    }
    for (int i = Math.min(failed + 1, lines.size() - 1);
        i >= 0 && !lines.get(i).startsWith("Preparing to unpack");
        i--) {
      Matcher unpacked = UNPACKED.matcher(lines.get(i));
      if (unpacked.find()) {
        return unpacked.group(1);
      }
    }
    return null;
  }

  /** The last words of the package's script, or else the package manager's explanation. */
  private static String cause(List<String> lines, int failed) {
    if (failed > 0 && !PROGRESS.matcher(lines.get(failed - 1)).find()) {
      return lines.get(failed - 1);
    }
    boolean isContinued = lines.get(failed).endsWith(":") && failed + 1 < lines.size();
    return lines.get(isContinued ? failed + 1 : failed);
  }

  private String lackOfSpace(List<String> paths) {
    String grow = "; make room with 'intarsia edit " + image + " --grow +1G'";
    if (paths.isEmpty()) {
      return "a file system is full" + grow;
    }
    String directory = paths.getLast();
    while (!directory.isEmpty() && !isMountPoint.test(directory)) {
      directory = directory.substring(0, directory.lastIndexOf('/'));
    }
    return "the image's file system %s is full".formatted(directory.isEmpty() ? "/" : directory)
        + (directory.matches("/(boot|efi)(/.*)?") // they are not the last partition
            ? "; remove old kernels with 'intarsia edit " + image + " --chroot -- COMMAND'"
            : grow);
  }

  private String holdCommand() {
    return switch (manager) {
      case "apt" -> "apt-mark hold";
      case "zypper" -> "zypper addlock";
      default -> manager + " versionlock add";
    };
  }

  /** The lines around the error, and the last ones. */
  private static String excerpt(List<String> lines, int error) {
    int end = Math.min(lines.size(), error + 1 + LINES_AFTER);
    int tail = Math.max(end, lines.size() - LINES_AFTER);
    List<String> shown = new ArrayList<>(lines.subList(Math.max(0, error - LINES_BEFORE), end));
    if (tail > end) {
      shown.add("...");
    }
    shown.addAll(lines.subList(tail, lines.size()));
    return shown.stream().map(line -> "\n  " + line).collect(Collectors.joining());
  }
}
