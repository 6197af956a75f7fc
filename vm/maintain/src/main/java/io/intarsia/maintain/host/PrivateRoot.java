package io.intarsia.maintain.host;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.FuseNode;

/** The root directory of a mount, accessible only to {@code uid}. */
public record PrivateRoot(long uid, Directory directory) implements FuseNode {
  @Override
  public Attributes attributes() {
    return new Attributes(1, FileType.DIRECTORY, 0700, uid, 0, 0, 0);
  }
}
