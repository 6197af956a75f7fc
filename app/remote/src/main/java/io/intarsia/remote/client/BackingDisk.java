package io.intarsia.remote.client;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.BlockReadAhead;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.remote.protocol.Extents;
import io.intarsia.remote.protocol.RemoteDamageException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A server's disk under a local overlay. Reads are cached, with their neighbors. */
final class BackingDisk extends AbstractSource {
  private static final long CACHE_BYTES = Budget.scaled(256 << 20);
  private static final long REGION_BYTES = 32 << 20;
  private static final int CACHED_REGIONS = 128;

  private final ByteSource remote;
  private final BlockReadAhead blocks;
  private final RecentlyUsed<Long, Extents> regions = new RecentlyUsed<>(CACHED_REGIONS);
  private final Consumer<IOException> failures;

  /** {@code failures} receives the errors of reads, which a guest sees only as EIO. */
  BackingDisk(ByteSource remote, Consumer<IOException> failures) {
    super(remote.description(), remote.size());
    this.remote = remote;
    this.failures = failures;
    this.blocks = BlockReadAhead.forGuest(remote.size(), CACHE_BYTES, this::fetch);
  }

  private CompletableFuture<byte[]> fetch(long offset, int length) {
    CompletableFuture<byte[]> bytes = new CompletableFuture<>();
    Thread.startVirtualThread(() -> {
      try {
        bytes.complete(remote.read(offset, length));
      } catch (IOException | RuntimeException | Error e) {
        bytes.completeExceptionally(e);
      }
    });
    return bytes;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    try {
      try {
        blocks.read(offset, target, targetOffset, length);
      } catch (RemoteDamageException e) {
        DebugLog.retry("the damage may be in a neighboring block", e);
        remote.read(offset, target, targetOffset, length);
      }
    } catch (IOException e) {
      failures.accept(e);
      throw e;
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    Extents known = extentsAround(offset);
    return known.covers(offset) ? known.nextData(offset) : remote.nextData(offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    Extents known = extentsAround(offset);
    return known.covers(offset) ? known.nextHole(offset) : remote.nextHole(offset);
  }

  /** Each discard of a guest asks for holes, in no particular order. */
  private Extents extentsAround(long offset) throws IOException {
    long start = offset - offset % REGION_BYTES;
    return regions.get(
        start, () -> Extents.of(remote, start, Math.min(size, start + REGION_BYTES)));
  }

  @Override
  public void close() throws IOException {
    remote.close();
  }
}
