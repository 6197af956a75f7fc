package io.intarsia.store.range;

import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** One prefill of a cache. Its files get a future timestamp, so are evicted last. Thread-safe. */
public final class FilledRanges {
  /** Lets ranges expire, since gc may have replaced their packs. */
  private static final Duration RETENTION = Duration.ofDays(30);

  /** Other processes recount each time 1/n of the cache size has been fetched. */
  private static final int STEPS = 64;

  private final RangeCache cache;
  private final CacheSpace space;
  private final long stepBytes;

  /**
   * The timestamp of this prefill's files: in whole seconds, and later than the previous prefill's.
   */
  private final FileTime until;

  private long filledBytes;
  private long fetchedBytes;

  FilledRanges(RangeCache cache, CacheSpace space, Path directory, long maxBytes)
      throws IOException {
    this.cache = cache;
    this.space = space;
    this.stepBytes = Math.max(1, maxBytes / STEPS);
    Path last = directory.resolve("filled");
    long seconds = Instant.now().plus(RETENTION).getEpochSecond();
    if (Files.exists(last)) {
      seconds = Math.max(seconds, Files.getLastModifiedTime(last).to(TimeUnit.SECONDS) + 1);
    } else {
      Files.createFile(last);
    }
    this.until = FileTime.from(seconds, TimeUnit.SECONDS);
    Files.setLastModifiedTime(last, until);
  }

  /** Wraps a source so that reads prefill the cache. */
  public RangeCache.Source wrap(RangeCache.Source source) {
    return new RangeCache.Source() {
      @Override
      public byte[] read(String object, long position, int length) throws IOException {
        byte[] known = cache.known(object, position, length);
        byte[] read = known == null ? cache.read(object, position, length, source) : known;
        mark(cache.file(object, position, length), known == null ? length : 0);
        return read;
      }

      @Override
      public boolean renew(String object) {
        return cache.wrap(source).renew(object);
      }
    };
  }

  private synchronized void mark(Path file, int fetched) throws IOException {
    try {
      if (!Files.getLastModifiedTime(file).equals(until)) {
        Files.setLastModifiedTime(file, until);
        filledBytes += Files.size(file);
      }
    } catch (IOException e) {
      IOException cause = Objects.requireNonNullElse(cache.takeWriteFailure(), e);
      throw new ClusterException(
          "cannot write to the cache ("
              + cause.getMessage()
              + "): check that its disk has free space, and run the command as the node's user",
          cause);
    }
    if ((fetchedBytes + fetched) / stepBytes > fetchedBytes / stepBytes) {
      space.requestRecount();
    }
    fetchedBytes += fetched;
  }

  public synchronized long filledBytes() {
    return filledBytes;
  }

  /** Bytes of the ranges that the cache did not have. */
  public synchronized long fetchedBytes() {
    return fetchedBytes;
  }

  public void finish() throws IOException {
    space.release(until);
    space.requestRecount();
    space.fit();
  }
}
