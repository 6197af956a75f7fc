package io.intarsia.bytes.file;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * Gives files that root creates, as under sudo, to the directory's owner, who also works there.
 * Does nothing for other users or in root's directories.
 *
 * <p>Never follows links or resolves a name twice, since the owner may replace entries meanwhile.
 */
public final class DirectoryOwner {
  private static final String UID = "unix:uid";
  private static final String GID = "unix:gid";
  private static final int ROOT = 0;
  private static final boolean IS_ROOT = isRoot();

  private final Object uid;
  private final Object gid;

  private DirectoryOwner(Path directory) throws IOException {
    this.uid = Files.getAttribute(directory, UID);
    this.gid = Files.getAttribute(directory, GID);
  }

  private static boolean isRoot() {
    try {
      return Files.getAttribute(Path.of("/proc/self"), UID).equals(ROOT);
    } catch (IOException e) {
      return false;
    }
  }

  private static void open(Path directory, IoConsumer<Path> work) throws IOException {
    int descriptor = Linux.open(directory, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      throw Linux.failure(directory, descriptor);
    }
    try {
      work.accept(Path.of("/proc/self/fd/" + descriptor));
    } finally {
      Linux.close(descriptor);
    }
  }

  /** Gives a new file, or a directory with all that is in it, to the owner of its directory. */
  public static void give(Path created) throws IOException {
    Path directory = created.toAbsolutePath().getParent();
    if (directory != null && needsChown(directory)) {
      open(
          directory,
          pinned -> new DirectoryOwner(pinned).tryChown(pinned.resolve(created.getFileName())));
    }
  }

  /** Gives a new file or directory in another location to the owner of a directory. */
  public static void give(Path created, Path directory) throws IOException {
    if (needsChown(directory)) {
      new DirectoryOwner(directory).tryChown(created);
    }
  }

  /** Gives all that is in a directory to its owner, except for {@link HousekeepingFiles}. */
  public static void giveAll(Path directory) throws IOException {
    if (Files.isDirectory(directory) && needsChown(directory)) {
      open(directory, pinned -> new DirectoryOwner(pinned).chownAll(pinned));
    }
  }

  /** Makes a directory, and those above it that are missing. */
  public static void createDirectories(Path directory) throws IOException {
    Path above = directory.toAbsolutePath().getParent();
    if (above != null && !Files.exists(above)) {
      createDirectories(above);
    }
    if (!Files.exists(directory)) {
      Files.createDirectories(directory);
      give(directory);
    }
  }

  /** Creates a missing database file, since SQLite gives its side files the same owner. */
  public static void createFile(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && needsChown(directory) && !Files.exists(file)) {
      give(Files.createFile(file));
    }
  }

  private static boolean needsChown(Path directory) throws IOException {
    return IS_ROOT
        && directory.getFileSystem().equals(FileSystems.getDefault())
        && !Files.getAttribute(directory, UID).equals(ROOT);
  }

  private void chownAll(Path directory) throws IOException {
    try (DirectoryStream<Path> entries = HousekeepingFiles.listOthers(directory)) {
      for (Path entry : entries) {
        tryChown(entry);
      }
    }
  }

  private void tryChown(Path entry) throws IOException {
    try {
      chown(entry);
    } catch (FileSystemException e) {
      // deleted by another process, or on a file system without owners
    }
  }

  /** A hard link may be one that the directory's owner made to a file of root's. */
  private void chown(Path entry) throws IOException {
    Map<String, Object> attributes =
        Files.readAttributes(
            entry, "unix:uid,nlink,isDirectory,fileKey", LinkOption.NOFOLLOW_LINKS);
    boolean isDirectory = Boolean.TRUE.equals(attributes.get("isDirectory"));
    if (isDirectory) {
      open(
          entry,
          pinned -> {
            if (Files.getAttribute(pinned, "fileKey").equals(attributes.get("fileKey"))) {
              chownAll(pinned);
            }
          });
    }
    if (!uid.equals(attributes.get("uid"))
        && (isDirectory || Integer.valueOf(1).equals(attributes.get("nlink")))) {
      Files.setAttribute(entry, GID, gid, LinkOption.NOFOLLOW_LINKS);
      Files.setAttribute(entry, UID, uid, LinkOption.NOFOLLOW_LINKS);
    }
  }
}
