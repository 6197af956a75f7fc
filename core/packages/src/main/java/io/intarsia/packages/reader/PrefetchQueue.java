package io.intarsia.packages.reader;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.packages.files.SystemFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Reads files in order, while other threads prefetch the next ones. Decompressing the frames with a
 * stored file's header and trailer takes longer than parsing them.
 */
final class PrefetchQueue implements AutoCloseable {
  /** At two frames each, these files fit into the frame cache. */
  private static final int MAX_FILES = Budget.scaled(8);

  private final FoundPackages found;
  private final ExecutorService threads = WorkerPool.ofOperation("packages", Budget.STREAM_BYTES);
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();

  private record Queued(SystemFile file, String path, PackageFormat format) {}

  PrefetchQueue(FoundPackages found) {
    this.found = found;
  }

  void add(SystemFile file, String path, PackageFormat format) throws IOException {
    if (!found.isCached(file)) {
      // A failure recurs when the file is read, and is reported then.
      Future<?> _ =
          threads.submit(() -> {
            file.prefetch();
            return file;
          });
    }
    queue.add(new Queued(file, path, format));
    readUntil(MAX_FILES);
  }

  /** Reads all queued files. */
  void flush() throws IOException {
    readUntil(0);
  }

  private void readUntil(int remaining) throws IOException {
    while (queue.size() > remaining) {
      Queued next = queue.remove();
      found.read(next.file, next.path, next.format);
    }
  }

  /** Waits for the prefetching threads. Interrupting them would close the store's files. */
  @Override
  public void close() {
    threads.close();
  }
}
