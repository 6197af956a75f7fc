package io.intarsia.maintain.rebase;

import io.intarsia.library.manifest.DirectoryEntry;

/** What a merge does to a path of the image. */
sealed interface Change {
  String path();

  /** Removes a file, or a directory if nothing is left in it. */
  record Removal(String path) implements Change {}

  /** Takes what the new base has. */
  record Taking(String path, DirectoryEntry entry) implements Change {}

  /**
   * Writes a text that was merged.
   *
   * @param attributes those of a regular file
   * @param text each of its bytes a character
   */
  record Writing(String path, DirectoryEntry attributes, String text) implements Change {}
}
