package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The subvolume that a mount without options shows, as a path from the top level. */
final class DefaultSubvolume {
  private static final byte[] NAME = "default".getBytes(StandardCharsets.US_ASCII);

  /** More than any real path has; stops cycles on a damaged disk. */
  private static final int MAX_NAMES = 1024;

  private final Volume volume;
  private final Subvolumes subvolumes;
  private final ArrayDeque<byte[]> names = new ArrayDeque<>();

  private DefaultSubvolume(Volume volume, Subvolumes subvolumes) {
    this.volume = volume;
    this.subvolumes = subvolumes;
  }

  /** Null when that is the top level. */
  static byte @Nullable [] path(Volume volume, Subvolumes subvolumes) throws IOException {
    long id = id(volume);
    return id == FS_TREE || subvolumes.indexOf(id) < 0
        ? null
        : new DefaultSubvolume(volume, subvolumes).pathOf(id);
  }

  private static long id(Volume volume) throws IOException {
    Cursor cursor = volume.cursor(volume.superblock().root());
    boolean found = cursor.seek(new Key(ROOT_TREE_DIRECTORY, DIR_ITEM, 0));
    while (found && cursor.isAt(ROOT_TREE_DIRECTORY, DIR_ITEM)) {
      DirItem item = DirItem.parse(cursor.bytes(), cursor.dataAt(), cursor.dataSize());
      if (item != null && Arrays.equals(item.name(), NAME)) {
        return item.location().objectId();
      }
      found = cursor.next();
    }
    return FS_TREE;
  }

  private byte[] pathOf(long subvolume) throws IOException {
    long id = subvolume;
    while (id != FS_TREE) {
      Cursor cursor = volume.cursor(volume.superblock().root());
      check(cursor.seek(new Key(id, ROOT_BACKREF, 0)) && cursor.isAt(id, ROOT_BACKREF));
      long parent = cursor.offset();
      add(cursor, REF_NAME_LEN, REF_NAME);
      long directory = LittleEndian.i64(cursor.bytes(), cursor.dataAt() + REF_DIRID);
      int number = subvolumes.indexOf(parent);
      check(number >= 0);
      addDirectories(number, directory);
      id = parent;
    }
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    for (byte[] name : names) {
      path.write('/');
      path.writeBytes(name);
    }
    return path.toByteArray();
  }

  /** Adds the names from a directory up to the root of its subvolume. */
  private void addDirectories(int subvolume, long directory) throws IOException {
    long at = directory;
    while (at != subvolumes.root(subvolume).directory()) {
      Cursor cursor = subvolumes.cursor(subvolume);
      check(cursor.seek(new Key(at, INODE_REF, 0)) && cursor.isAt(at, INODE_REF));
      add(cursor, INODE_REF_NAME_LEN, INODE_REF_NAME);
      at = cursor.offset();
    }
  }

  private void add(Cursor cursor, int lengthAt, int nameAt) throws IOException {
    check(cursor.dataSize() > nameAt && names.size() < MAX_NAMES);
    int from = cursor.dataAt() + nameAt;
    int length = LittleEndian.u16(cursor.bytes(), cursor.dataAt() + lengthAt);
    check(length > 0 && length <= cursor.dataSize() - nameAt);
    names.push(Arrays.copyOfRange(cursor.bytes(), from, from + length));
  }

  private void check(boolean valid) throws IOException {
    if (!valid) {
      throw volume.bad("path of the default subvolume");
    }
  }
}
