package io.intarsia.packages.reader;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.packages.database.ApkDatabase;
import io.intarsia.packages.database.DpkgStatus;
import io.intarsia.packages.database.OpkgDatabase;
import io.intarsia.packages.database.PacmanPackage;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.rpm.RpmDatabase;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where package managers of systems keep their databases. */
record Databases(SystemTree tree, FoundPackages found) {
  private static final String DPKG = "/var/lib/dpkg/";
  private static final String PACMAN = "/var/lib/pacman/local/";
  private static final List<String> APK =
      List.of("/lib/apk/db/installed", "/usr/lib/apk/db/installed");

  /** The directories of OpenWrt, Yocto and Entware. */
  private static final List<String> OPKG =
      List.of("/usr/lib/opkg/", "/var/lib/opkg/", "/opt/lib/opkg/");

  /** Reads all of them, and the details that dpkg and opkg keep in separate files. */
  void readAll() throws IOException {
    int before = found.count();
    readCached();
    found.readDebianLicences(tree, before);
    // dpkg merges its journal of numbered files into the status file when it finishes.
    if (tree.list(DPKG + "updates").stream().anyMatch(each -> each.name().matches("\\d+"))) {
      found.note(
          DPKG + "updates",
          "dpkg was running or interrupted, so packages may be missing; run 'dpkg --configure -a' in the guest");
    }
    readOpkg();
  }

  /** Not cached by content: the files are small, and the same bytes could be a status of dpkg. */
  private void readOpkg() throws IOException {
    Set<String> seen = new HashSet<>();
    for (String directory : OPKG) {
      SystemFile status = tree.file(directory + "status");
      // One directory can be a link to another.
      if (status != null && seen.add(Objects.requireNonNullElse(status.id(), directory))) {
        int before = found.count();
        found.read(status, null, directory + "status", OpkgDatabase::readStatus);
        found.readOpkgControls(tree, directory + "info/", before);
      }
    }
  }

  /** Reads those whose results are cached by content. */
  void readCached() throws IOException {
    SystemFile status = tree.file(DPKG + "status");
    if (status != null) {
      found.read(status, DPKG + "status", DpkgStatus::read);
    }
    for (SystemFile each : tree.list(DPKG + "status.d")) {
      if (each.kind() == SystemFile.Kind.FILE && !each.name().endsWith(".md5sums")) {
        found.read(each, DPKG + "status.d/" + each.name(), DpkgStatus::readEntries);
      }
    }
    for (SystemFile each : tree.list(PACMAN)) {
      String path = PACMAN + each.name() + "/desc";
      SystemFile desc = each.kind() == SystemFile.Kind.DIRECTORY ? tree.file(path) : null;
      if (desc != null) {
        found.read(desc, path, PacmanPackage::read);
      }
    }
    withFirst(APK, (installed, path, _) -> found.read(installed, path, ApkDatabase::read));
    // With a WAL, the database file alone does not determine the result.
    withFirst(
        RpmDatabase.PATHS,
        (database, path, log) ->
            found.read(
                database,
                log == null ? database.id() : null,
                path,
                (source, packages) -> RpmDatabase.read(source, log, packages)));
  }

  /** Visits the files with these names that apk and rpm have installed, up to any damage. */
  void listFiles(Set<String> names, PackagedFile.Visitor visitor) throws IOException {
    try {
      withFirst(
          APK,
          (installed, _, _) -> {
            try (ByteSource source = installed.open()) {
              ApkDatabase.listFiles(source, names, visitor);
            }
          });
      withFirst(
          RpmDatabase.PATHS,
          (database, _, log) -> {
            try (ByteSource source = database.open()) {
              RpmDatabase.listFiles(source, log, names, visitor);
            }
          });
    } catch (InvalidFileException | OutOfRangeException | RuntimeException e) {
      DebugLog.ignored("cannot read the file lists of a package database", e);
    }
  }

  @FunctionalInterface
  private interface Action {
    void run(SystemFile database, String path, @Nullable ByteSource log) throws IOException;
  }

  /** Uses the first of these databases that exists, with SQLite's log if it has one. */
  private void withFirst(List<String> paths, Action action) throws IOException {
    for (String path : paths) {
      SystemFile database = tree.file(path);
      if (database != null) {
        SystemFile log = tree.file(path + "-wal");
        try (ByteSource newer = log == null || log.size() == 0 ? null : log.open()) {
          action.run(database, path, newer);
        }
        return;
      }
    }
  }
}
