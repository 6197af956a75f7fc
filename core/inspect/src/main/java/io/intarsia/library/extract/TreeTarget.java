package io.intarsia.library.extract;

import io.intarsia.library.manifest.DirectoryEntry;
import java.io.IOException;

/** Receives a tree entry by entry: each directory, then its entries, then its end. */
interface TreeTarget {
  /** Enters every directory, and ignores all entries. */
  TreeTarget NONE =
      new TreeTarget() {
        @Override
        public boolean enter(DirectoryEntry directory) {
          return true;
        }

        @Override
        public void leave(DirectoryEntry directory) {}

        @Override
        public void write(DirectoryEntry entry) {}

        @Override
        public void damaged(DirectoryEntry entry) {}

        @Override
        public void damagedDirectory() {}
      };

  /** Goes down into a directory; false when it is left out, with all below it. */
  boolean enter(DirectoryEntry directory) throws IOException;

  /** Leaves a directory after its last entry. */
  void leave(DirectoryEntry directory) throws IOException;

  /** Receives any entry except a directory; may throw the store's exceptions for lost data. */
  void write(DirectoryEntry entry) throws IOException;

  /** Reports an entry for which {@link #write} failed because of damage. */
  void damaged(DirectoryEntry entry) throws IOException;

  /** Says that files may be missing in the directory. */
  void damagedDirectory() throws IOException;
}
