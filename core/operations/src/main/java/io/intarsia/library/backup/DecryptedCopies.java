package io.intarsia.library.backup;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;

/** Keeps encrypted data out of plain stores, unless their administrator has chosen otherwise. */
public final class DecryptedCopies {
  public static final String REMEDY =
      "use a store created with 'intarsia init --encrypt', or run 'intarsia config accept.decrypted"
          + " on' for the plain store (see \"Plain copies\" in docs/reference/keys.md)";

  private DecryptedCopies() {}

  /**
   * @param source names the encrypted data, as in "the disk vda"
   */
  public static void requireAccepted(String source, BackupRecords destination) throws IOException {
    requireAccepted(source, destination.acceptsEncryptedSources());
  }

  /** The same for a destination that has been asked already, or is yet to be created. */
  public static void requireAccepted(String source, boolean isAccepted) throws LibraryException {
    if (!isAccepted) {
      throw new LibraryException(source + " is encrypted, but its copy would not be; " + REMEDY);
    }
  }
}
