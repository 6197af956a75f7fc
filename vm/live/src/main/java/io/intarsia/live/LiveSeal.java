package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.store.crypt.ColumnSeal;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the text files beside an overlay, if the store is encrypted. Specified in
 * docs/internals/formats/encryption.md.
 */
public record LiveSeal(StoreKeys keys) {
  public static final LiveSeal NONE = new LiveSeal(StoreKeys.none());

  private static final String PREFIX = "intarsia-sealed ";

  public static LiveSeal of(LibraryServices library) throws IOException {
    return new LiveSeal(library.liveRecords().storeKeys());
  }

  /** What to write to the file with this name. */
  String seal(String name, String text) throws IOException {
    if (!(keys instanceof KeyRing ring)) {
      return text;
    }
    int epoch = ring.epochToWrite();
    return PREFIX + epoch + " " + ColumnSeal.of(ring, epoch).seal(name, text) + "\n";
  }

  /**
   * Null if the file is damaged. Plain text, as in files of release 0.8.0, is returned as it is.
   */
  @Nullable String open(String name, String stored) throws IOException {
    if (!stored.startsWith(PREFIX)) {
      return stored;
    }
    String[] words = stored.strip().split(" ", -1);
    if (words.length != 3 || !(keys instanceof KeyRing ring)) {
      return null;
    }
    try {
      int epoch = Integer.parseInt(words[1]);
      return epoch < 1 || (epoch > ring.epoch() && epoch > ring.epochNow())
          ? null
          : ColumnSeal.of(ring, epoch).open(name, words[2]);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
