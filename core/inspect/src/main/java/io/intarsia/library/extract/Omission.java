package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import org.jspecify.annotations.Nullable;

/**
 * Why an entry cannot be extracted, as far as the listing tells.
 *
 * @param warning about one entry, before the extraction
 * @param summary about all such entries, afterwards
 */
record Omission(String warning, String summary) {
  static final Omission INVALID_NAME =
      new Omission(
          "skipping a file whose name is invalid",
          "files were skipped because their names are invalid in a tar archive");
  static final Omission ENCRYPTED_LINK =
      new Omission(
          "skipping a symbolic link whose target is encrypted",
          "symbolic links were skipped because their targets are encrypted");
  private static final Omission UNREAD =
      new Omission(
          "skipping a file that was unreadable at check-in",
          "files were skipped because they were unreadable at check-in (see 'intarsia show')");

  /** Returns null if the entry's data or target is known. */
  static @Nullable Omission of(DirectoryEntry entry) {
    byte[] target = entry.target();
    if (target != null && target.length == 0) {
      return ENCRYPTED_LINK;
    }
    if (entry.type() != FileType.FILE || entry.content().kind() != ContentId.Kind.UNKNOWN) {
      return null;
    }
    Absence absence = entry.content().absence();
    return absence == null
        ? UNREAD
        : new Omission(
            "skipping a file whose " + absence.reason(),
            "files were skipped because their " + absence.reason());
  }
}
