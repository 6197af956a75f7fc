package io.intarsia.maintain.rebase.rpm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.PackageBuild;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.rpm.RpmDatabase;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A system's RPM database, with its files.
 *
 * @param packages by NEVRA
 * @param builds by NEVRA
 * @param keys the imported public keys, by version
 */
public record RpmSystem(
    SystemFiles files,
    Map<String, RpmPackage> packages,
    Map<String, PackageBuild> builds,
    Map<String, RpmPackage> keys) {

  public static RpmSystem read(SystemFiles files, ImageReference version) throws IOException {
    RpmSystem system = new RpmSystem(files, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    for (String location : RpmDatabase.PATHS) {
      String path = files.resolveParent(location);
      try {
        for (RpmPackage each : database(files, path)) {
          if (each.isKey()) {
            system.keys.put(each.version(), each);
          } else {
            system.packages.put(each.nevra(), each);
            system.builds.put(
                each.nevra(),
                new PackageBuild(each.version(), each.vendor(), each.headerDigest(), ""));
          }
        }
      } catch (InvalidFileException e) {
        throw new LibraryException(
            "cannot read " + version + ":" + path + ": " + e.getMessage(), e);
      }
      if (!system.packages.isEmpty()) {
        break;
      }
    }
    return system;
  }

  private static List<RpmPackage> database(SystemFiles files, String path) throws IOException {
    TreeEntry file = files.find(path);
    if (file == null || file.type() != FileType.FILE || file.size() == 0) {
      return List.of();
    }
    TreeEntry log = files.find(path + "-wal");
    try (ByteSource database = files.open(path, file);
        ByteSource newer = log == null || log.size() == 0 ? null : files.open(path, log)) {
      return RpmDatabase.packages(database, newer);
    }
  }

  /** Whether this very build is installed. */
  boolean has(RpmPackage pkg) throws InvalidFileException {
    PackageBuild build = builds.get(pkg.nevra());
    return build != null && build.header().equals(pkg.headerDigest());
  }

  @Nullable PackageBuild build(@Nullable RpmPackage pkg) {
    return pkg == null ? null : builds.get(pkg.nevra());
  }

  /** Where a packaged file is, given that /lib and the like may be symbolic links. */
  String locate(RpmFile file) throws IOException {
    return files.resolveParent(SystemFiles.normalize(file.path()));
  }

  /** Whether a packaged file exists, with the content or link target that was shipped. */
  boolean isPristine(RpmFile file) throws IOException {
    String path = locate(file);
    TreeEntry entry = files.find(path);
    if (entry == null) {
      return false;
    }
    if (file.isSymbolicLink()) {
      byte[] target = entry.target();
      return target != null && SystemFiles.text(target).equals(file.target());
    }
    if (!file.isRegular()) {
      return true;
    }
    if (entry.type() != FileType.FILE || entry.size() != file.sizeBytes()) {
      return false;
    }
    MessageDigest digest = MessageDigests.of(file.algorithm());
    files.copy(path, entry, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return HexFormat.of().formatHex(digest.digest()).equals(file.digest());
  }
}
