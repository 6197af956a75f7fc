package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.table.LongIntMap;
import java.util.HashMap;
import java.util.Map;

/** Finds the content that a file probably shares most of its extents with, from samples of them. */
final class ExtentIndex {
  private static final int MAX_SAMPLES = 64;
  private static final int MIN_SAMPLE_DISTANCE_BYTES = 64 << 10;

  private final LongIntMap latest = new LongIntMap();

  void add(FileLayout layout, long dataBytes, int content) {
    long distance = Math.max(MIN_SAMPLE_DISTANCE_BYTES, dataBytes / MAX_SAMPLES);
    long untilSample = 0;
    for (int i = 0; i < layout.count(); i++) {
      untilSample -= layout.length(i);
      if (untilSample <= 0 && layout.key(i) >= 0) {
        latest.put(layout.key(i), content);
        untilSample = distance;
      }
    }
  }

  /** A content, or {@link ContentOfInode#NONE}. */
  int find(FileLayout layout) {
    Map<Integer, Long> matches = new HashMap<>();
    int best = ContentOfInode.NONE;
    long bestBytes = 0;
    for (int i = 0; i < layout.count(); i++) {
      int content = layout.key(i) < 0 ? LongIntMap.ABSENT : latest.get(layout.key(i));
      long bytes =
          content == LongIntMap.ABSENT ? 0 : matches.merge(content, layout.length(i), Long::sum);
      if (bytes > bestBytes) {
        best = content;
        bestBytes = bytes;
      }
    }
    return best;
  }
}
