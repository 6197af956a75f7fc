package io.intarsia.library.view;

import org.jspecify.annotations.Nullable;

/**
 * Rewords the notes and problems of manifests for display. Their stored text must not change,
 * because it is part of the version's ID, and repair rebuilds lost manifests byte for byte.
 */
public final class NoteText {
  private static final String TABLE =
      """
      not looked into (--no-index)|files not indexed (--no-index)
      is not read; stored|is not supported for indexing; stored
      one of more than|not indexed: the image has more than
      shows the file system of the whole disk, whose files p0 lists|same file system as p0
      segments of kind|segments of type
      allocation map is not sound|cannot determine the free space
      are not read; stored|are not supported for indexing; stored
      its source; what lies beyond cannot be read|its partition or disk, so some data may be missing
      no free space is dropped|--free-space drop does not apply to this file system
      whether it was replayed is not known|recent changes may be missing
      After a crash the last changes are missing here|Recent changes may be missing
      on a copy may bring them back|may recover them (run it on a copy)
      Read in spite of wrong checksums|Checksum errors were ignored in
      Its checksums, BLAKE2b, were not verified|BLAKE2b checksums are not verified
      It boots: an El Torito catalog is|Bootable: the El Torito boot catalog is
      sessions; the last is read|sessions; only the last one was read
      on it; what it holds in memory is not on disk|on this volume; recent changes may be missing
      , encrypted or of more than 64 KiB, are stored only as part of the disk| not indexed (encrypted or over 64 KiB)
      """;

  private NoteText() {}

  /** The text to show for a stored problem, or null if there is none. */
  public static @Nullable String of(@Nullable String problem) {
    return problem == null ? null : reword(problem);
  }

  static String reword(String note) {
    for (String row : TABLE.lines().toList()) {
      int bar = row.indexOf('|');
      note = note.replace(row.substring(0, bar), row.substring(bar + 1));
    }
    return note;
  }
}
