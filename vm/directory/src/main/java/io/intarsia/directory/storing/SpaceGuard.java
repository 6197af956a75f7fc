package io.intarsia.directory.storing;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Ends a check-in once half of the free space is gone. How much a file needs shows only while it is
 * stored, since it may be a duplicate.
 */
public final class SpaceGuard implements Progress {
  private final HostFiles host;
  private final Cancellation cancellation;
  private final long floorBytes;
  private volatile boolean hasTripped;

  private SpaceGuard(HostFiles host, Cancellation cancellation) throws IOException {
    this.host = host;
    this.cancellation = cancellation;
    this.floorBytes = host.usableBytes() / 2;
  }

  /** Runs work that reports its progress, and counts what it leaves after a failure as garbage. */
  public static <T> T run(OpenFiles files, Cancellation cancellation, IoFunction<Progress, T> work)
      throws IOException {
    SpaceGuard guard = new SpaceGuard(files.host(), cancellation);
    try {
      return work.apply(guard);
    } catch (IOException | RuntimeException e) {
      if (!guard.hasTripped && !Errno.isFull(e)) {
        throw e;
      }
      new DirectoryRow(files.names()).addGarbage(2 * guard.floorBytes);
      throw new NoRoomException(2 * guard.floorBytes, e);
    }
  }

  /** The work was given up to leave space for writers. */
  public static final class NoRoomException extends IOException {
    public static final String REASON = "that would take more than half of the free space";

    private final long usableBytes;

    NoRoomException(long usableBytes, Exception cause) {
      super(REASON, cause);
      this.usableBytes = usableBytes;
    }

    /** The free space when the work began. */
    public long usableBytes() {
      return usableBytes;
    }
  }

  @Override
  public void begin(String what, long totalBytes) {}

  @Override
  public void advance(long bytes) {
    cancellation.advance(bytes);
    try {
      if (host.usableBytes() < floorBytes) {
        hasTripped = true;
        throw new IOException("No space left on device");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void end() {}
}
