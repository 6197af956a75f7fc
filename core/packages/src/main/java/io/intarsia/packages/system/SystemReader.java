package io.intarsia.packages.system;

import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.files.SystemTree;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads which Linux distribution a tree of files is. */
public final class SystemReader {
  private static final List<String> OS_RELEASES = List.of("/etc/os-release", "/usr/lib/os-release");
  private static final String RELEASE = " release ";
  private static final Pattern NUMBER = Pattern.compile("\\d[\\d.]*");
  private static final List<ReleaseFile> RELEASE_FILES =
      List.of(
          new ReleaseFile("/etc/debian_version", "debian", "Debian GNU/Linux "),
          new ReleaseFile("/etc/SuSE-release", "sles", ""),
          new ReleaseFile("/etc/alpine-release", "alpine", "Alpine Linux "),
          new ReleaseFile("/etc/gentoo-release", "gentoo", ""),
          new ReleaseFile("/etc/slackware-version", "slackware", ""));

  /** The prefix and the file's first line make up the system's name. */
  private record ReleaseFile(String path, String id, String prefix) {}

  private SystemReader() {}

  /** Returns null if there is no system; {@code boot} is as in {@link OperatingSystem#boot}. */
  public static @Nullable OperatingSystem read(SystemTree tree, @Nullable String boot)
      throws IOException {
    for (String path : OS_RELEASES) {
      Map<String, String> values = Settings.assignments(tree, path);
      if (!values.isEmpty()) {
        String id = values.getOrDefault("ID", "linux");
        String name = values.getOrDefault("PRETTY_NAME", values.getOrDefault("NAME", id));
        return linux(tree, id, name, values.get("VERSION_ID"), boot);
      }
    }
    return withoutOsRelease(tree, boot);
  }

  /** Ubuntu has a {@code debian_version} too, so {@code lsb-release} comes first. */
  private static @Nullable OperatingSystem withoutOsRelease(SystemTree tree, @Nullable String boot)
      throws IOException {
    for (String line : Settings.lines(tree, "/etc/redhat-release")) {
      int release = line.indexOf(RELEASE);
      if (release > 0) {
        String id = line.startsWith("Red Hat") ? "rhel" : word(line).toLowerCase(Locale.ROOT);
        return linux(tree, id, line, word(line.substring(release + RELEASE.length())), boot);
      }
    }
    for (String path : List.of("/etc/lsb-release", "/etc/openwrt_release")) {
      Map<String, String> values = Settings.assignments(tree, path);
      String id = values.get("DISTRIB_ID");
      if (id != null) {
        String name = values.getOrDefault("DISTRIB_DESCRIPTION", id);
        return linux(tree, id.toLowerCase(Locale.ROOT), name, values.get("DISTRIB_RELEASE"), boot);
      }
    }
    for (ReleaseFile file : RELEASE_FILES) {
      List<String> lines = Settings.lines(tree, file.path);
      if (!lines.isEmpty()) {
        String name = file.prefix + lines.getFirst();
        return linux(
            tree, name.startsWith("openSUSE") ? "opensuse" : file.id, name, release(lines), boot);
      }
    }
    return null;
  }

  /** SUSE has the service pack on a line of its own. */
  private static @Nullable String release(List<String> lines) {
    Matcher number = NUMBER.matcher(lines.getFirst());
    String servicePack =
        lines.stream()
            .filter(line -> line.matches("PATCHLEVEL *= *[1-9]"))
            .map(line -> "." + line.charAt(line.length() - 1))
            .findFirst()
            .orElse("");
    return number.find() ? number.group() + servicePack : null;
  }

  private static OperatingSystem linux(
      SystemTree tree, String id, String name, @Nullable String release, @Nullable String boot)
      throws IOException {
    return new OperatingSystem(
        id, name, release, Machine.of(tree), Kernels.of(tree), boot, hostname(tree));
  }

  private static @Nullable String hostname(SystemTree tree) throws IOException {
    for (String line : Settings.lines(tree, "/etc/hostname")) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        return line;
      }
    }
    return Settings.assignments(tree, "/etc/sysconfig/network").get("HOSTNAME");
  }

  private static String word(String line) {
    return line.split(" ", 2)[0];
  }
}
