package io.intarsia.library.repair;

import io.intarsia.store.ChunkReader;
import io.intarsia.store.Store;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.read.FrameCache;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The store's read cache, which may have the last intact copy of a damaged pack's chunks. */
final class ReadCacheSource implements RepairSource {
  private static final long MEMORY_BYTES = 8 << 20;

  private final FrameCache frames = new FrameCache(MEMORY_BYTES);
  private final ChunkReader reader;

  ReadCacheSource(Store store) {
    frames.useFiles();
    reader = store.reader(frames);
  }

  @Override
  public String name() {
    return CacheDirectory.NAME;
  }

  @Override
  public byte @Nullable [] chunk(Fingerprint fingerprint) throws IOException {
    try {
      byte[] bytes = reader.readChunk(fingerprint);
      return reader.fingerprints().ofChunk(bytes, 0, bytes.length).equals(fingerprint)
          ? bytes
          : null;
    } catch (StoreException e) {
      return null;
    }
  }

  @Override
  public void visitDisks(DisksVisitor visitor) {
    // It holds frames, which only the index can assign to disks.
  }

  @Override
  public void close() {
    frames.clear();
  }
}
