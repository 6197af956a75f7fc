package io.intarsia.library.checkin;

import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FullWrites;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.TemporaryFile;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.crypt.ScratchCipher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Copies a streamed disk to a sparse temporary file. */
public final class Spool {
  /** The unit in which data is written or skipped. */
  static final int STEP_BYTES = 1 << 16;

  /** The number of bytes written between checks of the free space. */
  private static final long CHECK_INTERVAL_BYTES = 32L << 20;

  /** The free space to leave for others. */
  private static final long RESERVE_BYTES = 64L << 20;

  private final Path path;
  private final @Nullable ScratchCipher cipher;
  private final FileChannel out;
  private long bytesSinceCheck = CHECK_INTERVAL_BYTES;

  private Spool(Path path, @Nullable ScratchCipher cipher, FileChannel out) {
    this.path = path;
    this.cipher = cipher;
    this.out = out;
  }

  /**
   * Copies a whole stream.
   *
   * @param file must not exist yet; it is not deleted on failure
   * @throws LibraryException if there is not enough space, or the stream exceeds the maximum disk
   *     size
   */
  static void write(InputStream in, TemporaryFile file, Progress progress) throws IOException {
    try (FileChannel out =
        FileChannel.open(file.path(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      DirectoryOwner.give(file.path());
      new Spool(file.path(), file.cipher(), out).copy(in, progress);
    }
  }

  /** Copies a whole stream to a new file outside the store. */
  public static void write(InputStream in, Path file, Progress progress) throws IOException {
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new Spool(file, null, out).copy(in, progress);
    }
  }

  private void copy(InputStream in, Progress progress) throws IOException {
    byte[] step = new byte[STEP_BYTES];
    long size = 0;
    for (int n = in.readNBytes(step, 0, step.length);
        n > 0;
        n = in.readNBytes(step, 0, step.length)) {
      // a short last step is never a hole; see EncryptedSpool
      if (n < STEP_BYTES || !Zeros.isZero(step, 0, n)) {
        put(size, step, n);
      }
      size += n;
      requireWithinMaximum(size);
      progress.advance(n);
    }
    if (size > out.size()) {
      out.write(ByteBuffer.wrap(new byte[1]), size - 1);
    }
  }

  private void put(long offset, byte[] step, int length) throws IOException {
    bytesSinceCheck += length;
    if (bytesSinceCheck > CHECK_INTERVAL_BYTES) {
      requireFreeSpace();
      bytesSinceCheck = 0;
    }
    if (cipher != null) {
      cipher.apply(offset, step, 0, length);
    }
    try {
      FullWrites.write(out, ByteBuffer.wrap(step, 0, length), offset);
    } catch (IOException e) {
      throw DirectoryBlobs.translate("tmp/" + path.getFileName(), e);
    }
  }

  /** Queries through the file, because the JDK finds no mount point inside a chroot. */
  private void requireFreeSpace() throws LibraryException {
    if (path.toFile().getUsableSpace() < CHECK_INTERVAL_BYTES + RESERVE_BYTES) {
      throw new LibraryException(
          "not enough space in '"
              + path.getParent()
              + "' for a temporary copy of the disk; free some space and try again");
    }
  }

  /** Zeros take no space, but an endless stream of them would take forever. */
  private static void requireWithinMaximum(long size) throws LibraryException {
    if (size > BlockMap.MAX_DISK_BYTES) {
      throw new LibraryException("the disk is too large; the maximum disk size is 1 PiB");
    }
  }
}
