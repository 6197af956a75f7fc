package io.intarsia.mirror.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.StoreFile;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.range.RangeCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The packs, parity and index segments of a mirror, and their cached ranges. Thread-safe. */
final class DataFiles {
  private static final int MAX_FILES = 1024;

  /** Includes a whole unit of encryption. */
  private static final int SEGMENT_END_BYTES = 17 << 10;

  private final MirrorClient client;
  private final RangeCache cache;
  private final boolean usesEarlierDownloads;
  private final RecentlyUsed<String, RemoteFile> files = new RecentlyUsed<>(MAX_FILES);
  private final RecentlyUsed<ObjectRange, byte[]> heap =
      new RecentlyUsed<>(Budget.scaled(16 << 20), bytes -> bytes.length + 200L);

  /** The ranges that the cache had when it was first needed, by object. */
  private @Nullable Map<String, List<ObjectRange>> earlier;

  DataFiles(MirrorClient client, RangeCache cache, boolean usesEarlierDownloads) {
    this.client = client;
    this.cache = cache;
    this.usesEarlierDownloads = usesEarlierDownloads;
  }

  /** With {@code afresh}, this and later opens ignore what was cached before. */
  RemoteFile open(String file, boolean afresh) throws IOException {
    long size = client.require(file).size();
    // An update may replace a damaged file. Packs and segments are reopened after a bad read.
    boolean outlivesUpdates = StoreFile.PACK.matches(file) || StoreFile.SEGMENT.matches(file);
    String name =
        file.replace('/', '-')
            + "."
            + size
            + (outlivesUpdates ? "" : "." + client.listing().updateTime());
    synchronized (this) {
      RemoteFile open = afresh ? null : files.known(name);
      if (open == null) {
        String object = afresh || !usesEarlierDownloads ? name + "." + UUID.randomUUID() : name;
        open =
            new RemoteFile(
                file, size, object, client, this, object.equals(name) ? earlier(name) : List.of());
        files.put(name, open);
      }
      return open;
    }
  }

  /** Starts to download a small index, or else the header and footer of each segment. */
  void prefetchIndex() throws IOException {
    Map<String, MirrorSource.Listed> segments = client.list(IndexLayout.PREFIX);
    long bytes = segments.values().stream().mapToLong(MirrorSource.Listed::size).sum();
    for (String key : segments.keySet()) {
      RemoteFile segment = open(key, false);
      long length =
          Math.min(segment.size(), bytes <= IndexLayout.SMALL_BYTES ? bytes : SEGMENT_END_BYTES);
      segment.prefetch(0, length);
      segment.prefetch(segment.size() - length, length);
    }
  }

  private List<ObjectRange> earlier(String object) throws IOException {
    if (earlier == null) {
      Map<String, List<ObjectRange>> found = new HashMap<>();
      cache.list(name -> {
        try {
          ObjectRange range = ObjectRange.named(name);
          found.computeIfAbsent(range.object(), _ -> new ArrayList<>()).add(range);
        } catch (IllegalArgumentException e) {
          // not a file of the cache
        }
      });
      earlier = found;
    }
    return earlier.getOrDefault(object, List.of());
  }

  /** Downloads a range into the cache, in one attempt, unless it is there. */
  void download(String file, ObjectRange range) throws IOException {
    heap.put(
        range,
        cache.read(
            range.object(),
            range.position(),
            range.length(),
            (_, position, length) -> client.tryRead(file, position, length)));
  }

  /** Null if the range could not be downloaded, or has been evicted. */
  byte @Nullable [] cached(ObjectRange range) {
    byte[] bytes = heap.known(range);
    if (bytes == null) {
      bytes = cache.known(range.object(), range.position(), range.length());
      if (bytes != null) {
        heap.put(range, bytes);
      }
    }
    return bytes;
  }
}
