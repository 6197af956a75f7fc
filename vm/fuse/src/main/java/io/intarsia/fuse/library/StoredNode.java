package io.intarsia.fuse.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.PathNumber;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a version's file tree; {@code inodeSalt} keeps its inodes apart from other trees'.
 */
record StoredNode(FileTree tree, TreeEntry entry, long inodeSalt) implements FuseNode {
  /** Not listed, so that programs that copy all attributes leave it behind. */
  private static final byte[] CONTENT = "user.intarsia.content".getBytes(StandardCharsets.US_ASCII);

  @Override
  public Attributes attributes() {
    return new Attributes(
        PathNumber.mix(entry.number() ^ inodeSalt),
        entry.type(),
        entry.mode(),
        entry.links(),
        entry.uid(),
        entry.gid(),
        entry.size(),
        entry.mtimeSeconds(),
        entry.mtimeNanos(),
        entry.deviceMajor(),
        entry.deviceMinor());
  }

  @Override
  public Directory directory() throws IOException {
    return new StoredDirectory(tree, tree.directory(entry), inodeSalt);
  }

  @Override
  public ByteSource open() throws IOException {
    return tree.open(entry);
  }

  @Override
  public byte[] target() throws IOException {
    byte[] target = entry.target();
    if (target == null || target.length == 0) {
      throw new ErrnoException(target == null ? ErrnoException.EINVAL : ErrnoException.ENODATA);
    }
    return target;
  }

  @Override
  public List<Xattr> xattrs() {
    return entry.xattrs();
  }

  @Override
  public byte @Nullable [] xattr(byte[] name) throws IOException {
    if (Arrays.equals(name, CONTENT)) {
      String sha256 = tree.sha256(entry);
      return sha256 == null ? null : sha256.getBytes(StandardCharsets.US_ASCII);
    }
    return FuseNode.super.xattr(name);
  }
}
