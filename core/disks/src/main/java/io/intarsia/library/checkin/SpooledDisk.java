package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.TemporaryFile;
import io.intarsia.store.crypt.ScratchCipher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;

/** A streamed disk in a temporary file, which is deleted on close. */
final class SpooledDisk extends ForwardingSource {
  private final ByteSource file;
  private final TemporaryFile temporary;

  private SpooledDisk(ByteSource file, TemporaryFile temporary) {
    super(file);
    this.file = file;
    this.temporary = temporary;
  }

  /** Spools a non-empty stream to a new sparse file, which is closed with this or on failure. */
  static SpooledDisk write(
      InputStream in, TemporaryFile temporary, String description, Progress progress)
      throws IOException {
    try {
      Spool.write(in, temporary, progress);
      if (Files.size(temporary.path()) == 0) {
        throw new LibraryException(
            description
                + " contains no data: check whether the program supplying the disk image failed");
      }
      FileSource file = FileSource.open(temporary.path(), description);
      ScratchCipher cipher = temporary.cipher();
      return new SpooledDisk(cipher == null ? file : new EncryptedSpool(file, cipher), temporary);
    } catch (IOException | RuntimeException e) {
      temporary.close();
      throw e;
    }
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    file.read(offset, target, targetOffset, length);
  }

  @Override
  public void close() throws IOException {
    try (temporary) {
      file.close();
    }
  }
}
