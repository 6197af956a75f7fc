package io.intarsia.directory.files;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.directory.names.Names;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The host storage of a directory's files: one file or overlay for each number. */
public final class HostFiles {
  private static final int SMALL_BYTES = 64 << 10;

  /** Space kept free on the host for the database, which needs it even to delete files. */
  private static final long MAX_RESERVED_BYTES = 64 << 20;

  private final Path directory;
  private final FileStore disk;
  private final long reservedBytes;

  public HostFiles(Path directory) throws IOException {
    DirectoryOwner.createDirectories(directory);
    this.directory = directory;
    this.disk = Files.getFileStore(directory);
    this.reservedBytes = Math.min(MAX_RESERVED_BYTES, disk.getTotalSpace() / 16);
  }

  Path path(long number) {
    return directory.resolve(Long.toString(number));
  }

  /** Estimates a file's size excluding holes. Small files are assumed to have none. */
  long dataBytes(long number, long size) throws IOException {
    return size < SMALL_BYTES ? size : HostFile.dataBytes(path(number));
  }

  boolean has(long number) {
    return Files.exists(path(number));
  }

  /** The length of a file; 0 if it has not been created yet. */
  long size(long number) throws IOException {
    return has(number) ? Files.size(path(number)) : 0;
  }

  /** A file's modification time in Unix nanoseconds. */
  long modified(long number) throws IOException {
    return has(number)
        ? Files.getLastModifiedTime(path(number)).to(TimeUnit.NANOSECONDS)
        : Names.now();
  }

  /** Syncs the directory's entries. */
  void sync() throws IOException {
    DirectoryBlobs.syncDirectory(directory);
  }

  /** Deletes a host file or overlay, which must be unreferenced even after a crash. */
  public void delete(long number) throws IOException {
    FileTrees.delete(path(number));
  }

  /** Deletes the files left by a crashed process. */
  public void deleteAllBut(Set<Long> numbers) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "[0-9]*")) {
      for (Path entry : entries) {
        long number = Long.parseLong(String.valueOf(entry.getFileName()));
        if (!numbers.contains(number)) {
          delete(number);
        }
      }
    }
  }

  public record Space(long freeBytes, long allBytes) {}

  public Space space() throws IOException {
    return new Space(freeBytes(), disk.getTotalSpace());
  }

  private long freeBytes() throws IOException {
    return Math.max(0, disk.getUsableSpace() - reservedBytes);
  }

  /** Call before writing; throws {@link ErrnoException} if the disk is full. */
  void requireRoom(long bytes) throws IOException {
    if (freeBytes() < bytes) {
      throw new ErrnoException(ErrnoException.ENOSPC);
    }
  }
}
