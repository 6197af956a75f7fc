package io.intarsia.formats.filesystem;

import java.io.IOException;

/**
 * What became of a file system since an earlier state of it. What is called the same here reads the
 * same; of the rest nothing is said.
 */
public interface FileSystemChanges {

  /**
   * Whether an entry that names the inode means the same as before: its attributes and bytes. Of a
   * directory also all that lies below it.
   */
  boolean isSame(long inode);

  /**
   * Visits the inodes that may differ from what they were, or whose bytes may; those that are no
   * longer in use, too, and no directory on account of what is below it.
   */
  void changed(InodeVisitor visitor) throws IOException;

  /** Takes the number of an inode. */
  @FunctionalInterface
  interface InodeVisitor {
    void inode(long number) throws IOException;
  }
}
