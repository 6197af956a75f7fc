package io.intarsia.library.repair;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.ServiceText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;

/** Recognizes the intact copy of a small file by what its damage has left. */
final class FileRemains {
  /** Covers the checksum or, in an encrypted store, the authentication tag. */
  private static final int END_BYTES = 16;

  private static final int MAX_BYTES = 2 * ServiceText.MAX_FILE_BYTES;

  private FileRemains() {}

  /** Whether the stored files end with the same checksum, or differ in nothing else. */
  static boolean match(StoreBackend store, String damaged, StoreBackend source, String intact)
      throws IOException {
    try {
      byte[] own = Blobs.readAll(store.blobs(), damaged, MAX_BYTES);
      byte[] other = Blobs.readAll(source.blobs(), intact, MAX_BYTES);
      int end = other.length - END_BYTES;
      // The settings' checksum is shorter, so only half as many bytes are sure to hold no content.
      int content = ServicePaths.matches(intact) ? end : other.length - Long.BYTES;
      return own.length >= other.length
          && (Arrays.equals(own, end, other.length, other, end, other.length)
              || (own.length == other.length && Arrays.equals(own, 0, content, other, 0, content)));
    } catch (NoSuchFileException | DamagedException e) {
      return false;
    }
  }
}
