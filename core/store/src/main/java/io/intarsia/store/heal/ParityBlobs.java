package io.intarsia.store.heal;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The raw files of a store, with parity for each pack. Parity is computed while a pack is written
 * and saved in the background. A pack is usable without it, so a failure to save it is ignored.
 */
public final class ParityBlobs implements BlobStore {
  private static final String PACKS = "packs/";

  /** Parity files being written at once; each holds 5 MB of memory. */
  private static final int MAX_WRITING = 4;

  private final BlobStore raw;
  private final long maxPackBytes;
  private final Executor writers;
  private final Semaphore writing = new Semaphore(MAX_WRITING);
  private final Set<String> healed = new ConcurrentSkipListSet<>();

  /** Packs whose parity is postponed; null unless postponing. */
  private @Nullable Set<String> postponed;

  /** A pack is usually at most {@code maxPackBytes} bytes; 0 disables parity. */
  public ParityBlobs(BlobStore raw, long maxPackBytes, Executor writers) {
    this.raw = raw;
    this.maxPackBytes = maxPackBytes;
    this.writers = writers;
  }

  static boolean isPack(String key) {
    return key.startsWith(PACKS);
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    StoreFile.require(key);
    BlobWriter writer = raw.create(key);
    return maxPackBytes > 0 && isPack(key) && !isPostponed(key)
        ? new ParityWriter(
            writer, new ParityEncoder(maxPackBytes), done -> scheduleWrite(key, done))
        : writer;
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    StoreFile.require(key);
    return raw.createLosable(key);
  }

  /** Saves the parity of a committed pack. */
  private void scheduleWrite(String pack, ParityEncoder encoder) {
    writing.acquireUninterruptibly();
    try {
      writers.execute(() -> write(pack, encoder));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      write(pack, encoder);
    }
  }

  private void write(String pack, ParityEncoder encoder) {
    try {
      if (encoder.isTooLong()) {
        PackParity.writeParity(raw, pack);
      } else {
        encoder.write(raw, ParityFile.key(pack));
      }
      if (!raw.exists(pack)) {
        raw.delete(ParityFile.key(pack)); // it was deleted meanwhile
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot write a pack's parity", e);
      return; // verify reports the pack as unprotected, and repair adds its parity
    } finally {
      writing.release();
    }
  }

  /** Waits until all parity files are written. */
  public void await() {
    writing.acquireUninterruptibly(MAX_WRITING);
    writing.release(MAX_WRITING);
  }

  /** Postpones parity until {@link #catchUp}, because gc may need all free space for packs. */
  public synchronized void postpone() {
    postponed = new TreeSet<>();
  }

  private synchronized boolean isPostponed(String pack) {
    return postponed != null && postponed.add(pack);
  }

  private synchronized Set<String> endPostponing() {
    Set<String> packs = postponed == null ? Set.of() : postponed;
    postponed = null;
    return packs;
  }

  /** Deletes orphaned parity files and writes the postponed ones. Requires the gc lock. */
  public void catchUp() throws IOException {
    await();
    Set<String> packs = new HashSet<>(raw.list(PACKS));
    for (String key : raw.list("heal/")) {
      if (!packs.contains(ParityFile.pack(key))) {
        raw.delete(key);
      }
    }
    for (String pack : endPostponing()) {
      if (packs.contains(pack)) {
        writeParity(pack);
      }
    }
  }

  private void writeParity(String pack) {
    try {
      PackParity.writeParity(raw, pack);
    } catch (IOException e) {
      DebugLog.ignored("cannot write a pack's parity", e);
      return; // as above
    }
  }

  /** Packs in which reads found damage and repaired it in memory. */
  public List<String> healed() {
    return List.copyOf(healed);
  }

  @Override
  public @Nullable Blob openAnew(String key) throws IOException {
    return raw.openAnew(key);
  }

  @Override
  public @Nullable Blob openHealed(String key) throws IOException {
    if (!isPack(key) || !raw.exists(key)) {
      return null;
    }
    Blob pack = raw.open(key);
    try {
      return new ReconstructedBlob(
          pack, ParityFile.open(raw, ParityFile.key(key)), () -> healed.add(key));
    } catch (NoSuchFileException | StoreException e) {
      pack.close();
      return null;
    } catch (IOException | RuntimeException | Error e) {
      pack.close();
      throw e;
    }
  }

  @Override
  public void delete(String key) throws IOException {
    raw.delete(key);
    if (isPack(key)) {
      raw.delete(ParityFile.key(key));
    }
  }

  @Override
  public boolean createAll(SequencedMap<String, byte[]> created) throws IOException {
    return raw.createAll(created);
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    StoreFile.require(key);
    return raw.replace(key, before, bytes);
  }

  @Override
  public Blob open(String key) throws IOException {
    return raw.open(key);
  }

  @Override
  public boolean exists(String key) throws IOException {
    return raw.exists(key);
  }

  @Override
  public long size(String key) throws IOException {
    return raw.size(key);
  }

  @Override
  public long stamp(String key) throws IOException {
    return raw.stamp(key);
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    return raw.list(prefix);
  }

  @Override
  public List<String> listEnd(String prefix) throws IOException {
    return raw.listEnd(prefix);
  }

  @Override
  public void rememberLast(String key) {
    raw.rememberLast(key);
  }

  @Override
  public void sync(String prefix) throws IOException {
    raw.sync(prefix);
  }
}
