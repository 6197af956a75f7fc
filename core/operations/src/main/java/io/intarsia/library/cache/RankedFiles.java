package io.intarsia.library.cache;

import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.TransferBatch;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The files of a cache, ranked by the popularity of their chunks and limited in total size. Not
 * thread-safe.
 */
final class RankedFiles {
  /** Marks a listed chunk that a file has. */
  private static final int HELD = 1 << 8;

  private final CacheFiles files;
  private final long sizeBytes;

  /** The rank of each listed chunk. */
  private final LongIntMap chunks = new LongIntMap();

  private final PriorityQueue<File> worstFirst =
      new PriorityQueue<>(Comparator.comparingInt(File::rank).reversed());
  private final long[] bytesOfRank = new long[PopularList.RANKS + 1];

  /** A file, with the mean rank of its chunks. */
  private record File(String key, int rank, long bytes) {}

  RankedFiles(CacheFiles files, long sizeBytes) {
    this.files = files;
    this.sizeBytes = sizeBytes;
  }

  private static long key(Fingerprint chunk) {
    return chunk.word(0) >>> 1;
  }

  void list(PopularList.Entry entry) throws LibraryException {
    if (entry.rank() >= PopularList.RANKS
        || entry.length() < 1
        || chunks.size() >= LocalContents.MAX_NEAR) {
      throw Group.malformed();
    }
    chunks.put(key(entry.chunk()), entry.rank());
  }

  /**
   * Scans the existing files, deleting those without a listed chunk and those over the size limit.
   */
  void scan() throws IOException {
    for (String key : files.list()) {
      List<Group.Item> items = files.chunks(key);
      double ranks = 0;
      long bytes = 0;
      boolean isListed = false;
      for (Group.Item item : items) {
        int known = chunks.get(key(item.name()));
        isListed |= known != LongIntMap.ABSENT;
        int rank = known == LongIntMap.ABSENT ? PopularList.RANKS : known & ~HELD;
        ranks += (double) rank * item.length();
        bytes += item.length();
      }
      if (isListed) {
        register(key, (int) Math.round(ranks / bytes), items);
      } else {
        files.delete(key);
      }
    }
    evictUntilFits(0);
  }

  private void register(String key, int rank, List<Group.Item> items) throws IOException {
    File file = new File(key, rank, files.size(key));
    worstFirst.add(file);
    bytesOfRank[rank] += file.bytes;
    mark(items, HELD);
  }

  private void mark(List<Group.Item> items, int held) {
    for (Group.Item item : items) {
      int known = chunks.get(key(item.name()));
      if (known != LongIntMap.ABSENT) {
        chunks.put(key(item.name()), (known & ~HELD) | held);
      }
    }
  }

  private void evictUntilFits(long more) throws IOException {
    while (bytes() > sizeBytes - more) {
      File worst = worstFirst.remove();
      mark(files.chunks(worst.key), 0);
      files.delete(worst.key);
      bytesOfRank[worst.rank] -= worst.bytes;
    }
  }

  boolean has(Fingerprint chunk) {
    return (chunks.get(key(chunk)) & HELD) != 0;
  }

  long bytes() {
    return Arrays.stream(bytesOfRank).sum();
  }

  /** The space available to a rank, including the space of lower ranks that can be evicted. */
  long availableBytes(int rank) {
    return sizeBytes - Arrays.stream(bytesOfRank, 0, rank + 1).sum();
  }

  /** Stores a batch that fits into {@link #availableBytes}, and returns its size. */
  int add(TransferBatch batch, int rank) throws IOException {
    byte[] encoded = CacheFiles.encode(batch);
    long bytes = CacheFiles.encryptedSize(encoded.length);
    if (bytes > availableBytes(rank)) {
      throw Group.malformed(); // received more than was requested
    }
    evictUntilFits(bytes);
    register(files.add(encoded), rank, batch.group().items());
    return encoded.length;
  }
}
