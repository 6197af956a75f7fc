package io.intarsia.directory.files;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.bytes.linux.Linux;
import io.intarsia.directory.names.Names;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host storage of a directory's files: one file or overlay for each number. */
public final class HostFiles {
  private static final int SMALL_BYTES = 64 << 10;
  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

  /** Space kept free on the host for the database, which needs it even to delete files. */
  private static final long MAX_RESERVED_BYTES = 64 << 20;

  private final Path directory;
  private final FileStore disk;
  private final long reservedBytes;
  private volatile IoConsumer<Long> makeRoom = _ -> {};

  public HostFiles(Path directory) throws IOException {
    this.directory = directory;
    this.disk =
        Files.getFileStore(Files.exists(directory) ? directory : directory.resolveSibling("."));
    this.reservedBytes = Math.min(MAX_RESERVED_BYTES, disk.getTotalSpace() / 16);
  }

  public Path directory() {
    return directory;
  }

  public Path path(long number) {
    return directory.resolve(Long.toString(number));
  }

  /** The path of a host file or overlay that must exist. */
  Path existing(long number) throws IOException {
    if (!has(number)) {
      throw new IOException(path(number) + " is missing; unmount, and run 'intarsia repair'");
    }
    return path(number);
  }

  /** The data in a host file or overlay, which takes time to measure; 0 if it is gone. */
  public long writtenBytes(long number) throws IOException {
    Path path = path(number);
    try {
      return Files.isDirectory(path) ? LayeredDisk.writtenBytes(path) : SparseFile.usedBytes(path);
    } catch (IOException e) {
      if (has(number)) {
        throw e;
      }
      return 0;
    }
  }

  /** Estimates a file's size excluding holes. Small files are assumed to have none. */
  long dataBytes(long number, long size) throws IOException {
    return size < SMALL_BYTES || !has(number) ? size : HostFile.dataBytes(path(number));
  }

  public boolean has(long number) {
    return Files.exists(path(number));
  }

  /** The length of a file; 0 if it has not been created yet. */
  public long size(long number) throws IOException {
    return has(number) ? Files.size(path(number)) : 0;
  }

  /** A file's modification time in Unix nanoseconds. */
  public long modified(long number) throws IOException {
    return has(number)
        ? Files.getLastModifiedTime(path(number)).to(TimeUnit.NANOSECONDS)
        : Names.now();
  }

  /** Syncs the directory's entries. */
  void sync() throws IOException {
    DirectoryBlobs.syncDirectory(directory);
  }

  /** Syncs all host files, with one call for their file system. */
  public void syncAll() throws IOException {
    int descriptor = Linux.open(directory, 0);
    int result = descriptor < 0 ? descriptor : Linux.syncfs(descriptor);
    Linux.close(descriptor);
    if (result < 0) {
      throw Linux.failure(directory, result);
    }
  }

  /** Deletes a host file or overlay, which must be unreferenced even after a crash. */
  public void delete(long number) throws IOException {
    FileTrees.delete(path(number));
  }

  /** The numbers of all host files and overlays. */
  public Set<Long> numbers() throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .map(entry -> String.valueOf(entry.getFileName()))
          .filter(name -> NUMBER.matcher(name).matches())
          .map(Long::valueOf)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  public record Space(long freeBytes, long allBytes) {}

  public Space space() throws IOException {
    return new Space(freeBytes(), disk.getTotalSpace());
  }

  /** The space for writes. */
  public long freeBytes() throws IOException {
    return Math.max(0, usableBytes() - reservedBytes);
  }

  /** The free space including the reserve. */
  public long usableBytes() throws IOException {
    return disk.getUsableSpace();
  }

  /** Sets what to run, with the number of bytes, before a write is refused. */
  public void onShortage(IoConsumer<Long> action) {
    makeRoom = action;
  }

  /** Call before writing, without any lock; throws {@link ErrnoException} if the disk is full. */
  void requireRoom(long bytes) throws IOException {
    if (freeBytes() >= bytes) {
      return;
    }
    makeRoom.accept(bytes);
    if (freeBytes() < bytes) {
      throw new ErrnoException(ErrnoException.ENOSPC);
    }
  }
}
