package io.intarsia.store.heal;

import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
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
public final class HealedBlobs implements BlobStore {
  private static final String PACKS = "packs/";

  /** Parity files being written at once; each holds 5 MB of memory. */
  private static final int MAX_WRITING = 4;

  private final BlobStore raw;
  private final long longestPack;
  private final Executor writers;
  private final Semaphore writing = new Semaphore(MAX_WRITING);
  private final Set<String> healed = new ConcurrentSkipListSet<>();

  /** Packs whose parity is postponed; null unless postponing. */
  private @Nullable Set<String> postponed;

  /** A pack is usually at most {@code longestPack} bytes; 0 disables parity. */
  public HealedBlobs(BlobStore raw, long longestPack, Executor writers) {
    this.raw = raw;
    this.longestPack = longestPack;
    this.writers = writers;
  }

  static boolean isPack(String key) {
    return key.startsWith(PACKS);
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    BlobWriter writer = raw.create(key);
    return longestPack > 0 && isPack(key) && !isPostponed(key)
        ? new ParityWriter(writer, new ParityEncoder(longestPack), done -> keep(key, done))
        : writer;
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return raw.createLosable(key);
  }

  /** Saves the parity of a committed pack. */
  private void keep(String pack, ParityEncoder measured) {
    writing.acquireUninterruptibly();
    try {
      writers.execute(() -> write(pack, measured));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      write(pack, measured);
    }
  }

  private void write(String pack, ParityEncoder measured) {
    try {
      if (measured.isTooLong()) {
        PackHealing.measure(raw, pack);
      } else {
        measured.write(raw, HealFile.key(pack));
      }
      if (!raw.exists(pack)) {
        raw.delete(HealFile.key(pack)); // it was deleted meanwhile
      }
    } catch (IOException e) {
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
      if (!packs.contains(HealFile.pack(key))) {
        raw.delete(key);
      }
    }
    for (String pack : endPostponing()) {
      if (packs.contains(pack)) {
        measure(pack);
      }
    }
  }

  private void measure(String pack) {
    try {
      PackHealing.measure(raw, pack);
    } catch (IOException e) {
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
      return new HealedBlob(pack, HealFile.open(raw, HealFile.key(key)), () -> healed.add(key));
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
      raw.delete(HealFile.key(key));
    }
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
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
  public void sync(String prefix) throws IOException {
    raw.sync(prefix);
  }
}
