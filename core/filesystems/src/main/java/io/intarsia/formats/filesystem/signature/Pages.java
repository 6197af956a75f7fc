package io.intarsia.formats.filesystem.signature;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Reads each page of a source once, because on a remote disk every read is a round trip. */
final class Pages {
  private static final int PAGE = 4096;

  private final ByteSource source;
  private final Map<Long, byte[]> pages = new HashMap<>();

  Pages(ByteSource source) {
    this.source = source;
  }

  ByteSource source() {
    return source;
  }

  long size() {
    return source.size();
  }

  /** Returns zeros if the range is not inside the source. */
  byte[] read(long offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length && Ranges.fits(offset, length, size()); ) {
      int within = (int) ((offset + done) % PAGE);
      int count = Math.min(length - done, PAGE - within);
      System.arraycopy(page(offset + done - within), within, bytes, done, count);
      done += count;
    }
    return bytes;
  }

  /** Whether one of the magic numbers, given in ISO 8859-1, is at the offset. */
  boolean has(long offset, String... magics) throws IOException {
    for (String magic : magics) {
      if (magic.equals(new String(read(offset, magic.length()), StandardCharsets.ISO_8859_1))) {
        return true;
      }
    }
    return false;
  }

  private byte[] page(long start) throws IOException {
    byte[] page = pages.get(start);
    if (page == null) {
      page = source.read(start, (int) Math.min(PAGE, size() - start));
      pages.put(start, page);
    }
    return page;
  }
}
