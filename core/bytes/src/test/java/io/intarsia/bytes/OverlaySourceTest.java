package io.intarsia.bytes;

import io.intarsia.bytes.file.FileSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;

/** Every third block is a hole in the underlying file and is supplied by the overlay. */
class OverlaySourceTest extends ByteSourceContract {
  private static final int BLOCK = 4096;

  @TempDir Path directory = Path.of("");

  @Override
  protected ByteSource create(byte[] model) throws IOException {
    byte[] base = model.clone();
    for (int start = BLOCK; start < base.length; start += 3 * BLOCK) {
      Arrays.fill(base, start, Math.min(base.length, start + BLOCK), (byte) 0);
    }
    FileSource file = FileSource.open(SparseFiles.write(directory.resolve("below"), base));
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
