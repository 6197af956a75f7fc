package io.intarsia.library.stable;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.checkin.plan.FreeData;
import io.intarsia.library.service.EntryList;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * The ranges of a version that are served as zeros: see docs/internals/formats/stable.md.
 *
 * @param suffix tells files with these ranges from others in cache keys; empty without ranges
 */
record ZeroedRanges(FreeData data, String suffix) {
  private static final int DIGEST_BYTES = 16;
  private static final EntryList<RangeList> DISKS =
      new EntryList<>("zeroed ranges", ZeroedRanges::write, ZeroedRanges::read);

  static String encode(List<RangeList> disks) {
    return Objects.requireNonNull(DISKS.encode(disks));
  }

  static ZeroedRanges decode(String name, String text) throws IOException {
    FreeData data = new FreeData(DISKS.decode(name, text));
    byte[] digest = MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    return new ZeroedRanges(
        data, data.count() == 0 ? "" : "-z" + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES));
  }

  private static void write(RangeList ranges, BodyWriter body) {
    body.varint(ranges.count());
    for (int i = 0; i < ranges.count(); i++) {
      body.varint(ranges.from(i) - (i == 0 ? 0 : ranges.to(i - 1)));
      body.varint(ranges.to(i) - ranges.from(i));
    }
  }

  private static RangeList read(BodyReader body) throws InvalidObjectException {
    RangeList ranges = new RangeList();
    long end = 0;
    for (int left = body.count(Integer.MAX_VALUE, 2); left > 0; left--) {
      long from = end + body.varint(Long.MAX_VALUE - end);
      end = from + body.varint(Long.MAX_VALUE - from);
      ranges.add(from, end);
    }
    return ranges;
  }
}
