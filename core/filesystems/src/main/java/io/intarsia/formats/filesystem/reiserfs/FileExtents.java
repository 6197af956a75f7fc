package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.u32;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentJoiner;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;

/**
 * The extents of a file or link. All are stored verbatim: blocks, tails in leaves, and journal
 * copies of either. Bytes past the size are omitted: tail padding, and the remains of an
 * interrupted truncation.
 */
final class FileExtents {
  private final Volume volume;
  private final Inode file;
  private final ExtentJoiner pieces;

  /** Where the items so far end in the file. */
  private long end;

  private FileExtents(Volume volume, Inode file, ExtentVisitor visitor) {
    this.volume = volume;
    this.file = file;
    this.pieces = new ExtentJoiner(visitor);
  }

  static void visit(Tree tree, Inode file, ExtentVisitor visitor) throws IOException {
    FileExtents extents = new FileExtents(tree.volume(), file, visitor);
    Key first = new Key(file.number(), 1, Key.Type.STAT_DATA);
    tree.visit(first, new Key(file.number(), file.size(), Key.Type.UNKNOWN), extents::item);
    extents.pieces.finish();
  }

  static ByteSource open(Tree tree, Inode file) throws IOException {
    ByteSource disk = tree.volume().disk();
    String name = disk.description() + " > " + Key.name(file.number());
    return ExtentSource.of(disk, name, file.size(), visitor -> visit(tree, file, visitor));
  }

  /** All bytes of a file whose size the caller has bounded. */
  static byte[] read(Tree tree, Inode file) throws IOException {
    try (ByteSource content = open(tree, file)) {
      return content.read(0, (int) file.size());
    }
  }

  private void item(Item item) throws IOException {
    long start = item.key().offset() - 1;
    if (start < end) {
      throw volume.malformed(Key.name(file.number()) + " has overlapping items");
    }
    end = start;
    switch (item.key().type()) {
      case DIRECT -> add(item.diskOffset(), item.length());
      case INDIRECT -> blocks(item);
      default -> throw volume.malformed(Key.name(file.number()) + " has an item of the wrong type");
    }
  }

  private void blocks(Item item) throws IOException {
    for (int at = 0;
        at + Integer.BYTES <= item.length() && end < file.size();
        at += Integer.BYTES) {
      long block = u32(item.leaf(), item.start() + at);
      if (block == 0) {
        end += volume.blockSize();
      } else {
        add(volume.offset(block), volume.blockSize());
      }
    }
  }

  private void add(long diskOffset, int length) throws IOException {
    pieces.add(end, Math.min(length, file.size() - end), Extent.Kind.PLAIN, diskOffset);
    end += length;
  }
}
