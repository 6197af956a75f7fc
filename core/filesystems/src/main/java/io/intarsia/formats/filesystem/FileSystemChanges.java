package io.intarsia.formats.filesystem;

import java.io.IOException;

/** The changes since an earlier state. Conservative: only "unchanged" is guaranteed. */
public interface FileSystemChanges {

  /** Whether an inode's attributes and data, or a directory's whole subtree, are unchanged. */
  boolean isSame(long inode);

  /** Whether a directory's names refer to the same inodes as before. These may have changed. */
  boolean hasSameNames(long directory);

  /** Visits the inodes that may have changed or been freed, but not their ancestors. */
  void changed(InodeVisitor visitor) throws IOException;

  @FunctionalInterface
  interface InodeVisitor {
    void inode(long number) throws IOException;
  }
}
