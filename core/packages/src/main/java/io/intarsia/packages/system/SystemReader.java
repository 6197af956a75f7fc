package io.intarsia.packages.system;

import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.files.SystemTree;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads which Linux distribution a tree of files is. */
public final class SystemReader {
  private static final List<String> OS_RELEASES = List.of("/etc/os-release", "/usr/lib/os-release");
  private static final String RELEASE = " release ";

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
    for (String line : Settings.lines(tree, "/etc/redhat-release")) {
      int release = line.indexOf(RELEASE);
      if (release > 0) {
        String id = line.startsWith("Red Hat") ? "rhel" : word(line).toLowerCase(Locale.ROOT);
        return linux(tree, id, line, word(line.substring(release + RELEASE.length())), boot);
      }
    }
    return null;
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
