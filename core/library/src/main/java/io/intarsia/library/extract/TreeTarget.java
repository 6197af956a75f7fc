package io.intarsia.library.extract;

import io.intarsia.library.manifest.DirectoryEntry;
import java.io.IOException;

/** Takes a tree entry by entry: each directory, what is in it, and its end. */
interface TreeTarget {

  /** Goes down into a directory; false when it is left out, with all below it. */
  boolean enter(DirectoryEntry directory) throws IOException;

  /** Goes up, when all that is in the directory was taken. */
  void leave(DirectoryEntry directory) throws IOException;

  /**
   * Takes anything but a directory.
   *
   * @throws IOException also one of those that say that the store has lost something of it
   */
  void write(DirectoryEntry entry) throws IOException;

  /** Names what {@link #write} found damaged. */
  void damaged(DirectoryEntry entry) throws IOException;

  /** Says that files may be missing in the directory. */
  void damagedDirectory() throws IOException;
}
