package io.intarsia.maintain.rebase.merge;

import io.intarsia.library.manifest.DirectoryEntry;

/** What a merge does to a path of the image. */
public sealed interface Change {
  String path();

  /** Removes a file, or a directory if nothing is left in it. */
  record Removal(String path) implements Change {}

  /** Copies the entry from the new base. */
  record Copy(String path, DirectoryEntry entry) implements Change {}

  /** Writes a merged regular file; the text has one character per byte. */
  record Write(String path, DirectoryEntry attributes, String text) implements Change {}
}
