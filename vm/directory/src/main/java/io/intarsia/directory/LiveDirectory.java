package io.intarsia.directory;

import io.intarsia.directory.background.BackgroundWork;
import io.intarsia.directory.background.StoreLimits;
import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.kernel.DirectoryRequests;
import io.intarsia.directory.kernel.FileAttributes;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.fuse.kernel.Requests;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.sqlite.InUseException;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/** The directory of a store whose files are deduplicated while they are written. */
public final class LiveDirectory implements Closeable {
  /** The source name of a live directory in mount tables. */
  public static final String MOUNT_SOURCE = "intarsia-live";

  /** How long the last checkpoint may delay an unmount. */
  private static final Duration CLOSING_TIME = Duration.ofSeconds(30);

  private static final Duration CANCEL_TIME = Duration.ofSeconds(10);

  private final OpenDirectory directory;
  private final ControlSocket socket;
  private final BackgroundWork background;
  private final OpenDirectory.Options options;

  private LiveDirectory(
      LocalServices library,
      OpenDirectory directory,
      OpenDirectory.Options options,
      StoreLimits limits)
      throws IOException {
    this.directory = directory;
    this.options = options;
    this.background =
        new BackgroundWork(directory.checkpoints(), directory.reclaimer(), limits, options.notes());
    directory.warnings().forEach(options.notes());
    this.socket = ControlSocket.listen(new DirectoryLayout(library.directory()), directory);
  }

  /**
   * Opens or creates the directory, and accepts the requests of other commands.
   *
   * @throws LibraryException if another process has it mounted, or the store is encrypted
   */
  public static LiveDirectory open(
      LocalServices library, OpenDirectory.Options options, StoreLimits limits) throws IOException {
    if (library.isEncrypted()) {
      throw new LibraryException(
          "an encrypted store cannot have a live directory: files written there are not encrypted");
    }
    OpenDirectory directory;
    try {
      directory = OpenDirectory.open(library, options);
    } catch (InUseException e) {
      throw new LibraryException(
          "another 'intarsia mount --live' is already running for this store", e);
    }
    try {
      return new LiveDirectory(library, directory, options, limits);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  public OpenFiles files() {
    return directory.files();
  }

  /** Not started yet. */
  public BackgroundWork background() {
    return background;
  }

  public Requests requests() {
    return new DirectoryRequests(
        files(), new FileAttributes(directory.checkpoints().storer(), options.user()));
  }

  /** Takes a checkpoint of what has changed, unless that takes too long. */
  @Override
  public void close() throws IOException {
    Checkpoints checkpoints = directory.checkpoints();
    try (directory) {
      socket.close();
      background.close();
      try (Closeable lock = checkpoints.storer().tryExclude(CANCEL_TIME)) {
        files().closeUnused();
        checkpoints.unusedFiles().delete();
        if (lock != null) {
          checkpoints.cancellation().cancelAfter(CLOSING_TIME);
          checkpoints.takeOrFail();
        }
      } catch (IOException | Cancellation.CancelledException e) {
        options
            .notes()
            .accept("the latest changes are not in the directory's checkpoint: " + e.getMessage());
      }
    }
  }
}
