package io.intarsia.library.extract;

import io.intarsia.bytes.RangeList;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The ranges of a file that a sparse tar member stores (GNU tar, "PAX Format, Version 1.0"). */
record SparseMap(RangeList data, long fileBytes) {
  /** Keeps the map below 1 MiB, the limit of some readers. */
  private static final int MAX_RANGES = 25_000;

  /** Not every tar reads sparse members, so one must save at least this fraction of the file. */
  private static final int MIN_SAVING_DIVISOR = 16;

  /** Returns null if the file should be an ordinary member. Reads none of its data. */
  static @Nullable SparseMap of(ObjectSource objects, DirectoryEntry file) throws IOException {
    if (file.content().kind() != ContentId.Kind.LIST) {
      return null;
    }
    ContentList list = ContentList.open(objects, file.content().requireFingerprint());
    RangeList data = ranges(list, 1);
    for (long minHoleBytes = 2L * list.chunkSize(); data.count() > MAX_RANGES; minHoleBytes *= 2) {
      data = ranges(list, minHoleBytes);
    }
    long savedBytes =
        list.size() - data.bytes() - 3 * TarHeader.BLOCK; // the pax header and the map
    return savedBytes > list.size() / MIN_SAVING_DIVISOR ? new SparseMap(data, list.size()) : null;
  }

  /** Stops once there are too many. GNU tar needs whole blocks in all ranges but the last. */
  private static RangeList ranges(ContentList list, long minHoleBytes) throws IOException {
    RangeList data = new RangeList();
    list.visit(
        0,
        list.size(),
        (offset, length, _) -> {
          int last = data.count() - 1;
          if (last < MAX_RANGES) {
            boolean continues =
                last >= 0
                    && (offset - data.to(last) < minHoleBytes
                        || (data.to(last) - data.from(last)) % TarHeader.BLOCK != 0);
            data.add(continues ? data.to(last) : offset, offset + length);
          }
        });
    return data;
  }

  /** The blocks that precede the data. An empty last range makes readers extend the file. */
  byte[] encode() {
    StringBuilder text = new StringBuilder().append(data.count() + 1).append('\n');
    for (int i = 0; i < data.count(); i++) {
      text.append(data.from(i)).append('\n').append(data.to(i) - data.from(i)).append('\n');
    }
    text.append(fileBytes).append("\n0\n");
    byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
    return Arrays.copyOf(bytes, bytes.length + TarHeader.padding(bytes.length));
  }
}
