package io.intarsia.cluster;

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
final class ReadParts implements AutoCloseable {
  private static final int PART = 1 << 20;

  /** A process's first mapping takes 50 ms; reading this many bytes takes 1 ms. */
  private static final int MAX_HEAP_BYTES = 2 << 20;

  private final Path directory;
  private final long size;
  private final Source source;
  private volatile @Nullable Kept kept;

  @FunctionalInterface
  interface Source {
    byte[] read(long position, int length) throws IOException;
  }

  private record Kept(FileChannel file, Set<Long> parts) {}

  ReadParts(Path directory, long size, Source source) {
    this.directory = directory;
    this.size = size;
    this.source = source;
  }

  /** Reads bytes that are all in the object. */
  void read(long position, byte[] into, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      long at = position + done;
      int count = (int) Math.min(length - done, PART - at % PART);
      readOne(at, into, offset + done, count);
      done += count;
    }
  }

  /** Reads bytes of one part. */
  private void readOne(long position, byte[] into, int offset, int length) throws IOException {
    long part = position / PART;
    Kept now = file();
    if (now == null || !now.parts.contains(part)) {
      System.arraycopy(fetch(now, part), (int) (position % PART), into, offset, length);
      return;
    }
    ByteBuffer bytes = ByteBuffer.wrap(into, offset, length);
    try {
      while (bytes.hasRemaining()) {
        if (now.file.read(bytes, position + bytes.position() - offset) < 0) {
          throw new EOFException("a file in this host's cache is truncated");
        }
      }
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (ClosedChannelException e) {
      readOne(position, into, offset, length); // an interrupted reader closed the file for all
    }
  }

  private byte[] fetch(@Nullable Kept now, long part) throws IOException {
    long position = part * PART;
    byte[] read = source.read(position, (int) Math.min(PART, size - position));
    if (now != null) {
      keep(now, part, ByteBuffer.wrap(read));
    }
    return read;
  }

  /** Reads every part from the source, so that the source caches it. */
  void fetchAll() throws IOException {
    for (long part = 0; part * PART < size; part++) {
      fetch(null, part);
    }
  }

  /** Best effort: a part that cannot be cached, as on a full disk, is fetched again. */
  private static void keep(Kept now, long part, ByteBuffer bytes) {
    try {
      while (bytes.hasRemaining()) {
        now.file.write(bytes, part * PART + bytes.position());
      }
      now.parts.add(part);
    } catch (IOException e) {
      return;
    }
  }

  /** Returns null if the file cannot be created. */
  private @Nullable Kept file() {
    Kept now = kept;
    return now != null && now.file.isOpen() ? now : begin();
  }

  private synchronized @Nullable Kept begin() {
    Kept now = kept;
    if (now == null || !now.file.isOpen()) {
      try {
        Path file = Files.createTempFile(directory, "parts", null);
        now =
            new Kept(
                FileChannel.open(
                    file,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE), // Linux deletes the name at once
                ConcurrentHashMap.newKeySet());
        kept = now;
      } catch (IOException e) {
        return null;
      }
    }
    return now;
  }

  /** Bytes of the object, which stay valid after this is closed; mapped if there are many. */
  ByteBuffer map(long position, int length) throws IOException {
    if (length > MAX_HEAP_BYTES) {
      Kept now = file();
      long end = position + length;
      for (long part = position / PART; now != null && part * PART < end; part++) {
        if (!now.parts.contains(part)) {
          fetch(now, part);
        }
        now = now.parts.contains(part) ? now : null;
      }
      if (now != null) {
        return now.file.map(FileChannel.MapMode.READ_ONLY, position, length);
      }
    }
    byte[] bytes = new byte[length];
    read(position, bytes, 0, length);
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }

  @Override
  public void close() throws IOException {
    Kept now = kept;
    if (now != null) {
      now.file.close();
    }
  }
}
