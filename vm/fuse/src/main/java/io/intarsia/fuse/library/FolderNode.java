package io.intarsia.fuse.library;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.FuseNode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A synthetic directory, listed again each time the kernel needs it. */
record FolderNode(NodeContext context, IoSupplier<Directory> opener) implements FuseNode {
  private static final int PERMISSIONS = 5;

  @Override
  public Attributes attributes() {
    return context.attributes(FileType.DIRECTORY, PERMISSIONS, 0);
  }

  @Override
  public boolean keepsAttributes() {
    return false;
  }

  @Override
  public byte @Nullable [] xattr(byte[] name) {
    return context.access().get().list(name, FileType.DIRECTORY, PERMISSIONS);
  }

  @Override
  public Directory directory() throws IOException {
    return opener.get();
  }
}
