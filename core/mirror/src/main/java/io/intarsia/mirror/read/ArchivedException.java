package io.intarsia.mirror.read;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.StoreFile;

/** A file is in an archive storage class. Retrying does not help, and the file is not damaged. */
public final class ArchivedException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public ArchivedException(String mirror, String file) {
    super(
        ("%s in the mirror %s is in an archive storage class; thaw %s, wait until the provider has finished, and try again."
                + " On S3, run: rclone backend restore %s --include '%s' -o priority=Standard -o lifetime=7")
            .formatted(
                file,
                mirror,
                isData(file) ? "packs/ and heal/" : "all its files",
                ShellQuoting.of(mirror),
                isData(file) ? "/{packs,heal}/**" : "/**"));
  }

  private static boolean isData(String file) {
    return StoreFile.PACK.matches(file) || StoreFile.PARITY.matches(file);
  }
}
