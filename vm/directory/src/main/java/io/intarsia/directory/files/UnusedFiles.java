package io.intarsia.directory.files;

import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.UnusedData;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** Deletes the host files and overlays that the database lists as unused. Thread-safe. */
public final class UnusedFiles {
  private final Names names;
  private final HostFiles host;
  private final ReentrantLock deleting = new ReentrantLock();

  public UnusedFiles(Names names, HostFiles host) {
    this.names = names;
    this.host = host;
  }

  /** Deletes nothing until the result is closed, by the same thread. */
  public Closeable hold() {
    deleting.lock();
    return deleting::unlock;
  }

  /** Makes all changes durable first. Does no more while another thread has a {@link #hold}. */
  public void delete() throws IOException {
    UnusedData unused = new UnusedData(names);
    List<Long> numbers = unused.files();
    names.sync();
    if (numbers.isEmpty() || !deleting.tryLock()) {
      return;
    }
    List<Long> deleted = new ArrayList<>();
    IOException failure = null;
    try {
      for (long number : numbers) {
        try {
          host.delete(number);
          deleted.add(number);
        } catch (IOException e) {
          failure = e;
        }
      }
      host.sync(); // or a power failure would leave them for lost+found
      unused.removeFiles(deleted);
    } finally {
      deleting.unlock();
    }
    if (failure != null) {
      throw failure;
    }
  }
}
