package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Linux swap area, identified by the magic at the end of its first page.
 *
 * @param kind plain swap or a hibernation image
 * @param pageBytes the page size of the system that created it
 * @param lastPage the zero-based number of its last page ({@code last_page} of {@code
 *     swap_header}); 0 if the header lacks it or is invalid
 */
record SwapSpace(Junk kind, int pageBytes, long lastPage) {
  private static final int[] PAGE_SIZES = {4096, 8192, 16384, 65536};
  private static final int MAGIC_BYTES = 10;
  private static final List<String> HIBERNATION_MAGICS =
      List.of("S1SUSPEND", "S2SUSPEND", "ULSUSPEND", "LINHIB0001");

  /** The header follows the space reserved for a boot loader. */
  private static final int HEADER = 1024;

  private static final int LAST_PAGE = HEADER + 4;
  private static final int VERSION = 1;

  /** The swap space that covers the source, or null. */
  static @Nullable SwapSpace find(ByteSource source) throws IOException {
    for (int page : PAGE_SIZES) {
      if (source.size() < page) {
        return null;
      }
      byte[] magic = source.read(page - MAGIC_BYTES, MAGIC_BYTES);
      String text = new String(magic, StandardCharsets.ISO_8859_1);
      if (text.equals("SWAPSPACE2") || text.equals("SWAP-SPACE")) {
        return new SwapSpace(Junk.SWAP, page, lastPage(source, page));
      }
      if (HIBERNATION_MAGICS.stream().anyMatch(text::startsWith)) {
        return new SwapSpace(Junk.HIBERNATION, page, lastPage(source, page));
      }
    }
    return null;
  }

  /** The end of the last page; malformed if the header does not tell. */
  long end(String where) throws MalformedException {
    if (lastPage == 0) {
      throw new MalformedException(where, "its header has an invalid size");
    }
    return (lastPage + 1) * pageBytes;
  }

  /** The header is in the byte order of the machine that created it. */
  private static long lastPage(ByteSource source, int pageBytes) throws IOException {
    byte[] header = source.read(0, pageBytes);
    long last = 0;
    if (LittleEndian.u32(header, HEADER) == VERSION) {
      last = LittleEndian.u32(header, LAST_PAGE);
    } else if (BigEndian.u32(header, HEADER) == VERSION) {
      last = BigEndian.u32(header, LAST_PAGE);
    }
    return last < source.size() / pageBytes ? last : 0;
  }
}
