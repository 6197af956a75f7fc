package io.intarsia.maintain.edit;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;

/** The size to which a disk grows, or by which it grows if {@code isRelative}. */
public record NewSize(long bytes, boolean isRelative) {
  private static final long SECTOR_BYTES = 512;
  private static final long MAX_BYTES = 1L << 60;

  /** The new size of a disk, rounded up to whole sectors. */
  long of(long diskBytes) throws LibraryException {
    if (bytes > MAX_BYTES) {
      throw new LibraryException(SizeText.of(bytes) + " is too large for a disk");
    }
    return Math.ceilDiv(isRelative ? diskBytes + bytes : bytes, SECTOR_BYTES) * SECTOR_BYTES;
  }

  String description() {
    return "grow " + (isRelative ? "by " : "to ") + SizeText.of(bytes);
  }
}
