package io.intarsia.cluster;

import io.intarsia.bytes.debug.DebugLog;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Caches parts of a frequently read object in an unlinked file, off the heap. Thread-safe. */
final class PartCache implements AutoCloseable {
  private static final int PART_BYTES = 1 << 20;

  /** A process's first mapping takes 50 ms; reading this many bytes takes 1 ms. */
  private static final int MAX_HEAP_BYTES = 2 << 20;

  private final Path directory;
  private final long size;
  private final Source source;
  private volatile @Nullable CacheFile cacheFile;

  @FunctionalInterface
  interface Source {
    byte[] read(long position, int length) throws IOException;
  }

  private record CacheFile(FileChannel file, Set<Long> parts) {}

  PartCache(Path directory, long size, Source source) {
    this.directory = directory;
    this.size = size;
    this.source = source;
  }

  /** Reads a range, which must lie within the object. */
  void read(long position, byte[] into, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      long at = position + done;
      int count = (int) Math.min(length - done, PART_BYTES - at % PART_BYTES);
      readOne(at, into, offset + done, count);
      done += count;
    }
  }

  /** Reads bytes of one part. */
  private void readOne(long position, byte[] into, int offset, int length) throws IOException {
    long part = position / PART_BYTES;
    CacheFile current = file();
    if (current == null || !current.parts.contains(part)) {
      System.arraycopy(fetch(current, part), (int) (position % PART_BYTES), into, offset, length);
      return;
    }
    ByteBuffer bytes = ByteBuffer.wrap(into, offset, length);
    try {
      while (bytes.hasRemaining()) {
        if (current.file.read(bytes, position + bytes.position() - offset) < 0) {
          throw new EOFException("a file in this host's cache is truncated");
        }
      }
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (ClosedChannelException e) {
      readOne(position, into, offset, length); // an interrupted reader closed the file for all
    }
  }

  private byte[] fetch(@Nullable CacheFile current, long part) throws IOException {
    long position = part * PART_BYTES;
    byte[] read = source.read(position, (int) Math.min(PART_BYTES, size - position));
    if (current != null) {
      store(current, part, ByteBuffer.wrap(read));
    }
    return read;
  }

  /** Reads every part from the source, so that the source caches it. */
  void fetchAll() throws IOException {
    for (long part = 0; part * PART_BYTES < size; part++) {
      fetch(null, part);
    }
  }

  /** Best effort: a part that cannot be cached, as on a full disk, is fetched again. */
  private static void store(CacheFile current, long part, ByteBuffer bytes) {
    try {
      while (bytes.hasRemaining()) {
        current.file.write(bytes, part * PART_BYTES + bytes.position());
      }
      current.parts.add(part);
    } catch (IOException e) {
      DebugLog.ignored("cannot cache a part of an object", e);
    }
  }

  /** Returns null if the file cannot be created. */
  private @Nullable CacheFile file() {
    CacheFile current = cacheFile;
    return current != null && current.file.isOpen() ? current : createFile();
  }

  private synchronized @Nullable CacheFile createFile() {
    CacheFile current = cacheFile;
    if (current == null || !current.file.isOpen()) {
      try {
        Path file = Files.createTempFile(directory, "parts", null);
        current =
            new CacheFile(
                FileChannel.open(
                    file,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE), // Linux deletes the name at once
                ConcurrentHashMap.newKeySet());
        cacheFile = current;
      } catch (IOException e) {
        DebugLog.ignored("cannot create a cache file", e);
        return null;
      }
    }
    return current;
  }

  /**
   * Returns a range that stays valid after this cache is closed. Large ranges are memory-mapped.
   */
  ByteBuffer map(long position, int length) throws IOException {
    if (length > MAX_HEAP_BYTES) {
      CacheFile current = file();
      long end = position + length;
      for (long part = position / PART_BYTES; current != null && part * PART_BYTES < end; part++) {
        if (!current.parts.contains(part)) {
          fetch(current, part);
        }
        current = current.parts.contains(part) ? current : null;
      }
      if (current != null) {
        return current.file.map(FileChannel.MapMode.READ_ONLY, position, length);
      }
    }
    byte[] bytes = new byte[length];
    read(position, bytes, 0, length);
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }

  @Override
  public void close() throws IOException {
    CacheFile current = cacheFile;
    if (current != null) {
      current.file.close();
    }
  }
}
