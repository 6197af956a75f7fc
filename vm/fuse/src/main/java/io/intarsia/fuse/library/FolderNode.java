package io.intarsia.fuse.library;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.Node;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A synthetic directory, listed again each time the kernel needs it. */
record FolderNode(Place place, Opening opening) implements Node {
  private static final int RIGHTS = 5;

  @FunctionalInterface
  interface Opening {
    Directory open() throws IOException;
  }

  @Override
  public Attributes attributes() {
    return place.attributes(FileType.DIRECTORY, RIGHTS, 0);
  }

  @Override
  public boolean keepsAttributes() {
    return false;
  }

  @Override
  public byte @Nullable [] xattr(byte[] name) {
    return place.access().get().list(name, FileType.DIRECTORY, RIGHTS);
  }

  @Override
  public Directory directory() throws IOException {
    return opening.open();
  }
}
