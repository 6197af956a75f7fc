package io.intarsia.library.tree;

import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.FstabDevices;
import io.intarsia.library.guest.SystemChoice;
import java.io.IOException;
import java.util.List;

/**
 * The operating systems of a version. As methods of {@link StoredVersion}, these would make their
 * internal types part of the stable API.
 */
public final class VersionSystems {
  private VersionSystems() {}

  /** The version's systems, and which of them boots. */
  public static SystemChoice of(StoredVersion version) throws IOException {
    return version.paths().fileSystems().systems();
  }

  /** Resolves the fstab entries of the system whose root is in a given partition or volume. */
  public static FstabDevices devices(StoredVersion version, String root, List<Fstab.Line> fstab) {
    return version.paths().fileSystems().devices(root, fstab);
  }
}
