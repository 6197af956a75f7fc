package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.PageCache;
import io.intarsia.formats.MalformedException;
import java.io.IOException;

/**
 * The sequence numbers and flags of MFT records. They have their own cache, because a large
 * directory refers to its records in no order.
 */
final class RecordHeaders {
  private static final int RECORDS_PER_PAGE = 16;
  private static final int MAX_PAGES = 1 << 16;

  /** In place of the header of a record that is missing or damaged. */
  private static final int UNKNOWN = -1;

  private final Mft mft;
  private final PageCache pages;

  RecordHeaders(Mft mft) {
    this.mft = mft;
    this.pages = new PageCache(Math.clamp(4 * mft.count() / RECORDS_PER_PAGE, 1, MAX_PAGES));
  }

  /**
   * Whether a reference is to a free record, or to another use of it. Sequence number 0 matches any
   * use. Damage is left for the reading of the record to report.
   */
  boolean isStale(long number, int sequence) throws IOException {
    int header = header(number);
    return header != UNKNOWN
        && ((header & FILE_IN_USE) == 0 || (sequence != 0 && sequence != header >>> Short.SIZE));
  }

  boolean isDirectory(long number) throws IOException {
    return (short) header(number) == (FILE_IN_USE | FILE_IS_DIRECTORY);
  }

  private int header(long number) throws IOException {
    if (mft.isPinned(number)) {
      return read(number);
    }
    long page = number / RECORDS_PER_PAGE;
    int index = (int) (number % RECORDS_PER_PAGE);
    return number < mft.count()
        ? LittleEndian.i32(pages.get(page, () -> load(page)), index * Integer.BYTES)
        : UNKNOWN;
  }

  private byte[] load(long page) throws IOException {
    byte[] headers = new byte[RECORDS_PER_PAGE * Integer.BYTES];
    for (int i = 0; i < RECORDS_PER_PAGE; i++) {
      LittleEndian.put32(headers, i * Integer.BYTES, read(page * RECORDS_PER_PAGE + i));
    }
    return headers;
  }

  private int read(long number) throws IOException {
    try {
      byte[] record = mft.record(number);
      int flags = LittleEndian.u16(record, FILE_FLAGS) & (FILE_IN_USE | FILE_IS_DIRECTORY);
      return (LittleEndian.u16(record, FILE_SEQUENCE) << Short.SIZE) | flags;
    } catch (MalformedException | OutOfRangeException e) {
      return UNKNOWN;
    }
  }
}
