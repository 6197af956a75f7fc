package io.intarsia.packages.reader;

import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.system.Machine;
import io.intarsia.packages.windows.Edition;
import io.intarsia.packages.windows.HostName;
import io.intarsia.packages.windows.InstalledPrograms;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the hives of a Windows installation, and reads them. The results are not cached by content,
 * because a hive changes with every boot.
 */
final class WindowsInstallation {
  private static final List<String> DIRECTORIES = List.of("/Windows/System32", "/WINNT/System32");
  private static final List<String> PROFILES = List.of("/Users", "/Documents and Settings");
  private static final int MAX_PROFILES = 1000;

  private final SystemTree tree;
  private final FoundPackages found;
  private Edition edition = Edition.UNKNOWN;
  private @Nullable String hostname;

  @FunctionalInterface
  private interface HiveReader {
    void read(Hive hive, PackageSink packages) throws IOException;
  }

  WindowsInstallation(SystemTree tree, FoundPackages found) {
    this.tree = tree;
    this.found = found;
  }

  /** Adds the programs and returns the system; null if the tree has no Windows. */
  @Nullable OperatingSystem read(@Nullable String boot) throws IOException {
    for (String directory : DIRECTORIES) {
      String kernel = directory + "/ntoskrnl.exe";
      if (tree.file(kernel) != null) {
        readMachine(directory + "/config/");
        readProfiles();
        String machine = Machine.of(tree, List.of(kernel));
        return new OperatingSystem(
            "windows", edition.name(), edition.release(), machine, List.of(), boot, hostname);
      }
    }
    return null;
  }

  private void readMachine(String directory) throws IOException {
    readHive(
        directory + "SOFTWARE",
        (hive, packages) -> {
          try {
            edition = Edition.of(hive);
          } finally {
            InstalledPrograms.ofMachine(hive, packages);
          }
        });
    readHive(directory + "SYSTEM", (hive, _) -> hostname = HostName.of(hive));
  }

  /** Since Vista, the second directory is only a link to the first. */
  private void readProfiles() throws IOException {
    String directory =
        tree.find(PROFILES.getFirst()) == null ? PROFILES.getLast() : PROFILES.getFirst();
    List<SystemFile> profiles =
        tree.list(directory).stream()
            .filter(each -> each.kind() == SystemFile.Kind.DIRECTORY)
            .toList();
    if (profiles.size() > MAX_PROFILES) {
      found.note(directory, "only the first " + MAX_PROFILES + " user profiles were read");
    }
    for (SystemFile profile : profiles.subList(0, Math.min(MAX_PROFILES, profiles.size()))) {
      for (SystemFile file : profile.list()) {
        if (file.kind() == SystemFile.Kind.FILE && file.name().equalsIgnoreCase("NTUSER.DAT")) {
          readHive(
              file,
              directory + "/" + profile.name() + "/" + file.name(),
              InstalledPrograms::ofUser);
          break;
        }
      }
    }
  }

  private void readHive(String path, HiveReader reader) throws IOException {
    SystemFile file = tree.file(path);
    if (file == null) {
      found.note(path, "the hive is missing");
    } else {
      readHive(file, path, reader);
    }
  }

  private void readHive(SystemFile file, String path, HiveReader reader) throws IOException {
    found.read(
        file,
        null,
        path,
        (source, packages) -> {
          Hive hive = new Hive(source);
          if (hive.isDirty()) {
            found.note(path, InstalledSoftware.UNAPPLIED_LOGS);
          }
          reader.read(hive, packages);
        });
  }
}
