package io.intarsia.store.crypt;

import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** What can be determined about the files of an encrypted store without its key. */
public final class EncryptedFiles {
  /** The key file and its copy. */
  public static final List<String> KEY_FILES = List.of(KeyFile.KEY, KeyFile.COPY);

  /** Orders the files of a blob that is being re-encrypted, the oldest first. */
  public static final Comparator<String> BY_EPOCH = Comparator.comparingInt(SealedFiles::epoch);

  private EncryptedFiles() {}

  /** Throws if one of {@link #KEY_FILES} is missing, damaged or of an unknown version. */
  public static void checkKeyFile(BlobStore raw, String file) throws IOException {
    KeyFile.read(raw, file);
  }

  /** The epoch of the data key that a sealed file is encrypted with. */
  public static int epoch(BlobStore raw, String file) throws IOException {
    try (Blob blob = raw.open(file)) {
      return SealedLayout.epoch(SealedBlobs.header(file, blob));
    }
  }

  /** The blob in a file: its name without the key epoch that re-encryption adds. */
  public static String blobKey(String file) {
    return SealedFiles.key(file);
  }

  /** Whether some bytes are what damage has left of a sealed file, and not sealed separately. */
  public static boolean isDamagedCopy(byte[] found, byte[] original) {
    return SealedLayout.isDamagedCopy(found, original);
  }
}
