package io.intarsia.formats.filesystem.fat;

import static io.intarsia.formats.filesystem.fat.FatLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Inode;

/** A 32-byte directory entry at {@code at}. Only FAT32 ({@code width}) has a high cluster half. */
record DirectoryEntry(byte[] bytes, int at, int width) {

  int attributes() {
    return bytes[at + DIR_ATTRIBUTES] & 0xFF;
  }

  boolean isEnd() {
    return bytes[at] == NAME_END;
  }

  boolean isDeleted() {
    return (bytes[at] & 0xFF) == NAME_DELETED;
  }

  boolean isLongName() {
    return (attributes() & ATTR_LONG_NAME_MASK) == ATTR_LONG_NAME;
  }

  boolean isVolumeLabel() {
    return !isLongName()
        && (attributes() & (ATTR_VOLUME | ATTR_DIRECTORY)) == ATTR_VOLUME
        && cluster() == 0;
  }

  boolean isDirectory() {
    return (attributes() & ATTR_DIRECTORY) != 0;
  }

  /** Whether this is a file or directory entry, including {@code .} and {@code ..}. */
  boolean isNamed() {
    return !isEnd() && !isDeleted() && (attributes() & ATTR_VOLUME) == 0;
  }

  /** Whether this is {@code .} or {@code ..}. */
  boolean isDots() {
    int dots = bytes[at] != '.' ? 0 : bytes[at + 1] == '.' ? 2 : 1;
    for (int i = dots; i < SHORT_NAME_BYTES; i++) {
      if (bytes[at + i] != ' ') {
        return false;
      }
    }
    return dots > 0;
  }

  long cluster() {
    long high = width == 32 ? LittleEndian.u16(bytes, at + DIR_CLUSTER_HIGH) : 0;
    return (high << 16) | LittleEndian.u16(bytes, at + DIR_CLUSTER_LOW);
  }

  /** The size in bytes; 0 for directories. */
  long size() {
    return LittleEndian.u32(bytes, at + DIR_SIZE);
  }

  Inode toInode(long number) {
    int date = LittleEndian.u16(bytes, at + DIR_DATE);
    int time = LittleEndian.u16(bytes, at + DIR_TIME);
    return DosInodes.of(number, attributes(), size(), DosTime.seconds(date, time), 0);
  }
}
