package io.intarsia.store.blob;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.bytes.work.Activity;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.StoreFileLimitException;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Blobs as files of a directory. A blob is written in {@code tmp/}, synced, renamed into place, and
 * its directory is synced.
 */
public final class DirectoryBlobs implements BlobStore {
  private final Path root;
  private final String temporaryPrefix;
  private final AlignedBuffers buffers = new AlignedBuffers();
  private final AtomicLong temporaryNumber = new AtomicLong();

  /** Names of this instance's files in {@code tmp/} start with {@code temporaryPrefix}. */
  public DirectoryBlobs(Path root, String temporaryPrefix) {
    this.root = root;
    this.temporaryPrefix = temporaryPrefix;
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    if (attributes(root.resolve(key)) != null) {
      throw new FileAlreadyExistsException(key);
    }
    return begin(key, true);
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return begin(key, false);
  }

  @Override
  public BlobWriter restore(String key) throws IOException {
    return begin(key, true);
  }

  /** A local lock cannot be lost while its process lives, so the comparison needs no extra lock. */
  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    if ((exists(key) ? stamp(key) : ABSENT) != before) {
      return false;
    }
    if (bytes == null) {
      delete(key);
      return true;
    }
    try (BlobWriter writer = begin(key, true)) {
      writer.write(bytes, 0, bytes.length);
      writer.commit();
    }
    return true;
  }

  private BlobWriter begin(String key, boolean durable) throws IOException {
    BlockedFolder.clear(root, key);
    Path temporary =
        root.resolve("tmp/" + temporaryPrefix + "-" + temporaryNumber.getAndIncrement());
    try {
      FileChannel channel =
          FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      DirectoryOwner.give(temporary);
      return new FileBlobWriter(
          key, channel, temporary, root.resolve(key), durable ? this::syncNested : null, buffers);
    } catch (IOException e) {
      throw translate(key, e);
    }
  }

  @Override
  public Blob open(String key) throws IOException {
    return BlockedFolder.access(
        root,
        key,
        file -> new FileBlob(key, file, FileChannel.open(file, StandardOpenOption.READ)));
  }

  @Override
  public boolean exists(String key) throws IOException {
    try {
      return requireAttributes(key).isRegularFile();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private BasicFileAttributes requireAttributes(String key) throws IOException {
    return BlockedFolder.access(
        root, key, file -> Files.readAttributes(file, BasicFileAttributes.class));
  }

  /**
   * Returns null only if the file does not exist. {@link Files#isRegularFile} also treats I/O
   * errors as absence, which could cause a record to be overwritten.
   */
  private static @Nullable BasicFileAttributes attributes(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  @Override
  public long size(String key) throws IOException {
    return Files.size(root.resolve(key));
  }

  /** Combines the modification time and the inode number. */
  @Override
  public long stamp(String key) throws IOException {
    BasicFileAttributes attributes = requireAttributes(key);
    return attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS)
        + 0x9E37_79B9_7F4A_7C15L * Objects.hashCode(attributes.fileKey());
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    list(root.resolve(prefix), prefix, 0, keys);
    Collections.sort(keys);
    return keys;
  }

  @Override
  public List<String> listEnd(String prefix) throws IOException {
    String last = new LastKeyFile(root, this, prefix).read();
    return last == null ? list(prefix) : List.of(last);
  }

  @Override
  public void rememberLast(String key) {
    new LastKeyFile(root, this, key.substring(0, key.lastIndexOf('/') + 1)).write(key);
  }

  /** Files have an extension and directories of the layout have none, which saves a stat each. */
  private static void list(Path directory, String prefix, int depth, List<String> keys)
      throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (HousekeepingFiles.matches(name)) {
          continue;
        }
        if (name.indexOf('.') > 0 || name.endsWith(COPY_SUFFIX)) {
          keys.add(prefix + name);
        } else if (depth < 2 && isDirectory(entry)) {
          list(entry, prefix + name + "/", depth + 1, keys);
        }
      }
    } catch (NoSuchFileException | NotDirectoryException e) {
      return; // deleted concurrently, or never created
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private static boolean isDirectory(Path path) throws IOException {
    BasicFileAttributes attributes = attributes(path);
    return attributes != null && attributes.isDirectory();
  }

  @Override
  public void delete(String key) throws IOException {
    BlockedFolder.clear(root, key);
    Files.deleteIfExists(root.resolve(key));
    Activity.advance();
  }

  @Override
  public void sync(String prefix) throws IOException {
    try {
      syncNested(prefix.isEmpty() ? root : root.resolve(prefix));
    } catch (NoSuchFileException e) {
      return; // nothing was ever put there
    }
  }

  /** Syncs a directory, and its parent unless that is the root. */
  private void syncNested(Path directory) throws IOException {
    syncDirectory(directory);
    Path parent = directory.getParent();
    if (parent != null && parent.startsWith(root) && !parent.equals(root)) {
      syncDirectory(parent);
    }
  }

  public static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Maps a full disk or an exceeded file size limit to the specific exception. */
  public static IOException translate(String file, IOException e) {
    if (e instanceof StoreException) {
      return e;
    }
    if (Errno.isFull(e)) {
      return new StoreFullException(file, e);
    }
    return Errno.EFBIG.caused(e) ? new StoreFileLimitException(file, e) : e;
  }
}
