package io.intarsia.library.tree;

import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.FstabDevices;
import io.intarsia.library.guest.SystemChoice;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.util.List;

/** The operating systems of a version, and the file systems that they mount. */
public final class VersionSystems {
  private VersionSystems() {}

  /** The version's systems, and which of them boots. */
  public static SystemChoice of(StoredVersion version) throws IOException {
    return version.paths().fileSystems().systems();
  }

  /**
   * Resolves a path, following links, and reports which file system holds the result.
   *
   * @throws io.intarsia.library.error.NotFoundException if it does not exist
   */
  public static MountedPath resolve(StoredVersion version, PathReference path) throws IOException {
    return version.paths().require(path, true);
  }

  /** Resolves the fstab entries of the system whose root is in a given partition or volume. */
  public static FstabDevices devices(StoredVersion version, String root, List<Fstab.Line> fstab) {
    return version.paths().fileSystems().devices(root, fstab);
  }
}
