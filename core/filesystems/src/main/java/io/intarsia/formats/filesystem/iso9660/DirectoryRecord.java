package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.LittleEndian;
import java.util.Arrays;

/** A directory record (ECMA-119, 9.1) at {@code position} on disk and {@code at} in its block. */
record DirectoryRecord(long position, byte[] bytes, int at) {
  int length() {
    return bytes[at + DR_LENGTH] & 0xFF;
  }

  /** Whether the record fits in its block, and its name in the record. */
  boolean isValid() {
    return length() >= MIN_RECORD
        && at + length() <= bytes.length
        && nameLength() > 0
        && DR_NAME + nameLength() <= length();
  }

  /** The first block of the data. */
  long extent() {
    return LittleEndian.u32(bytes, at + DR_EXTENT) + (bytes[at + DR_ATTRIBUTE_BLOCKS] & 0xFF);
  }

  long size() {
    return LittleEndian.u32(bytes, at + DR_SIZE);
  }

  long time() {
    return IsoTime.ofShort(bytes, at + DR_TIME);
  }

  boolean has(int flag) {
    return (bytes[at + DR_FLAGS] & flag) != 0;
  }

  boolean isInterleaved() {
    return bytes[at + DR_UNIT_SIZE] != 0 || bytes[at + DR_GAP_SIZE] != 0;
  }

  int nameLength() {
    return bytes[at + DR_NAME_LENGTH] & 0xFF;
  }

  int nameStart() {
    return at + DR_NAME;
  }

  boolean isSelf() {
    return nameLength() == 1 && bytes[nameStart()] == 0;
  }

  boolean isParent() {
    return nameLength() == 1 && bytes[nameStart()] == 1;
  }

  /** The start of the system use area: after the name, padded to an even offset. */
  int systemUseStart() {
    return at + DR_NAME + nameLength() + (nameLength() + 1) % 2;
  }

  int systemUseEnd() {
    return at + length();
  }

  boolean sameName(DirectoryRecord other) {
    return Arrays.equals(
        bytes,
        nameStart(),
        nameStart() + nameLength(),
        other.bytes,
        other.nameStart(),
        other.nameStart() + other.nameLength());
  }
}
