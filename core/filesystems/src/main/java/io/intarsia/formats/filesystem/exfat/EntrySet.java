package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Utf16;
import io.intarsia.formats.filesystem.fat.DosInodes;
import io.intarsia.formats.filesystem.fat.DosTime;
import org.jspecify.annotations.Nullable;

/** The validated directory entries of one file: file, stream extension and names. */
record EntrySet(byte[] bytes) {
  private static final int OFFSET_VALID = 0x80;
  private static final int SECONDS_PER_OFFSET = 15 * 60;
  private static final int NANOS_PER_10MS = 10_000_000;

  /** Returns null if the bytes are not a valid entry set. */
  static @Nullable EntrySet parse(byte[] bytes) {
    boolean valid =
        (bytes[ENTRY_BYTES] & 0xFF) == TYPE_STREAM
            && Checksums.ofSet(bytes, bytes.length) == LittleEndian.u16(bytes, FILE_CHECKSUM);
    EntrySet set = new EntrySet(bytes);
    return valid && set.hasNameEntries() && set.hasValidLengths() ? set : null;
  }

  private int nameLength() {
    return bytes[ENTRY_BYTES + STREAM_NAME_LENGTH] & 0xFF;
  }

  private boolean hasNameEntries() {
    int entries = Math.ceilDiv(nameLength(), UNITS_PER_ENTRY);
    if (entries == 0 || (entries + 2) * ENTRY_BYTES > bytes.length) {
      return false;
    }
    for (int i = 0; i < entries; i++) {
      if ((bytes[(i + 2) * ENTRY_BYTES] & 0xFF) != TYPE_NAME) {
        return false;
      }
    }
    return true;
  }

  private boolean hasValidLengths() {
    long length = allocation().length();
    return length >= 0 && validLength() >= 0 && validLength() <= length;
  }

  /** The name in UTF-8; null when it has a slash or zero in it. */
  byte @Nullable [] name() {
    char[] units = new char[nameLength()];
    for (int i = 0; i < units.length; i++) {
      int entry = (i / UNITS_PER_ENTRY + 2) * ENTRY_BYTES;
      int at = entry + NAME_UNITS + i % UNITS_PER_ENTRY * Character.BYTES;
      units[i] = (char) LittleEndian.u16(bytes, at);
      if (units[i] == 0 || units[i] == '/') {
        return null;
      }
    }
    return Utf16.toUtf8(units, 0, units.length);
  }

  boolean isDirectory() {
    return (LittleEndian.u16(bytes, FILE_ATTRIBUTES) & ATTRIBUTE_DIRECTORY) != 0;
  }

  Allocation allocation() {
    return new Allocation(
        LittleEndian.u32(bytes, ENTRY_BYTES + FIRST_CLUSTER_FIELD),
        LittleEndian.i64(bytes, ENTRY_BYTES + DATA_LENGTH),
        (bytes[ENTRY_BYTES + STREAM_FLAGS] & FLAG_NO_FAT_CHAIN) != 0);
  }

  /** ValidDataLength: the rest of the file reads as zeros. */
  long validLength() {
    return LittleEndian.i64(bytes, ENTRY_BYTES + STREAM_VALID_LENGTH);
  }

  Inode toInode(long number) {
    int attributes = LittleEndian.u16(bytes, FILE_ATTRIBUTES);
    int time = LittleEndian.u16(bytes, FILE_MODIFIED);
    int date = LittleEndian.u16(bytes, FILE_MODIFIED + 2);
    int hundredths = bytes[FILE_MODIFIED_10MS] & 0xFF;
    long seconds = DosTime.seconds(date, time) + hundredths / 100 - offsetSeconds();
    int nanos = hundredths % 100 * NANOS_PER_10MS;
    return DosInodes.of(number, attributes, allocation().length(), seconds, nanos);
  }

  /** The UTC offset, stored as a signed seven-bit number of quarter hours. */
  private int offsetSeconds() {
    int field = bytes[FILE_MODIFIED_OFFSET];
    return (field & OFFSET_VALID) == 0 ? 0 : (field << 25 >> 25) * SECONDS_PER_OFFSET;
  }
}
