package io.intarsia.fuse.library;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.FuseNode;
import java.nio.charset.StandardCharsets;

/** A symbolic link that gives a disk or a partition a second name. */
record LinkNode(NodeContext context, String destination) implements FuseNode {
  private static final int PERMISSIONS = 7;

  @Override
  public Attributes attributes() {
    return context.attributes(FileType.SYMLINK, PERMISSIONS, target().length);
  }

  @Override
  public byte[] target() {
    return destination.getBytes(StandardCharsets.UTF_8);
  }
}
