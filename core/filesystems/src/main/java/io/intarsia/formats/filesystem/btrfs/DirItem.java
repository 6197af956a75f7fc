package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A directory entry or extended attribute, with its target key and total size in bytes. */
record DirItem(Key location, byte[] name, byte[] data, int size) {

  /** Parses the item at {@code at}; null if it does not fit in {@code available} bytes. */
  static @Nullable DirItem parse(byte[] b, int at, int available) {
    if (available < DIR_NAME) {
      return null;
    }
    int nameLength = LittleEndian.u16(b, at + DIR_NAME_LEN);
    int dataLength = LittleEndian.u16(b, at + DIR_DATA_LEN);
    int size = DIR_NAME + nameLength + dataLength;
    if (size > available || nameLength == 0 || nameLength > MAX_NAME) {
      return null;
    }
    int data = at + DIR_NAME + nameLength;
    return new DirItem(
        Key.parse(b, at + DIR_LOCATION),
        Arrays.copyOfRange(b, at + DIR_NAME, data),
        Arrays.copyOfRange(b, data, data + dataLength),
        size);
  }
}
