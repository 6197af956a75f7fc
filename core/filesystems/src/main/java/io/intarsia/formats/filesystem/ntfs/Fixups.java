package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import org.jspecify.annotations.Nullable;

/**
 * Update sequence arrays, which detect torn writes: on disk, the last two bytes of every 512 are
 * replaced by the record's sequence number.
 */
final class Fixups {
  private Fixups() {}

  /** Checks the magic and undoes the fixups; returns what is wrong, or null if it is usable. */
  static @Nullable String apply(byte[] record, int magic) {
    if (LittleEndian.i32(record, RECORD_MAGIC) != magic) {
      return "bad magic number";
    }
    int offset = LittleEndian.u16(record, RECORD_FIXUP_OFFSET);
    int strides = LittleEndian.u16(record, RECORD_FIXUP_COUNT) - 1;
    boolean fits =
        strides == record.length / FIXUP_STRIDE
            && (offset & 1) == 0
            && offset + 2 * (strides + 1) <= FIXUP_STRIDE - 2;
    if (!fits) {
      return "invalid update sequence array";
    }
    int number = LittleEndian.u16(record, offset);
    for (int i = 1; i <= strides; i++) {
      if (LittleEndian.u16(record, i * FIXUP_STRIDE - 2) != number) {
        return "update sequence mismatch (incomplete write)";
      }
    }
    for (int i = 1; i <= strides; i++) {
      record[i * FIXUP_STRIDE - 2] = record[offset + 2 * i];
      record[i * FIXUP_STRIDE - 1] = record[offset + 2 * i + 1];
    }
    return null;
  }
}
