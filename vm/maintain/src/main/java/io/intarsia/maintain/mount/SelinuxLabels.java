package io.intarsia.maintain.mount;

import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.HostProgram.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** SELinux labels. The host labels new files wrongly or not at all. */
final class SelinuxLabels {
  private static final Pattern ENABLED =
      Pattern.compile("(?mi)^\\s*SELINUX\\s*=\\s*(enforcing|permissive)\\b");

  private static final Pattern POLICY = Pattern.compile("(?m)^\\s*SELINUXTYPE\\s*=\\s*([\\w-]+)");
  private static final Set<String> WITHOUT_LABELS = Set.of("vfat", "tmpfs");

  private static final int MAX_BYTES = 1 << 16;
  private static final Path HOST_ENFORCE = Path.of("/sys/fs/selinux/enforce");

  /** The file that requests relabelling at the next boot. */
  private static final String AUTORELABEL = ".autorelabel";

  private SelinuxLabels() {}

  /** Whether SELinux is enabled in the guest. */
  static boolean areEnabled(Path root) throws IOException {
    return ENABLED.matcher(settings(root)).find();
  }

  private static String settings(Path root) throws IOException {
    Path file = GuestPath.file(root, "/etc/selinux/config");
    return file == null || Files.size(file) > MAX_BYTES
        ? ""
        : Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** Whether SELinux is enabled, and files newer than {@code since} may have wrong labels. */
  static boolean mayBeWrong(Path root, Path since) throws IOException {
    if (!areEnabled(root)) {
      return false;
    }
    Outcome changed = // fails for a file without a label
        HostProgram.attempt(
            List.of(
                "find",
                root.toString(),
                "-fstype",
                "vfat",
                "-prune",
                "-o",
                "-fstype",
                "tmpfs",
                "-prune",
                "-o",
                "-cnewer",
                since.toString(),
                "-printf",
                "%Z"));
    return changed.status() != 0 || (Files.exists(HOST_ENFORCE) && !changed.output().isEmpty());
  }

  /** Requests relabelling if files newer than the file {@code since} may have wrong labels. */
  static void requestRelabel(Path root, Path since) throws IOException {
    if (!Files.exists(root.resolve(AUTORELABEL), LinkOption.NOFOLLOW_LINKS)
        && mayBeWrong(root, since)) {
      Files.createFile(root.resolve(AUTORELABEL));
    }
  }

  /**
   * Labels all files by the guest's policy, and returns whether that worked. Uses the host's {@code
   * setfiles}, because programs in the guest lack the capability to set labels.
   */
  static boolean apply(Path root) throws IOException {
    Matcher policy = POLICY.matcher(settings(root));
    String name = policy.find() ? policy.group(1) : "targeted";
    Path contexts = GuestPath.file(root, "/etc/selinux/" + name + "/contexts/files/file_contexts");
    if (contexts == null || !HostProgram.exists("setfiles")) {
      return false;
    }
    List<String> command =
        new ArrayList<>(List.of("setfiles", "-m", "-r", root.toString(), contexts.toString()));
    for (HostMounts.Mounted each : HostMounts.below(root)) {
      if (!WITHOUT_LABELS.contains(each.type())) {
        command.add(each.directory().toString());
      }
    }
    return GuestCommand.onHost(root, command).succeeds();
  }
}
