package io.intarsia.formats.filesystem;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A valid file system that a fuzzer modifies. Most of a small file system is free space or filler,
 * where a change has no effect, so only rows that hold more than one byte value are changed.
 */
public final class FuzzedVolume {
  private static final int MAX_CHANGES = 64;
  private static final int MAX_CHANGE_BYTES = 8;
  private static final int ROW = 64;

  private final byte[] image;
  private final int[] rows;

  public FuzzedVolume(byte[] image) {
    this.image = image;
    this.rows =
        IntStream.range(0, (image.length - MAX_CHANGE_BYTES) / ROW)
            .map(row -> row * ROW)
            .filter(at -> !Arrays.equals(image, at, at + ROW - 1, image, at + 1, at + ROW))
            .toArray();
  }

  /** Returns a copy with the changes that the input describes. */
  public byte[] changed(FuzzedDataProvider data) {
    byte[] changed = image.clone();
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      int at = data.pickValue(rows) + data.consumeInt(0, ROW - 1);
      byte[] change = data.consumeBytes(data.consumeInt(1, MAX_CHANGE_BYTES));
      System.arraycopy(change, 0, changed, at, change.length);
    }
    return changed;
  }
}
