package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A ReiserFS file system, with its journal replayed. */
public final class ReiserFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader(
          "reiserfs/1",
          ReiserFileSystem::recognises,
          source -> new ReiserFileSystem(Volume.open(source)));

  private static final long ROOT = 1L << 32 | 2;

  /**
   * Older tools that make these leave the superblock of an earlier ReiserFS behind. mkreiserfs
   * clears their signatures, so they are the newer ones.
   */
  private static final Set<String> SUCCESSORS =
      Set.of("LVM2_member", "crypto_LUKS", "swap", "swsuspend");

  private final Volume volume;
  private final Tree tree;
  private final XattrReader attributes;

  ReiserFileSystem(Volume volume) {
    super(
        "reiserfs",
        volume.superblock().uuid(),
        volume.superblock().label(),
        volume.blockSize(),
        volume.notes());
    this.volume = volume;
    this.tree = new Tree(volume);
    this.attributes = new XattrReader(tree, ROOT);
  }

  @Override
  public boolean hasUnappliedChanges() {
    return volume.journal() == Volume.JournalState.NOT_REPLAYED;
  }

  @Override
  public boolean isTruncated() {
    return volume.isTruncated();
  }

  @Override
  public Inode root() throws IOException {
    Inode root = inode(ROOT);
    if (root.type() != FileType.DIRECTORY) {
      throw volume.malformed("the root is not a directory");
    }
    return root;
  }

  @Override
  public Inode inode(long number) throws IOException {
    return StatData.read(tree, number).inode();
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    long number = require(directory, FileType.DIRECTORY).number();
    DirectoryReader.list(
        tree,
        number,
        (name, object) -> {
          if (number != ROOT || !Arrays.equals(name, XattrReader.PRIVATE_NAME)) {
            visitor.entry(name, object);
          }
        });
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    FileExtents.visit(tree, require(file, FileType.FILE), visitor);
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    return FileExtents.open(tree, require(file, FileType.FILE));
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    if (require(link, FileType.SYMLINK).size() > blockSize()) {
      throw volume.malformed(Key.name(link.number()) + " is a symlink longer than one block");
    }
    return FileExtents.read(tree, link);
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    return attributes.list(StatData.read(tree, inode.number()));
  }

  @Override
  protected SpaceMap spaceMap() {
    return new AllocationMap(tree);
  }

  private static Inode require(Inode inode, FileType type) {
    if (inode.type() != type) {
      throw new IllegalArgumentException(Key.name(inode.number()) + " is not a " + type.label());
    }
    return inode;
  }

  private static boolean recognises(ByteSource source) throws IOException {
    return Superblock.find(source) >= 0
        && !SUCCESSORS.contains(String.valueOf(Signatures.name(source)));
  }
}
