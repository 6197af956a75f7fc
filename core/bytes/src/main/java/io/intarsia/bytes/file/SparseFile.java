package io.intarsia.bytes.file;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.bytes.linux.Linux;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A fixed-length file with positional I/O and hole punching, which survives interrupts.
 * Thread-safe, except that no call may overlap or follow {@link #close}. Failures are {@link
 * FileSystemException}s with the system's reason.
 */
public final class SparseFile implements Closeable {
  /** Small enough for malloc to serve it without a system call. */
  private static final int MAX_TRANSFER = 1 << 16;

  /** Syncing on a virtual thread would pin its carrier thread. */
  private static final ExecutorService SYNCS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("sync-", 0).factory());

  private final Path path;
  private final long size;
  private final int descriptor;
  private final boolean hasReliableHoles;

  private SparseFile(Path path, long size, int descriptor) {
    this.path = path;
    this.size = size;
    this.descriptor = descriptor;
    this.hasReliableHoles = HostFileSystem.hasReliableHoles(Linux.fileSystemType(descriptor));
  }

  /** Creates and syncs an empty sparse file, but does not sync its directory. */
  public static void create(Path path, long size) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(size);
      file.getFD().sync();
    }
  }

  /** Opens a file or a block device for reading and writing. */
  public static SparseFile open(Path path) throws IOException {
    int descriptor = Linux.open(path, Linux.O_RDWR);
    if (descriptor < 0) {
      throw Linux.failure(path, descriptor);
    }
    return new SparseFile(path, Linux.lseek(descriptor, 0, Linux.SEEK_END), descriptor);
  }

  /** Excludes QEMU and other callers until closed; returns false if one has the file. */
  public boolean lock() {
    return OpenForWriting.lock(descriptor);
  }

  public long size() {
    return size;
  }

  /** Bytes of a file that are not holes, as reported by its file system. */
  public static long usedBytes(Path path) throws IOException {
    try (SparseFile file = open(path)) {
      long bytes = 0;
      for (long at = file.nextData(0); at < file.size; ) {
        long hole = file.nextHole(at);
        bytes += hole - at;
        at = file.nextData(hole);
      }
      return bytes;
    }
  }

  /** Reads exactly {@code length} bytes. */
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(Math.min(length, MAX_TRANSFER));
      int done = 0;
      while (done < length) {
        long wanted = Math.min(length - done, MAX_TRANSFER);
        long count = Linux.pread(descriptor, buffer, wanted, offset + done);
        if (count == 0) {
          throw new OutOfRangeException(path.toString(), offset, length, size);
        }
        if (succeeded(count)) {
          MemorySegment.copy(
              buffer, ValueLayout.JAVA_BYTE, 0, target, targetOffset + done, (int) count);
          done += (int) count;
        }
      }
    }
  }

  /** Writes exactly {@code length} bytes. After a failure any part of them may be written. */
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(Math.min(length, MAX_TRANSFER));
      int done = 0;
      while (done < length) {
        int wanted = Math.min(length - done, MAX_TRANSFER);
        MemorySegment.copy(source, sourceOffset + done, buffer, ValueLayout.JAVA_BYTE, 0, wanted);
        long count = Linux.pwrite(descriptor, buffer, wanted, offset + done);
        if (succeeded(count)) {
          done += (int) count;
        }
      }
    }
  }

  /** Fills a buffer from its position to its limit, and changes neither. */
  public void read(long offset, ByteBuffer target) throws IOException {
    if (!target.isDirect()) {
      read(offset, target.array(), target.arrayOffset() + target.position(), target.remaining());
      return;
    }
    MemorySegment buffer = MemorySegment.ofBuffer(target);
    for (long done = 0; done < buffer.byteSize(); ) {
      long left = buffer.byteSize() - done;
      long count = Linux.pread(descriptor, buffer.asSlice(done), left, offset + done);
      if (count == 0) {
        throw new OutOfRangeException(path.toString(), offset, buffer.byteSize(), size);
      }
      done += succeeded(count) ? count : 0;
    }
  }

  /** Writes a buffer from its position to its limit, and changes neither. */
  public void write(long offset, ByteBuffer source) throws IOException {
    if (!source.isDirect()) {
      write(offset, source.array(), source.arrayOffset() + source.position(), source.remaining());
      return;
    }
    MemorySegment buffer = MemorySegment.ofBuffer(source);
    for (long done = 0; done < buffer.byteSize(); ) {
      long left = buffer.byteSize() - done;
      long count = Linux.pwrite(descriptor, buffer.asSlice(done), left, offset + done);
      done += succeeded(count) ? count : 0;
    }
  }

  /** Starts to write a range to the disk, which shortens a later {@link #sync}. */
  public void startWriteback(long offset, long length) {
    Linux.startWriteback(descriptor, offset, length);
  }

  /** Makes a range read as zeros, and gives its space back where the file system can do that. */
  public void punch(long offset, long length) throws IOException {
    if (!punchHole(offset, length)) {
      byte[] zeros = new byte[(int) Math.min(length, MAX_TRANSFER)];
      for (long done = 0; done < length; done += zeros.length) {
        write(offset + done, zeros, 0, (int) Math.min(length - done, zeros.length));
      }
    }
  }

  /** Turns a range into a hole; returns false if the file system cannot punch or report holes. */
  public boolean tryFree(long offset, long length) throws IOException {
    return hasReliableHoles && punchHole(offset, length);
  }

  private boolean punchHole(long offset, long length) throws IOException {
    int result = Linux.punchHole(descriptor, offset, length);
    if (result == -Linux.EOPNOTSUPP || result == -Linux.ENOSYS) {
      return false;
    }
    return succeeded(result) || punchHole(offset, length);
  }

  /** Syncs all earlier writes. Never retry a failure: the kernel may have dropped the data. */
  public void sync() throws SyncFailedException {
    WorkCounter.SPARSE_FILE_SYNCS.add(1);
    int result =
        Thread.currentThread().isVirtual()
            ? CompletableFuture.supplyAsync(() -> Linux.fdatasync(descriptor), SYNCS).join()
            : Linux.fdatasync(descriptor);
    if (result < 0) {
      throw new SyncFailedException(Linux.failure(path, result).getMessage());
    }
  }

  public long nextData(long offset) throws IOException {
    return hasReliableHoles && offset < size
        ? seek(offset, Linux.SEEK_DATA)
        : Math.min(offset, size);
  }

  public long nextHole(long offset) throws IOException {
    return hasReliableHoles && offset < size ? seek(offset, Linux.SEEK_HOLE) : size;
  }

  private long seek(long offset, int whence) throws IOException {
    long found = Linux.lseek(descriptor, offset, whence);
    if (found == -Linux.ENXIO) {
      return size;
    }
    if (found == -Linux.EINVAL || found == -Linux.EOPNOTSUPP) {
      return whence == Linux.SEEK_DATA ? offset : size;
    }
    if (found < 0) {
      throw Linux.failure(path, found);
    }
    return Math.min(found, size);
  }

  /** Returns false if a signal interrupted the call, which must then be repeated. */
  private boolean succeeded(long result) throws IOException {
    if (result < 0 && result != -Linux.EINTR) {
      throw Linux.failure(path, result);
    }
    return result >= 0;
  }

  @Override
  public void close() {
    Linux.close(descriptor);
  }
}
