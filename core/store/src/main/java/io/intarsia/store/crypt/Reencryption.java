package io.intarsia.store.crypt;

import io.intarsia.store.FileTrait;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Coordination;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Re-encrypts files with the current data key. The plaintext is unchanged, so references stay
 * valid. A pack or segment gets a new file; processes that have the old one open keep reading it.
 * Safe to interrupt and rerun.
 */
final class Reencryption {
  /** These need another lock than the commit lock, or are deleted instead. */
  private static final Set<StoreFile> BLOBS =
      Set.of(StoreFile.PACK, StoreFile.SEGMENT, StoreFile.SEARCH);

  private final SealedBlobs blobs;
  private final int epoch;
  private final Coordination coordination;
  private long bytes;
  private final List<String> damaged = new ArrayList<>();

  Reencryption(SealedBlobs blobs, int epoch, Coordination coordination) {
    this.blobs = blobs;
    this.epoch = epoch;
    this.coordination = coordination;
  }

  /** Blocks gc and index merges, so that no pack or segment is deleted meanwhile. */
  ReencryptResult run(StoreProgress progress) throws IOException {
    try (var _ = coordination.lock(Coordination.Lock.GC)) {
      reencryptPacks(progress);
      dropOlder(StoreFile.SEARCH.folder());
      try (var _ = coordination.lock(Coordination.Lock.INDEX)) {
        reencryptFolder(StoreFile.SEGMENT.folder());
        try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
          for (String key : sealedValues()) {
            reencryptFile(key);
          }
        }
      }
    }
    return new ReencryptResult(epoch, bytes, List.copyOf(damaged));
  }

  /** Includes unknown files in the same folders, which a later release may have written. */
  private Set<String> sealedValues() throws IOException {
    Set<String> keys = new TreeSet<>();
    Set<String> listed = new TreeSet<>();
    for (StoreFile kind : StoreFile.values()) {
      if (!kind.is(FileTrait.UNSEALED) && !BLOBS.contains(kind)) {
        keys.addAll(kind.names());
        if (kind.names().isEmpty() && listed.add(kind.folder())) {
          keys.addAll(blobs.list(kind.folder()));
        }
      }
    }
    return keys;
  }

  private void reencryptPacks(StoreProgress progress) throws IOException {
    Map<String, Long> sizes = new LinkedHashMap<>();
    for (String key : blobs.list(StoreFile.PACK.folder())) {
      try {
        sizes.put(key, blobs.size(key));
      } catch (NoSuchFileException e) {
        // deleted by a failed check-in
      }
    }
    long all = sizes.values().stream().mapToLong(Long::longValue).sum();
    long done = 0;
    for (Map.Entry<String, Long> pack : sizes.entrySet()) {
      reencryptFile(pack.getKey());
      done += pack.getValue();
      progress.reached(done, all);
    }
  }

  private void reencryptFolder(String prefix) throws IOException {
    for (String key : blobs.list(prefix)) {
      reencryptFile(key);
    }
  }

  /** Deletes derived files if any uses an old key: they have several writers and can be rebuilt. */
  private void dropOlder(String prefix) throws IOException {
    List<String> keys = blobs.list(prefix);
    boolean hasOlder = false;
    for (String key : keys) {
      try {
        hasOlder |= blobs.epoch(key) < epoch;
      } catch (NoSuchFileException e) {
        // gone meanwhile
      } catch (DamagedException | EOFException e) {
        hasOlder = true;
      }
    }
    if (hasOlder) {
      for (String key : keys) {
        blobs.delete(key);
      }
    }
  }

  /** Leaves damaged files for verify and repair. */
  private void reencryptFile(String key) throws IOException {
    try {
      if (blobs.epoch(key) < epoch) {
        reencrypt(key);
      }
      if (SealedFiles.isRenamedOnRewrite(key)) {
        blobs.deleteOlder(key);
      }
    } catch (NoSuchFileException e) {
      return; // gone meanwhile
    } catch (DamagedException | EOFException e) {
      damaged.add(key);
    }
  }

  private void reencrypt(String key) throws IOException {
    if (SealedFiles.isRenamedOnRewrite(key)) {
      bytes += blobs.reencrypt(key);
      return;
    }
    Replacement replacement = Replacement.begin(blobs, key);
    byte[] value = Blobs.readAll(blobs, key, Integer.MAX_VALUE);
    replacement.with(value);
    bytes += value.length;
  }
}
