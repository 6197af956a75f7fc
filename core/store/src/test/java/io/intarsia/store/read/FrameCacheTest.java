package io.intarsia.store.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.ForwardingBlobs;
import io.intarsia.store.blob.MemoryBlob;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FrameCacheTest {
  private static final byte[] DATA = {1, 2, 3, 4};
  private static final FrameId FRAME =
      new FrameId(new PackId(1, 0), 0, 4, 4, PackLayout.STORED, TwinCrc.of(DATA, 0, 4));

  private final DiskServers servers = new DiskServers();
  private final FrameCache cache = new FrameCache(1 << 20);
  private final FutureTask<byte[]> guestRead = new FutureTask<>(this::read);
  private final Thread guest = new Thread(guestRead);

  @Test
  void aGuestRepeatsALoadThatTimedOutForAnotherThread() throws Exception {
    servers.started(this);
    assertThatThrownBy(this::read).isInstanceOf(ClusterException.class);
    assertThat(guestRead.get()).isEqualTo(DATA);
  }

  private byte[] read() throws IOException {
    ByteBuffer into = ByteBuffer.allocate(DATA.length);
    try (FrameCodec codec = new FrameCodec(1);
        PackReader packs = new PackReader(new Outage(), codec, _ -> List.of())) {
      cache.read(FRAME, new FrameCache.Source(packs, null, servers), 0, into, null);
    }
    return into.array();
  }

  /** Fails the first load once the guest waits for it. */
  private final class Outage extends ForwardingBlobs {
    Outage() {
      super(new MemoryBlobs());
    }

    @Override
    public Blob open(String key) throws IOException {
      if (guest.equals(Thread.currentThread())) {
        return new MemoryBlob(key, DATA);
      }
      guest.start();
      while (guest.isAlive() && guest.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      throw new ClusterException("timed out");
    }
  }
}
