package io.intarsia.directory.files;

import io.intarsia.bytes.linux.Linux;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** An exclusive {@code flock} on a directory. Two holders in one process exclude each other too. */
public final class DirectoryLock implements Closeable {
  private final int descriptor;
  private final AtomicBoolean closed = new AtomicBoolean();

  private DirectoryLock(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Null if someone else has a lock. Succeeds if the file system cannot lock directories. */
  public static @Nullable DirectoryLock tryLock(Path directory) throws IOException {
    int descriptor = Linux.open(directory, 0);
    if (descriptor < 0) {
      throw Linux.failure(directory, descriptor);
    }
    if (Linux.tryFlock(descriptor) == -Linux.EAGAIN) {
      Linux.close(descriptor);
      return null;
    }
    return new DirectoryLock(descriptor);
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      Linux.close(descriptor);
    }
  }
}
