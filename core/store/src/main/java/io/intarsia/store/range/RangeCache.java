package io.intarsia.store.range;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.cache.CacheProblem;
import io.intarsia.store.cache.CacheWarnings;
import io.intarsia.store.cache.SpaceWatch;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.frame.TwinCrc;
import java.io.Closeable;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The download cache: an LRU cache of ranges of immutable objects. Objects are divided into slices,
 * and one file holds whatever is cached of a slice. Thread-safe, and may be shared by several
 * processes. If two of them add to a slice at once, one addition is lost.
 */
public final class RangeCache {
  public static final int SLICE_BYTES = 1 << 20;

  /** The files of 0.6.0 and earlier lack this prefix. */
  private static final String SLICE = "slice-";

  private static final long TOUCH_INTERVAL_MILLIS = 1000;

  private final Path directory;
  private final long maxBytes;
  private final CacheSpace space;
  private final SuspectObjects suspects = new SuspectObjects();
  private final AtomicInteger uploaders = new AtomicInteger();
  private final Object[] sliceLocks = Stream.generate(Object::new).limit(64).toArray();
  private final AtomicReference<@Nullable IOException> writeFailure = new AtomicReference<>();

  public RangeCache(Path directory, long maxBytes) {
    this.directory = directory;
    this.maxBytes = maxBytes;
    this.space = new CacheSpace(directory, maxBytes);
    CacheTag.add(directory);
  }

  /** Empties the caches in and below a directory, even while processes use them. */
  public static void clear(Path directory) throws IOException {
    File[] entries = directory.toFile().listFiles();
    boolean hasRanges = String.valueOf(directory.getFileName()).matches("[0-9a-f]{2}");
    for (File entry : entries == null ? new File[0] : entries) {
      if (Files.isDirectory(entry.toPath(), LinkOption.NOFOLLOW_LINKS)) {
        clear(entry.toPath());
      } else if (hasRanges && !entry.getName().startsWith(CacheSpace.UNFINISHED)) {
        Files.deleteIfExists(entry.toPath());
      }
    }
  }

  /** For a {@link SpaceWatch}, which limits the cache to a share of what other files leave. */
  public SpaceWatch.Cache yieldingTo(LongSupplier freeBytes, double share) {
    return new FreeSpaceLimit(space, maxBytes, freeBytes, share);
  }

  /** The current limit in bytes, which is below the configured one while the disk is short. */
  public long limit() {
    return space.limit();
  }

  /** A range of an object, if all of it is cached. */
  public byte @Nullable [] known(ObjectRange range) {
    byte[] bytes = new byte[range.length()];
    return read(range, bytes, 0) ? bytes : null;
  }

  /** Returns false unless all of the range is cached. */
  boolean read(ObjectRange range, byte[] into, int offset) {
    for (ObjectRange part : range.bySlice()) {
      int at = offset + (int) (part.position() - range.position());
      if (!withFile(part, false, file -> file.read(part.position(), into, at, part.length()))) {
        return false;
      }
      touch(part, System.currentTimeMillis());
    }
    return true;
  }

  /** The parts of these ranges that are not cached. */
  RangeList missing(String object, RangeList ranges) {
    RangeList missing = ranges;
    for (long at = ranges.next(0, Long.MAX_VALUE); at < Long.MAX_VALUE; ) {
      ObjectRange slice = new ObjectRange(object, at, 1).slice();
      missing = missing.without(withFile(slice, new RangeList(), SliceFile::ranges));
      at = ranges.next(slice.end(), Long.MAX_VALUE);
    }
    return missing;
  }

  /**
   * Makes a range count as used at a future time, so that other data is evicted first.
   *
   * @return whether all of it is cached and marked
   */
  public boolean keep(String object, long position, int length, FileTime until) {
    boolean isKept = missing(object, RangeList.of(position, position + length)).count() == 0;
    for (ObjectRange part : new ObjectRange(object, position, length).bySlice()) {
      isKept &= touch(part, until.toMillis());
    }
    return isKept;
  }

  /** Never lowers the time. Best effort: on a read-only disk, the file is just evicted earlier. */
  private boolean touch(ObjectRange part, long millis) {
    File file = file(part).toFile();
    return file.lastModified() > millis - TOUCH_INTERVAL_MILLIS || file.setLastModified(millis);
  }

  /** Returns {@code absent} if the slice's file is missing, distrusted or damaged. */
  private <T> T withFile(ObjectRange part, T absent, IoFunction<SliceFile, T> reading) {
    if (isDistrusted(part)) {
      return absent;
    }
    try (SliceFile file = new SliceFile(file(part), part.slice().position())) {
      return reading.apply(file);
    } catch (FileNotFoundException e) {
      return absent;
    } catch (IOException e) {
      CacheWarnings.report(CacheProblem.damaged(file(part)));
      remove(part);
      return absent;
    }
  }

  /** Deletes the slices that a range touches. */
  void remove(ObjectRange range) {
    range.bySlice().forEach(part -> file(part).toFile().delete());
  }

  /**
   * Refetches each slice of an object once, after a reader found wrong bytes in it. Does nothing if
   * that already began within {@code interval}, because the object itself is then damaged.
   */
  public void distrust(String object, Duration interval) {
    suspects.add(object, interval);
  }

  /**
   * Whether the slice in which a range begins must come from the bucket, not from another cache.
   */
  public boolean isDistrusted(ObjectRange range) {
    return suspects.covers(range.slice());
  }

  /** Makes {@link #addUpload} take effect until the result is closed. */
  public Closeable acceptUploads() {
    uploaders.incrementAndGet();
    return uploaders::decrementAndGet;
  }

  /** Offers an object that this process has just uploaded. */
  void addUpload(String object, IoSupplier<InputStream> bytes) throws IOException {
    if (uploaders.get() == 0) {
      return;
    }
    try (InputStream in = bytes.get()) {
      byte[] slice = in.readNBytes(SLICE_BYTES);
      for (long at = 0; slice.length > 0; at += SLICE_BYTES) {
        add(object, at, slice);
        slice = in.readNBytes(SLICE_BYTES);
      }
    }
  }

  /** Best effort: returns false if the bytes could not be cached, as on a full disk. */
  public boolean add(String object, long position, byte[] bytes) {
    for (ObjectRange part : new ObjectRange(object, position, bytes.length).bySlice()) {
      synchronized (sliceLocks[Math.floorMod(part.slice().hashCode(), sliceLocks.length)]) {
        if (limit() == 0 || !write(part, merged(part, bytes, (int) (part.position() - position)))) {
          return false;
        }
        suspects.renewed(part.slice());
      }
    }
    return true;
  }

  /** The contents of a slice's file with one more part. */
  private byte[] merged(ObjectRange part, byte[] bytes, int offset) {
    long start = part.slice().position();
    int inSlice = (int) (part.position() - start);
    RangeList added = RangeList.of(part.position(), part.end());
    return withFile(
        part,
        SliceFile.encode(start, added, bytes, offset - inSlice),
        old -> {
          byte[] slice = new byte[SLICE_BYTES];
          old.read(start, slice, 0, SLICE_BYTES);
          System.arraycopy(bytes, offset, slice, inSlice, part.length());
          RangeList whole = RangeList.of(start, start + SLICE_BYTES);
          RangeList gaps = whole.without(old.ranges()).without(added);
          return SliceFile.encode(start, whole.without(gaps), slice, 0);
        });
  }

  private boolean write(ObjectRange part, byte[] contents) {
    String name = SLICE + part.slice().name();
    Path file = file(name);
    try {
      long keptUntil = file.toFile().lastModified();
      space.reserve(name, contents.length);
      Path folder = Files.createDirectories(directory.resolve(CacheSpace.folder(name)));
      CacheTag.add(directory);
      Path temporary = Files.createTempFile(folder, CacheSpace.UNFINISHED, null);
      AtomicFile.replace(file, temporary, _ -> Files.write(temporary, contents));
      touch(part, keptUntil);
      return true;
    } catch (ClosedByInterruptException e) {
      return false; // the reader was interrupted
    } catch (IOException e) {
      DebugLog.ignored("cannot cache a range", e);
      writeFailure.set(e);
      if (DirectoryBlobs.translate(name, e) instanceof StoreFullException) {
        space.evictForFullDisk(name); // others may need the space, and the next range will then fit
      }
      return false;
    }
  }

  /** The last failure to cache a range since the previous call, if any. */
  public @Nullable IOException takeWriteFailure() {
    return writeFailure.getAndSet(null);
  }

  /** Starts a prefill from a source; only one may run at a time. */
  public FilledRanges fill(DownloadSource source) throws IOException {
    return new FilledRanges(this, space, directory, source);
  }

  private Path file(ObjectRange part) {
    return file(SLICE + part.slice().name());
  }

  private Path file(String name) {
    return directory.resolve(CacheSpace.folder(name)).resolve(name);
  }

  /** Lists the slices that have any data, with dashes for slashes; returns the cache's size. */
  public long list(Consumer<ObjectRange> slices) throws IOException {
    return space.list(name -> {
      if (name.startsWith(SLICE)) {
        slices.accept(ObjectRange.named(name.substring(SLICE.length())));
      }
    });
  }

  /** Moves the data of earlier releases, which had a file for each range, into slices. */
  public void convertOldFiles() throws IOException {
    space.list(name -> {
      if (!name.startsWith(SLICE) && !Thread.currentThread().isInterrupted()) {
        try {
          convert(file(name), ObjectRange.named(name));
        } catch (IOException | IllegalArgumentException e) {
          DebugLog.ignored("cannot convert a cached range", e);
        }
      }
    });
  }

  private void convert(Path file, ObjectRange range) throws IOException {
    FileTime used = Files.getLastModifiedTime(file);
    byte[] bytes = Files.readAllBytes(file);
    Files.delete(file);
    int length = range.length();
    if (bytes.length == length + Long.BYTES
        && LittleEndian.i64(bytes, length) == TwinCrc.of(bytes, 0, length)) {
      add(range.object(), range.position(), Arrays.copyOf(bytes, length));
      keep(range.object(), range.position(), length, used);
    }
  }
}
