package io.intarsia.directory;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.kernel.DirectoryRequests;
import io.intarsia.directory.kernel.FileAttributes;
import io.intarsia.directory.names.Contents;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.storing.BackgroundStorer;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.fuse.kernel.MountHolder;
import io.intarsia.fuse.kernel.Requests;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.sqlite.InUseException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** The directory of a store whose files are deduplicated while they are written. */
public final class LiveDirectory implements Closeable {
  /** The source name of a live directory in mount tables. */
  public static final String MOUNT_SOURCE = "intarsia-live";

  private final LocalServices library;
  private final Names names;
  private final OpenFiles files;
  private final BackgroundStorer storing;
  private final DirectoryRequests requests;

  private LiveDirectory(
      LocalServices library,
      Names names,
      OpenFiles files,
      BackgroundStorer storing,
      DirectoryRequests requests) {
    this.library = library;
    this.names = names;
    this.files = files;
    this.storing = storing;
    this.requests = requests;
  }

  /**
   * Opens or creates the directory for {@code user}; {@code notes} receives background errors.
   *
   * @throws LibraryException if another process has it mounted, or the store is encrypted
   */
  public static LiveDirectory open(
      LocalServices library,
      int user,
      int group,
      BackgroundStorer.Limits limits,
      Consumer<String> notes)
      throws IOException {
    if (library.isEncrypted()) {
      throw new LibraryException(
          "an encrypted store cannot have a live directory: files written there are not encrypted");
    }
    Path root = library.directory().resolve("directory");
    DirectoryOwner.createDirectories(root);
    String image = ".files-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
    Names names;
    try {
      names =
          Names.open(
              root.resolve("names.db"), image.getBytes(StandardCharsets.US_ASCII), user, group);
    } catch (InUseException e) {
      String holder = MountHolder.find(MOUNT_SOURCE);
      throw new LibraryException(
          "another 'intarsia mount --live' is already running for this store"
              + (holder == null
                  ? ""
                  : ". Its directory was unmounted, but "
                      + holder
                      + " is still using it; stop that process"),
          e);
    }
    try {
      String owner = new String(names.image(), StandardCharsets.US_ASCII);
      LocalServices own = library.forUser(new Principal(owner));
      Contents contents = new Contents(names);
      HostFiles host = new HostFiles(root.resolve("written"));
      StoredVersions versions = new StoredVersions(own, owner);
      OpenFiles files = new OpenFiles(names, contents, host, versions);
      files.recover();
      BackgroundStorer storing =
          new BackgroundStorer(names, contents, files, versions, limits, notes);
      storing.start();
      DirectoryRequests requests =
          new DirectoryRequests(names, files, host, new FileAttributes(storing, user));
      return new LiveDirectory(own, names, files, storing, requests);
    } catch (IOException | RuntimeException e) {
      names.close();
      throw e;
    }
  }

  public Requests requests() {
    return requests;
  }

  @Override
  public void close() throws IOException {
    try (library;
        names;
        files) {
      storing.close();
    }
  }
}
