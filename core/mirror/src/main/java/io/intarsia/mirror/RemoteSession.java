package io.intarsia.mirror;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A connection to a remote, which is opened on demand. One thread uses it at a time. */
interface RemoteSession {
  int MAX_ERRORS = 50;

  /** The connection has stalled or died, or has reached one of the user's limits. */
  final class StoppedException extends LibraryException {
    private static final long serialVersionUID = 1L;

    StoppedException(String message) {
      super(message);
    }
  }

  /**
   * @param width how many items may be in progress at once
   * @param isOrdered whether each item requires the success of those before it
   */
  record Pace(int width, boolean isOrdered) {
    static final Pace IN_ORDER = new Pace(1, true);
  }

  /** What happens to a file at the destination of a copy or move. */
  enum Existing {
    KEEP,
    /** It is kept if it has the size and time of the source. */
    KEEP_IF_SAME,
    /** Before a rename, it is deleted. */
    REPLACE,
    /** It is not even looked up. Only for remotes on which a write takes its place atomically. */
    OVERWRITE
  }

  /**
   * @param name relative to the listed directory. That of a directory ends with a slash
   * @param size -1 for a directory
   * @param checksum empty unless it was requested and the remote has one
   * @param storageClass empty if unknown
   */
  record Entry(String name, long size, String checksum, String storageClass) {}

  /** Single operations, on whole paths in rclone's syntax. Thread-safe. */
  interface Requests {
    /** Returns null if the directory does not exist; a bucket may show it as empty instead. */
    @Nullable List<Entry> list(String directory, boolean isRecursive, @Nullable String hash)
        throws IOException;

    /** Returns null if there is no such file. */
    @Nullable Entry lookUp(String file, @Nullable String hash) throws IOException;

    /** Lists a whole tree with its storage classes. Fails unless the remote is S3. */
    List<Entry> listStorageClasses(String directory) throws IOException;

    /** Returns false if there is no such file. Before it fails, it delivers what it can. */
    boolean read(String file, long offset, OutputStream to) throws IOException;

    /** Either file may be local. Returns false if there is no source. */
    boolean copy(String from, String to, Existing existing) throws IOException;

    /** Downloads those of the files that a listing shows, and keeps copies that are the same. */
    void downloadListed(String directory, List<String> files, Path to, int transfers)
        throws IOException;

    /** Returns false if there is no source. */
    boolean move(String from, String to, Existing existing) throws IOException;

    /** Ignores a missing file. */
    void delete(String file) throws IOException;

    /** Deletes a directory with all that is in it. */
    void purge(String directory) throws IOException;

    /** Never removes a file, but may fail if there is one. */
    void removeEmpty(String directory, boolean isRecursive) throws IOException;
  }

  @FunctionalInterface
  interface Task {
    void run(Requests requests, String item) throws IOException;
  }

  Backend backend() throws IOException;

  /** The remotes in rclone's configuration. */
  JsonNode configuration() throws IOException;

  /**
   * Runs a task for each item. It begins no more of them after {@link #MAX_ERRORS} failures, and
   * none is running when it returns or throws.
   *
   * @param progress receives the bytes transferred, and 0 for any other step
   * @return the error of each item that failed, with the earliest first
   */
  Map<String, String> forEach(List<String> items, Pace pace, Progress progress, Task task)
      throws IOException;

  /** Forgets what it has cached, so that later requests see the changes of other hosts. */
  void refresh() throws IOException;

  /** Sends nothing for this long, and keeps the connection. */
  default void pause(Duration time) throws IOException {
    Waits.await("the mirror's server", () -> Thread.sleep(time));
  }

  /** Ends the connection. A later call opens another. */
  void disconnect();
}
