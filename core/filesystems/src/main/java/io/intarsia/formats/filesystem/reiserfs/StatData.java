package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.i32;
import static io.intarsia.bytes.LittleEndian.i64;
import static io.intarsia.bytes.LittleEndian.u16;
import static io.intarsia.bytes.LittleEndian.u32;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.UnixMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An inode. Format 3.5 ({@code old}) has no xattrs; generations distinguish reused ids. */
record StatData(Inode inode, boolean old, int generation) {
  private static final int MODE = 0;

  private static final int OLD_LINKS = 2;
  private static final int OLD_UID = 4;
  private static final int OLD_GID = 6;
  private static final int OLD_SIZE = 8;
  private static final int OLD_MTIME = 16;
  private static final int OLD_DEVICE = 24;
  private static final int OLD_LENGTH = 32;

  private static final int LINKS = 4;
  private static final int SIZE = 8;
  private static final int UID = 16;
  private static final int GID = 20;
  private static final int MTIME = 28;
  private static final int DEVICE_OR_GENERATION = 40;
  private static final int LENGTH = 44;

  static StatData read(Tree tree, long object) throws IOException {
    List<Item> found = new ArrayList<>(1);
    tree.visit(Key.first(object), Key.first(object), found::add);
    if (found.isEmpty()) {
      throw tree.volume().malformed(Key.name(object) + " does not exist");
    }
    return parse(tree.volume(), found.getFirst());
  }

  private static StatData parse(Volume volume, Item item) throws MalformedException {
    long object = item.key().object();
    boolean old = item.old();
    if (item.length() != (old ? OLD_LENGTH : LENGTH)) {
      throw volume.malformed(Key.name(object) + " has bad stat data length " + item.length());
    }
    byte[] bytes = item.leaf();
    int at = item.start();
    int mode = u16(bytes, at + MODE);
    FileType type = UnixMode.type(mode);
    if (type == null) {
      throw volume.malformed(Key.name(object) + " has an unknown type");
    }
    long size = old ? u32(bytes, at + OLD_SIZE) : i64(bytes, at + SIZE);
    if (size < 0) {
      throw volume.malformed(Key.name(object) + " has a negative size");
    }
    boolean sized = type == FileType.FILE || type == FileType.DIRECTORY || type == FileType.SYMLINK;
    boolean isDevice = type == FileType.CHARACTER_DEVICE || type == FileType.BLOCK_DEVICE;
    int shared = i32(bytes, at + (old ? OLD_DEVICE : DEVICE_OR_GENERATION));
    int device = isDevice ? shared : 0;
    Inode inode =
        new Inode(
            object,
            type,
            mode & 07777,
            old ? u16(bytes, at + OLD_UID) : u32(bytes, at + UID),
            old ? u16(bytes, at + OLD_GID) : u32(bytes, at + GID),
            sized ? size : 0,
            u32(bytes, at + (old ? OLD_MTIME : MTIME)),
            0,
            old ? u16(bytes, at + OLD_LINKS) : u32(bytes, at + LINKS),
            (device >>> 8) & 0xFFF,
            (device & 0xFF) | ((device >>> 20) << 8));
    // Without a generation field, the directory ID serves as the generation.
    return new StatData(inode, old, old || isDevice ? (int) (object >>> 32) : shared);
  }
}
