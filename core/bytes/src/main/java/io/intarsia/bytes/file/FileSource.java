package io.intarsia.bytes.file;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.HoleCache;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A regular file or block device, with its size fixed at opening. It survives interrupts by
 * reopening the channel, and preserves the interrupt flag. Hole detection needs {@code
 * --enable-native-access}.
 */
public final class FileSource implements ByteSource {
  /** Bounds the JDK's per-thread off-heap copy buffer, and keeps it in the CPU cache. */
  private static final int MAX_TRANSFER = 1 << 17;

  private final Path path;
  private final String description;
  private final long size;
  private final FileState opened;
  private final FileHoles fileHoles;
  private final HoleCache holes;
  private volatile FileChannel channel;
  private volatile boolean closed;

  private FileSource(Path path, String description, FileChannel channel) throws IOException {
    this.path = path;
    this.description = description;
    this.channel = channel;
    this.opened = FileState.of(path);
    this.size = channel.size();
    this.fileHoles = new FileHoles(path, size, opened);
    this.holes = new HoleCache(size, fileHoles);
  }

  /** Opens a regular file or block device, following links; throws as {@link FileChannel#open}. */
  public static FileSource open(Path path) throws IOException {
    return open(path, path.toString());
  }

  /** Uses {@code description} instead of the path in messages. */
  public static FileSource open(Path path, String description) throws IOException {
    if (!FileState.isRegular(path) && !FileState.isBlockDevice(path)) {
      throw new IOException(path + " is neither a regular file nor a block device");
    }
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
    try {
      return new FileSource(path, description, channel);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Preloads hole detection, which takes tens of milliseconds. */
  public static void loadHoleDetection() {
    Linux.load();
  }

  /** The state of the file that the path leads to now, to compare with an earlier one. */
  public FileState state() throws IOException {
    return FileState.of(path);
  }

  public Path path() {
    return path;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    ByteBuffer buffer = ByteBuffer.wrap(target, targetOffset, length);
    int end = buffer.limit();
    boolean interrupted = false;
    try {
      while (buffer.position() < end) {
        buffer.limit(Math.min(end, buffer.position() + MAX_TRANSFER));
        interrupted |= !readOnce(buffer, offset + (buffer.position() - targetOffset));
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns false, with the interrupt flag cleared, if the read was interrupted. */
  private boolean readOnce(ByteBuffer buffer, long offset) throws IOException {
    FileChannel current = channel;
    try {
      if (current.read(buffer, offset) < 0) {
        throw new OutOfRangeException(path.toString(), offset, buffer.remaining(), current.size());
      }
      return true;
    } catch (ClosedByInterruptException e) {
      reopenCleared(current);
      return false;
    } catch (ClosedChannelException e) {
      reopen(current);
      return true;
    }
  }

  /** A channel that is opened while the interrupt flag is set would be closed by its first read. */
  private void reopenCleared(FileChannel broken) throws IOException {
    boolean cleared = Thread.interrupted();
    try {
      reopen(broken);
    } catch (IOException e) {
      if (cleared) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  private synchronized void reopen(FileChannel broken) throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    if (!channel.equals(broken)) {
      return;
    }
    FileChannel again = FileChannel.open(path, StandardOpenOption.READ);
    try {
      FileState.of(path).requireSameFile(opened, path);
    } catch (IOException e) {
      again.close();
      throw e;
    }
    channel = again;
  }

  @Override
  public long nextData(long offset) throws IOException {
    return holes.nextData(offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return holes.nextHole(offset);
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    channel.close();
    fileHoles.close();
  }
}
