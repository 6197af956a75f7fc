package io.intarsia.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RemoteBlocksTest {
  private static final int STORED = 30_000;

  private final byte[] pack = new byte[40 * STORED];
  private final List<Long> requests = new ArrayList<>();
  private final RemoteBlocks blocks = new RemoteBlocks();
  private long damagedAt = -1;

  private final Blob blob =
      new Blob() {
        @Override
        public long size() {
          return pack.length;
        }

        @Override
        public boolean isRemote() {
          return true;
        }

        @Override
        public void read(long position, byte[] into, int offset, int length) throws IOException {
          requests.add(position);
          if (position <= damagedAt && damagedAt < position + length) {
            throw new DamagedException("pack", "authentication failed");
          }
          System.arraycopy(pack, (int) position, into, offset, length);
        }

        @Override
        public void close() {}
      };

  RemoteBlocksTest() {
    new Random(1).nextBytes(pack);
  }

  private void read(int offset) throws IOException {
    byte[] into = new byte[STORED];
    FrameId frame = new FrameId(new PackId(1, 1), offset, STORED, 64 << 10, PackLayout.ZSTD, 0);
    blocks.read(blob, frame, into, STORED);
    assertThat(into).isEqualTo(Arrays.copyOfRange(pack, offset, offset + STORED));
  }

  @Test
  void neighborsShareARequestInAnyOrder() throws IOException {
    for (int i = 0; i < 40; i++) {
      read(i * 7 % 40 * STORED);
    }
    assertThat(requests).containsExactlyInAnyOrder(0L, 512L << 10, 1024L << 10);
  }

  @Test
  void aDamagedNeighborDoesNotAffectAFrame() throws IOException {
    damagedAt = 2 * STORED;
    read(STORED);
  }
}
