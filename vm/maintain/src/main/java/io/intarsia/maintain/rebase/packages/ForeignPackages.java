package io.intarsia.maintain.rebase.packages;

import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.packages.rpm.RpmDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Package databases that only one side may change, because no supported manager can merge them. */
public final class ForeignPackages {
  private static final List<String> OTHERS =
      List.of(
          "/lib/apk/db/installed",
          "/usr/lib/apk/db/installed",
          "/var/lib/pacman/local",
          "/usr/lib/opkg/status",
          "/var/lib/opkg/status");

  private ForeignPackages() {}

  /** Fails if both sides changed one, since the files would no longer match the database. */
  public static void requireMergeable(SystemFiles common, SystemFiles ours, SystemFiles theirs)
      throws IOException {
    List<String> databases = new ArrayList<>(RpmDatabase.PATHS);
    databases.addAll(OTHERS);
    for (String path : databases) {
      DirectoryEntry before = common.stored(path);
      DirectoryEntry our = ours.stored(path);
      DirectoryEntry their = theirs.stored(path);
      if (!isSame(before, our) && !isSame(before, their) && !isSame(our, their)) {
        throw new LibraryException(
            "the package database '"
                + path
                + "' was changed in both the image and its base image; packages can be merged only in images that use apt, dnf, yum or zypper. Update the image with 'edit --chroot' instead");
      }
    }
  }

  private static boolean isSame(@Nullable DirectoryEntry a, @Nullable DirectoryEntry b) {
    return EntryDifference.equalsIgnoringTimes(a, b)
        && (a == null || b == null || Objects.equals(a.directory(), b.directory()));
  }
}
