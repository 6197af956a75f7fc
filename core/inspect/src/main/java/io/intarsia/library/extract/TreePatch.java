package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Replaces individual files in a host tree with their stored versions. It never follows symbolic
 * links, so nothing outside the tree is written. Each file is replaced as a whole.
 *
 * <p>Paths are raw bytes and absolute within the tree. Not thread-safe.
 */
public final class TreePatch implements AutoCloseable {
  private static final byte[] TEMPORARY_NAME = ".intarsia-new".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NONE = {};

  private final Posix posix = new Posix();
  private final FileContents contents;
  private final Progress progress;
  private final int root;
  private final Notes notes = new Notes();
  private byte[] openPath = NONE;
  private int open;

  TreePatch(ChunkReader reader, Path directory, Progress progress) throws IOException {
    this.contents = (file, visitor) -> ContentBytes.visit(reader, file.content(), visitor);
    this.progress = progress;
    this.root = posix.openHostDirectory(HostPath.bytes(directory));
    if (root < 0) {
      posix.close();
      throw new FileSystemException(directory.toString(), null, posix.message(-root));
    }
    this.open = root;
  }

  /** Whether the parent directory of a path exists, and has nothing of that name. */
  public boolean isVacant(byte[] path) {
    byte[] name = HostPath.lastName(path);
    int directory = directoryOf(path, name);
    if (directory < 0) {
      return false;
    }
    int existing = posix.openPath(directory, name, false);
    if (existing >= 0) {
      posix.close(existing);
    }
    return existing == -Posix.ENOENT;
  }

  /** Removes a file or an empty directory. A missing path is not an error. */
  public void remove(byte[] path) throws IOException {
    byte[] name = HostPath.lastName(path);
    int directory = directoryOf(path, name);
    if (directory == -Posix.ENOENT || directory == -Posix.ENOTDIR) {
      return;
    }
    int result = posix.unlink(require(directory, path), name);
    if (result == -Posix.EISDIR) {
      result = posix.removeDirectory(directory, name);
    }
    if (result < 0 && result != -Posix.ENOENT && result != -Posix.ENOTEMPTY) {
      throw failure(path, result);
    }
  }

  /**
   * Writes a stored file, or a directory with its attributes, to a path.
   *
   * @throws LibraryException if the host cannot create it, or its data is unavailable
   */
  public void write(byte[] path, DirectoryEntry entry) throws IOException {
    byte[] name = HostPath.lastName(path);
    int directory = require(directoryOf(path, name), path);
    try (OpenDirectories directories =
        new OpenDirectories(posix, directory, HostPath.parent(path, name))) {
      if (entry.type() == FileType.DIRECTORY) {
        makeDirectory(directories, path, name, entry);
        return;
      }
      posix.unlink(directory, TEMPORARY_NAME);
      LinkGroups links = new LinkGroups();
      new EntryWriter(posix, contents, directories, links, notes, progress)
          .write(entry.withName(TEMPORARY_NAME));
      replace(directory, path, name);
    }
  }

  /** Writes bytes to a path, with the attributes of a stored regular file. */
  public void write(byte[] path, DirectoryEntry attributes, byte[] content) throws IOException {
    byte[] name = HostPath.lastName(path);
    int directory = require(directoryOf(path, name), path);
    posix.unlink(directory, TEMPORARY_NAME);
    int file = require(posix.createFile(directory, TEMPORARY_NAME), path);
    try (OpenDirectories directories =
        new OpenDirectories(posix, directory, HostPath.parent(path, name))) {
      require(posix.truncate(file, content.length), path);
      new SparseWriter(posix, directories, name, file, progress).bytes(content);
      new Metadata(posix, notes).apply(new HostNode.Opened(posix, file), attributes, () -> path);
    } finally {
      posix.close(file);
    }
    replace(directory, path, name);
  }

  /** Creates a hard link to an existing path. */
  public void link(byte[] path, byte[] existing) throws IOException {
    byte[] oldName = HostPath.lastName(existing);
    int old =
        posix.openDirectory(require(directoryOf(existing, oldName), existing), new byte[] {'.'});
    try {
      byte[] name = HostPath.lastName(path);
      int directory = require(directoryOf(path, name), path);
      posix.unlink(directory, TEMPORARY_NAME);
      require(posix.makeLink(require(old, existing), oldName, directory, TEMPORARY_NAME), path);
      replace(directory, path, name);
      posix.unlink(
          directory, TEMPORARY_NAME); // rename leaves it if both names were already the same file
    } finally {
      posix.close(old);
    }
  }

  private void makeDirectory(
      OpenDirectories directories, byte[] path, byte[] name, DirectoryEntry entry)
      throws IOException {
    int directory = directories.current();
    int made = posix.makeDirectory(directory, name);
    if (made == -Posix.EEXIST) {
      int existing = posix.openDirectory(directory, name);
      if (existing < 0) {
        require(posix.unlink(directory, name), path);
        made = posix.makeDirectory(directory, name);
      } else {
        posix.close(existing);
        made = 0;
      }
    }
    require(made, path);
    directories.enter(name);
    HostNode node = new HostNode.Opened(posix, directories.current());
    new Metadata(posix, notes).apply(node, entry, () -> path);
    directories.leave();
  }

  /** Renames the temporary file into place. */
  private void replace(int directory, byte[] path, byte[] name) throws IOException {
    int result = posix.rename(directory, TEMPORARY_NAME, name);
    if (result == -Posix.EISDIR) {
      require(posix.removeDirectory(directory, name), path);
      result = posix.rename(directory, TEMPORARY_NAME, name);
    }
    if (result == -Posix.ENOENT) {
      throw new LibraryException(notes.result().notKept().getLast().toString());
    }
    require(result, path);
  }

  /**
   * The descriptor of a path's parent directory, or a negated error number. The last one is kept.
   */
  private int directoryOf(byte[] path, byte[] name) {
    byte[] parent = HostPath.parent(path, name);
    if (Arrays.equals(parent, openPath)) {
      return open;
    }
    closeOpen();
    int directory = root;
    int from = 1;
    for (int i = 1; i <= parent.length && directory >= 0; i++) {
      if (i == parent.length || parent[i] == '/') {
        int next = posix.openDirectory(directory, Arrays.copyOfRange(parent, from, i));
        if (directory != root) {
          posix.close(directory);
        }
        directory = next;
        from = i + 1;
      }
    }
    if (directory >= 0) {
      open = directory;
      openPath = parent;
    }
    return directory;
  }

  private void closeOpen() {
    if (open != root) {
      posix.close(open);
    }
    open = root;
    openPath = NONE;
  }

  private int require(int result, byte[] path) throws IOException {
    if (result < 0) {
      throw failure(path, result);
    }
    return result;
  }

  private IOException failure(byte[] path, int result) {
    return UnwritableException.of(HostPath.text(path), posix.message(-result));
  }

  /** What could not be kept, such as attributes that the file system cannot have. */
  public ExtractResult notes() {
    return notes.result();
  }

  @Override
  public void close() {
    closeOpen();
    posix.close(root);
    posix.close();
  }
}
