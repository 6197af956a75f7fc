package io.intarsia.bytes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;

/** Every third block is a hole of the file below, and replaced. */
class OverlaySourceTest extends ByteSourceContract {
  private static final int BLOCK = 4096;

  @TempDir Path directory = Path.of("");

  @Override
  ByteSource create(byte[] model) throws IOException {
    byte[] below = model.clone();
    for (int start = BLOCK; start < below.length; start += 3 * BLOCK) {
      Arrays.fill(below, start, Math.min(below.length, start + BLOCK), (byte) 0);
    }
    FileSource file = FileSource.open(SparseFiles.write(directory.resolve("below"), below));
    return new OverlaySource(file, BLOCK) {
      @Override
      public long nextReplaced(long block) {
        long next = block + Math.floorMod(1 - block, 3);
        return next * BLOCK < model.length ? next : Long.MAX_VALUE;
      }

      @Override
      protected void readReplaced(long block, int inBlock, byte[] target, int at, int count) {
        System.arraycopy(model, (int) block * BLOCK + inBlock, target, at, count);
      }
    };
  }
}
