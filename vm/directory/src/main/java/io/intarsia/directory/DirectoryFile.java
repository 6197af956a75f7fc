package io.intarsia.directory;

import io.intarsia.bytes.ByteSource;
import io.intarsia.directory.kernel.FileAttributes;
import io.intarsia.directory.storing.Unchanged;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.ImageOptions;
import io.intarsia.formats.image.Unpacking;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;

/** A file in a live directory that another process has mounted. */
public final class DirectoryFile {
  private static final String USER = "user.";
  private static final String RAW = "raw";
  private static final int MAX_VALUE_BYTES = 1000;

  private final Path path;

  private DirectoryFile(Path path) {
    this.path = path;
  }

  /**
   * Whether an argument names a file: it has a slash, or the working directory is a live directory.
   */
  public static boolean isPathArgument(String argument) {
    try {
      return argument.contains("/") || isLive(Path.of("").toAbsolutePath());
    } catch (IOException e) {
      return false; // the working directory was deleted
    }
  }

  /** Like {@link #isPathArgument}, but the file must also exist. */
  public static boolean isFound(String argument) {
    return argument.contains("/") || (isPathArgument(argument) && Files.exists(Path.of(argument)));
  }

  private static boolean isLive(Path directory) throws IOException {
    return Files.getFileStore(directory).name().equals(LiveDirectory.MOUNT_SOURCE);
  }

  /** The file need not exist; throws {@link LibraryException} outside a live directory. */
  public static DirectoryFile of(String path) throws IOException {
    Path file = Path.of(path).toAbsolutePath();
    Path parent = file.getParent();
    if (parent == null || !Files.isDirectory(parent) || !isLive(parent)) {
      throw new LibraryException(
          path + " is not in a directory mounted with 'intarsia mount --live'");
    }
    return new DirectoryFile(file);
  }

  private UserDefinedFileAttributeView attributes() {
    return Files.getFileAttributeView(path, UserDefinedFileAttributeView.class);
  }

  /**
   * Stores a snapshot of the file as a version, reusing a raw disk's already stored data.
   *
   * @throws LibraryException if the file refers to others that it is not allowed to read
   */
  public CheckInResult commit(Library library, CheckInRequest request, Progress progress)
      throws IOException {
    if (size() == 0) {
      throw new LibraryException(path + " cannot be committed: the file is empty");
    }
    ByteBuffer value = ByteBuffer.allocate(MAX_VALUE_BYTES);
    attributes().read(FileAttributes.STORED.substring(USER.length()), value);
    String id = StandardCharsets.US_ASCII.decode(value.flip()).toString();
    CheckInRequest written =
        request.toBuilder()
            .release(request.releaseOptions().withLiveFile(path.toRealPath().toString()))
            .trust(VersionTrust.of(VersionTrust.Source.GUEST))
            .build();
    try (ByteSource file = library.openDisk(id, 0)) {
      BackingFiles none = BackingFiles.none(path.toString());
      return isRaw(file, none)
          ? library.checkIn(
              new ChangedDisk(file, id, 0, new Unchanged(file.size())), written, progress)
          : library.checkIn(new GivenImage(null, named(file), none, () -> {}), written, progress);
    } catch (BackingNotAllowedException e) {
      throw new LibraryException(
          path
              + " depends on the external file '"
              + e.name()
              + "', so it cannot be committed; use 'intarsia checkin "
              + path
              + " "
              + request.name()
              + "' with --allow-backing instead",
          e);
    }
  }

  /** The snapshot, described by the file's user-visible name. */
  private ByteSource named(ByteSource file) throws IOException {
    return file.slice(path.toString(), 0, file.size());
  }

  private boolean isRaw(ByteSource file, BackingFiles none) throws IOException {
    ImageOptions options = new ImageOptions(Unpacking.none(), false);
    try (DiskImage image = DiskImages.open(named(file), null, none, options)) {
      return image.format().equals(RAW);
    } catch (UnsupportedException e) {
      return false; // the check-in unpacks it, or reports the problem
    }
  }

  /** Creates the file, which must not exist, as a clone of a version. */
  public void create(ImageReference version) throws IOException {
    Files.createFile(path);
    try {
      attributes()
          .write(
              FileAttributes.CLONE.substring(USER.length()),
              StandardCharsets.UTF_8.encode(version.toString()));
    } catch (IOException e) {
      Files.delete(path);
      throw e;
    }
  }

  public long size() throws IOException {
    return Files.size(path);
  }
}
