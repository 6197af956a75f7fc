package io.intarsia.library.cache;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.SpooledStream;
import io.intarsia.library.transfer.TransferBatch;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreFullException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Fills a {@code deploy} cache with chunks in order of rank until it is full. */
public final class FillDirectory {
  private final Contents contents;
  private final boolean hasKeys;
  private final Path directory;
  private final long sizeBytes;
  private final Progress progress;
  private final CacheFiles files;
  private final RankedFiles ranked;
  private final long startNanos = System.nanoTime();
  private long fetchedBytes;
  private boolean isFull;

  /** The chunks of the next call, which are of one version and rank. */
  private final List<PopularList.Entry> call = new ArrayList<>();

  /** Their uncompressed size. */
  private long callBytes;

  public FillDirectory(
      Contents contents, StoreKeys keys, Path directory, long sizeBytes, Progress progress) {
    this.contents = contents;
    this.hasKeys = keys.isEncrypted();
    this.directory = directory;
    this.sizeBytes = sizeBytes;
    this.progress = progress;
    this.files = new CacheFiles(directory, keys);
    this.ranked = new RankedFiles(files, sizeBytes);
  }

  /** The error for a store that has no built-in cache. */
  public static LibraryException needsDirectory() {
    return new LibraryException("specify a cache directory; only a cluster has a default one");
  }

  public CacheResult run() throws IOException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new LibraryException(
          "'" + directory + "' is a file; specify a directory for the cache");
    }
    try (Closeable _ = lock();
        SpooledStream list = SpooledStream.of(out -> contents.popular(sizeBytes, out, progress))) {
      boolean isEncrypted = PopularList.read(list, ranked::list);
      ranked.scan();
      progress.begin("filling " + directory, sizeBytes - ranked.bytes());
      for (int rank = 0; rank < PopularList.RANKS && !isFull; rank++) {
        fill(list, rank);
      }
      progress.end();
      return new CacheResult(
          sizeBytes,
          ranked.bytes(),
          fetchedBytes,
          (System.nanoTime() - startNanos) / 1e9,
          near(),
          isEncrypted && !hasKeys && ranked.bytes() > 0
              ? List.of(
                  "the store is encrypted, but the cache in '"
                      + directory
                      + "' is unencrypted, because only the server has the key")
              : List.of());
    }
  }

  private Closeable lock() throws IOException {
    try {
      return files.lock();
    } catch (IOException e) {
      throw UnwritableException.ofWriting(directory.toString(), e);
    }
  }

  private void fill(SpooledStream list, int rank) throws IOException {
    PopularList.read(
        list,
        entry -> {
          if (entry.rank() == rank && !isFull && !ranked.has(entry.chunk())) {
            want(entry);
          }
        });
    fetch();
  }

  /** Requests only chunks that are certain to fit, so that no transfer is wasted. */
  private void want(PopularList.Entry entry) throws IOException {
    long bytes = CacheFiles.encryptedSize(entry.length() + 128L);
    if (!call.isEmpty()
        && (!call.getFirst().version().equals(entry.version())
            || call.size() == Contents.MAX_NAMES
            || callBytes + bytes
                > Math.min(TransferBatches.CALL_BYTES, ranked.availableBytes(entry.rank())))) {
      fetch();
    }
    isFull = callBytes + bytes > ranked.availableBytes(entry.rank());
    if (!isFull) {
      call.add(entry);
      callBytes += bytes;
    }
  }

  private void fetch() throws IOException {
    if (call.isEmpty()) {
      return;
    }
    PopularList.Entry first = call.getFirst();
    TransferBatches.fetch(
        contents,
        first.version(),
        call.stream().map(PopularList.Entry::chunk).toList(),
        batch -> keep(batch, first.rank()));
    call.clear();
    callBytes = 0;
  }

  private void keep(TransferBatch batch, int rank) throws IOException {
    try {
      int bytes = ranked.add(batch, rank);
      fetchedBytes += bytes;
      progress.advance(bytes);
    } catch (StoreFullException e) {
      throw new LibraryException(
          "no space left for '" + directory + "'; free some space or reduce the cache size", e);
    }
  }

  private List<NearShare> near() throws IOException {
    try (SpooledStream names = SpooledStream.of(this::writeNames);
        InputStream in = names.read()) {
      return contents.near(in, progress);
    }
  }

  private void writeNames(OutputStream out) throws IOException {
    for (String key : files.list()) {
      for (Group.Item item : files.chunks(key)) {
        out.write(item.name().toBytes(), 0, Long.BYTES);
      }
    }
  }
}
