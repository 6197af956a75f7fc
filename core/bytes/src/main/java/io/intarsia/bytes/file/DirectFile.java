package io.intarsia.bytes.file;

import io.intarsia.bytes.debug.DebugLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes large buffers with {@code O_DIRECT} where possible. This avoids allocating and copying
 * pages, which can cost more than compression, and keeps other files cached. Either way, the data
 * is durable only after the file is forced. Thread-safe.
 */
public final class DirectFile implements Closeable {
  /** The alignment of offsets and lengths for direct I/O. */
  public static final int ALIGNMENT = 4096;

  /** For fewer bytes, waiting for the disk takes longer than finding pages for them. */
  private static final int MIN_BYTES = 1 << 16;

  private static final @Nullable OpenOption DIRECT = directOption();

  private final FileChannel plain;
  private volatile @Nullable FileChannel direct;

  private DirectFile(FileChannel plain, @Nullable FileChannel direct) {
    this.plain = plain;
    this.direct = direct;
  }

  /** Opens a second channel to a file; {@code plain} stays open. */
  public static DirectFile open(Path path, FileChannel plain) {
    return new DirectFile(plain, openDirect(path));
  }

  /** The compiler warns about this option's class by name, and the warning cannot be suppressed. */
  private static @Nullable OpenOption directOption() {
    try {
      Object[] options = Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
      for (Object option : options == null ? new Object[0] : options) {
        if (option.toString().equals("DIRECT")) {
          return (OpenOption) option;
        }
      }
    } catch (ClassNotFoundException e) {
      // a JDK without direct writing
    }
    return null;
  }

  /** Null if unsupported, as on tmpfs of old kernels and some network file systems. */
  private static @Nullable FileChannel openDirect(Path path) {
    if (DIRECT == null) {
      return null;
    }
    try {
      return FileChannel.open(path, StandardOpenOption.WRITE, DIRECT);
    } catch (IOException | UnsupportedOperationException e) {
      DebugLog.ignored("direct I/O is unavailable", e);
      return null;
    }
  }

  /** An off-heap buffer; the length must be a multiple of {@link #ALIGNMENT}. */
  public static ByteBuffer buffer(int length) {
    return ByteBuffer.allocateDirect(length + ALIGNMENT - 1).alignedSlice(ALIGNMENT);
  }

  /**
   * Writes the rest of a buffer. Uses direct I/O for a long enough, aligned write from a {@link
   * #buffer}, and the page cache otherwise or if that fails.
   */
  public void write(ByteBuffer buffer, long position) throws IOException {
    int from = buffer.position();
    FileChannel channel = direct;
    boolean aligned = (position | from | buffer.limit()) % ALIGNMENT == 0;
    if (channel != null && aligned && buffer.remaining() >= MIN_BYTES) {
      try {
        FullWrites.write(channel, buffer, position);
      } catch (IOException e) {
        DebugLog.retry("a direct write failed", e);
        direct = null; // larger blocks than ALIGNMENT, or an error that the plain way reports
        channel.close();
      }
    }
    FullWrites.write(plain, buffer, position + (buffer.position() - from));
  }

  @Override
  public void close() throws IOException {
    FileChannel channel = direct;
    if (channel != null) {
      channel.close();
    }
  }
}
