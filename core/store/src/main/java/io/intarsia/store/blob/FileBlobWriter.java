package io.intarsia.store.blob;

import io.intarsia.bytes.file.DirectFile;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.work.Activity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file under a temporary name and renames it once it is durable. Large files bypass the
 * page cache, since they must be synced anyway and are rarely read soon.
 */
final class FileBlobWriter implements BlobWriter {
  /** Most blobs are shorter and need no aligned buffer. */
  private static final int PLAIN_BYTES = 1 << 20;

  private final String key;
  private final FileChannel channel;
  private final Path temporary;
  private final Path target;
  private final @Nullable DirectorySync sync;
  private final AlignedBuffers buffers;
  private @Nullable DirectFile direct;
  private @Nullable WriteBehind behind;
  private @Nullable ByteBuffer buffer;
  private long length;
  private boolean committed;

  /** Syncs a directory and its entry in its parent. */
  @FunctionalInterface
  interface DirectorySync {
    void sync(Path directory) throws IOException;
  }

  /**
   * @param sync null for a file that need not be durable
   */
  FileBlobWriter(
      String key,
      FileChannel channel,
      Path temporary,
      Path target,
      @Nullable DirectorySync sync,
      AlignedBuffers buffers) {
    this.key = key;
    this.channel = channel;
    this.temporary = temporary;
    this.target = target;
    this.sync = sync;
    this.buffers = buffers;
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    try {
      int plain = buffer == null ? plainPart(count) : 0;
      writePlain(ByteBuffer.wrap(bytes, offset, plain));
      for (int at = plain; at < count; ) {
        at += fill(bytes, offset + at, count - at);
      }
      Activity.advance();
    } catch (IOException e) {
      throw DirectoryBlobs.translate(key, e);
    }
  }

  /** How many of the next bytes are written without direct I/O: all, or up to the first buffer. */
  private int plainPart(int count) {
    long end = length + count;
    if (end < PLAIN_BYTES) {
      return count;
    }
    int toAlignment = (int) (-length & (DirectFile.ALIGNMENT - 1));
    return Math.min(count, toAlignment);
  }

  private void writePlain(ByteBuffer bytes) throws IOException {
    length += bytes.remaining();
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  private int fill(byte[] bytes, int offset, int count) throws IOException {
    ByteBuffer into = buffer;
    if (into == null) {
      into = buffers.take();
      buffer = into;
    }
    int part = Math.min(count, into.remaining());
    into.put(bytes, offset, part);
    length += part;
    if (!into.hasRemaining()) {
      writeBehind(into);
    }
    return part;
  }

  private void writeBehind(ByteBuffer full) throws IOException {
    DirectFile file = directFile();
    long position = length - full.position();
    if (behind == null) {
      behind = new WriteBehind();
    }
    behind.submit(() -> {
      file.write(full.flip(), position);
      buffers.give(full);
    });
    buffer = null;
  }

  private DirectFile directFile() {
    if (direct == null) {
      direct = DirectFile.open(temporary, channel);
    }
    return direct;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public void commit() throws IOException {
    try {
      if (behind != null) {
        behind.finish();
      }
      if (buffer != null) {
        buffer.flip();
        directFile().write(buffer, length - buffer.limit());
      }
      if (sync != null) {
        channel.force(true);
      }
      release();
      rename();
      committed = true;
      if (sync != null) {
        sync.sync(parent(target));
      }
    } catch (IOException e) {
      throw DirectoryBlobs.translate(key, e);
    }
  }

  private void rename() throws IOException {
    try {
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException e) {
      DirectoryOwner.createDirectories(parent(target));
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path parent(Path path) {
    Path parent = path.getParent();
    if (parent == null) {
      throw new IllegalStateException(path + " has no parent");
    }
    return parent;
  }

  private void release() throws IOException {
    try (channel;
        DirectFile _ = direct;
        WriteBehind _ = behind) {
      ByteBuffer used = buffer;
      if (used != null) {
        buffer = null;
        buffers.give(used);
      }
    }
  }

  @Override
  public void close() throws IOException {
    release();
    if (!committed) {
      Files.deleteIfExists(temporary);
    }
  }
}
