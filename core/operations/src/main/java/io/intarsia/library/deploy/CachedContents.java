package io.intarsia.library.deploy;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.cache.CacheFiles;
import io.intarsia.library.cache.TransferBatches;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.TransferBatch;
import io.intarsia.store.frame.FrameCodec;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cached contents. Data that is damaged in the cache is read from the store instead. */
final class CachedContents {
  private final Origin origin;
  private final CacheFiles files;
  private final List<String> keys;
  private long takenBytes;

  private CachedContents(Origin origin, CacheFiles files, List<String> keys) {
    this.origin = origin;
    this.files = files;
    this.keys = keys;
  }

  /** Opens a cache's contents; null if it has none that this user may read. */
  static @Nullable CachedContents of(Path cache, Origin origin, Progress progress)
      throws IOException {
    CacheFiles files = new CacheFiles(cache, origin.keys());
    try {
      List<String> keys = files.list();
      return keys.isEmpty() ? null : new CachedContents(origin, files, keys);
    } catch (AccessDeniedException e) {
      progress.note(
          "cannot read the cache '" + cache + "': permission denied; continuing without it");
      return null;
    }
  }

  /** Writes the wanted chunks that are cached. */
  void write(WantedChunks wanted) throws IOException {
    try (FrameCodec codec = new FrameCodec(1)) {
      for (String key : keys) {
        if (wanted.pieces() > 0
            && files.chunks(key).stream().anyMatch(item -> wanted.has(item.name()))
            && !write(files.read(key), wanted, codec)) {
          forget(key);
        }
      }
    }
  }

  /** False if the batch is damaged. */
  private boolean write(@Nullable TransferBatch batch, WantedChunks wanted, FrameCodec codec)
      throws IOException {
    return batch != null
        && TransferBatches.openVerified(
            batch,
            codec,
            origin.fingerprints(),
            wanted::has,
            (chunk, bytes, offset, length) ->
                takenBytes += wanted.write(chunk, bytes, offset, length));
  }

  /** Deletes a damaged file, so that the next fill fetches it again. */
  private void forget(String key) {
    DebugLog.event("the cache file {} is damaged", DebugLog.name(key));
    try {
      files.delete(key);
    } catch (IOException e) {
      DebugLog.ignored("cannot delete a damaged cache file", e);
    }
  }

  /** Bytes of the disk that came from the cache. */
  long takenBytes() {
    return takenBytes;
  }
}
