package io.intarsia.library.workspace;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Empties this host's caches of a mirror or cluster once after each re-encryption, since older keys
 * could open them. Specified in docs/internals/formats/cache.md.
 */
final class OldCaches {
  private OldCaches() {}

  /** Best effort; the next call tries again. */
  static void drop(StoreBackend location, StoreKeys keys) {
    if (keys instanceof KeyRing ring
        && ring.epoch() > 1
        && (location.isMirror() || location.host() != null)) {
      try {
        drop(location, ring.epoch());
      } catch (IOException e) {
        DebugLog.ignored("cannot drop the caches of older keys", e);
      }
    }
  }

  private static void drop(StoreBackend location, int newest) throws IOException {
    Path directory = location.directory();
    if (Files.exists(marker(directory, newest))) {
      return;
    }
    // The records are re-encrypted after the packs and the index.
    int reencrypted = EncryptedFiles.epoch(location.blobs(), RecordFile.key(1));
    Path marker = marker(directory, reencrypted);
    if (reencrypted > 1 && !Files.exists(marker)) {
      new CacheDirectory(directory).discard(_ -> true);
      RangeCache.clear(directory.resolve("cache"));
      if (location.isMirror()) {
        FileTrees.delete(directory.resolve(StoreFile.SEARCH.folder()));
      }
      Files.createDirectories(directory.resolve("cache"));
      Files.write(marker, new byte[0]);
    }
  }

  private static Path marker(Path directory, int epoch) {
    return directory.resolve("cache/reencrypted-" + epoch);
  }
}
