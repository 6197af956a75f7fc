package io.intarsia.library.extract;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.view.ContentBytes;
import java.io.IOException;
import java.util.List;

/** The source of an extraction. */
interface TreeOrigin extends FileContents {

  /** What the path leads to. */
  DirectoryEntry start();

  /** Its path inside the image; of a root {@code /}. */
  byte[] path();

  /** Whether it is a root, of which only what is in it is written. */
  boolean isRoot();

  /** Takes a name. */
  @FunctionalInterface
  interface NameVisitor {
    void name(byte[] name) throws IOException;
  }

  /** Visits the names that the directory is to hold. */
  void visitNames(NameVisitor visitor) throws IOException;

  /** The hard link groups, unless each entry identifies its own. */
  LinkGroups links() throws IOException;

  /** Hands out the bytes of a regular file, which {@link #write} has just given away. */
  @Override
  void visitContent(DirectoryEntry file, ContentBytes.Visitor visitor) throws IOException;

  /** Gives all away. */
  void write(HostTree target) throws IOException;

  /** The mounts that were left out. Call this after {@link #write}. */
  List<MountNote> mountNotes() throws IOException;
}
