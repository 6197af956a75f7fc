package io.intarsia.server.glance;

import io.intarsia.library.LocalServices;
import io.intarsia.library.service.ServiceFiles;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The Image API's records, one service file for each image. They are cached in memory for fast
 * listing; changes by another server of the same store become visible after a second. Thread-safe.
 */
final class SavedImages {
  static final String FOLDER = "glance/";
  private static final long CACHE_TTL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LocalServices library;
  private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();
  private @Nullable ServiceFiles files;
  private long lastScanNanos;

  private record CacheEntry(long stamp, GlanceImage image) {}

  /** Computes an image's new record, or null to delete it. */
  @FunctionalInterface
  interface Change {
    /**
     * May be called more than once.
     *
     * @param before null if there is no record
     */
    @Nullable GlanceImage apply(@Nullable GlanceImage before) throws IOException;
  }

  /**
   * @param library with administrator permissions
   */
  SavedImages(LocalServices library) {
    this.library = library;
  }

  private synchronized ServiceFiles files() throws IOException {
    if (files == null) {
      files = library.serviceFiles();
    }
    return files;
  }

  /** All records, in no particular order. */
  synchronized Collection<GlanceImage> all() throws IOException {
    if (lastScanNanos == 0 || System.nanoTime() - lastScanNanos > CACHE_TTL_NANOS) {
      List<String> names = files().list(FOLDER);
      Set<String> ids = new HashSet<>();
      for (String name : names) {
        String id = name.substring(FOLDER.length());
        ids.add(id);
        load(id);
      }
      cache.keySet().retainAll(ids);
      lastScanNanos = System.nanoTime();
    }
    return cache.values().stream().map(CacheEntry::image).toList();
  }

  /** The current record; null if the ID is unknown. */
  @Nullable GlanceImage get(String id) throws IOException {
    return ImageProperty.isId(id) ? load(id) : null;
  }

  private synchronized @Nullable GlanceImage load(String id) throws IOException {
    long stamp = files().stamp(FOLDER + id);
    CacheEntry before = cache.get(id);
    if (before != null && before.stamp == stamp) {
      return before.image;
    }
    String json = stamp == 0 ? null : files().read(FOLDER + id);
    if (json == null) {
      cache.remove(id);
      return null;
    }
    GlanceImage image = GlanceImage.ofJson(json);
    cache.put(id, new CacheEntry(stamp, image));
    return image;
  }

  /** Updates a record atomically. */
  @Nullable GlanceImage change(String id, Change change) throws IOException {
    @Nullable GlanceImage[] updated = new GlanceImage[1];
    files()
        .change(
            FOLDER + id,
            json -> {
              updated[0] = change.apply(json == null ? null : GlanceImage.ofJson(json));
              return updated[0] == null ? null : Objects.requireNonNull(updated[0]).toJson();
            });
    synchronized (this) {
      cache.remove(id);
      load(id);
    }
    return updated[0];
  }
}
