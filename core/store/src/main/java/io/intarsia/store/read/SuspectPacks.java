package io.intarsia.store.read;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/**
 * The packs in which a read has failed since the last verification: the directory {@code suspects}
 * of docs/internals/formats/damage.md. Each pack has its own file, so readers need no lock.
 */
public final class SuspectPacks {
  private static final String PREFIX = "suspects/";
  private static final String SUFFIX = ".mark";

  private final BlobStore raw;

  public SuspectPacks(BlobStore raw) {
    this.raw = raw;
  }

  /** Records a pack. Does nothing if the store cannot be written. */
  public synchronized void add(PackId pack) {
    try {
      if (!raw.exists(key(pack))) {
        raw.replace(key(pack), BlobStore.ABSENT, new byte[] {'\n'});
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot mark a pack as suspect", e);
      return; // the reader reports the damage itself, which matters more than this error
    }
  }

  public Set<PackId> list() throws IOException {
    Set<PackId> packs = new HashSet<>();
    for (String key : raw.list(PREFIX)) {
      String name = key.substring(PREFIX.length());
      if (name.matches("[0-9a-f]{24}\\" + SUFFIX)) {
        packs.add(
            new PackId(
                HexFormat.fromHexDigitsToLong(name, 0, 16), HexFormat.fromHexDigits(name, 16, 24)));
      }
    }
    return packs;
  }

  /** Forgets packs that have been verified. */
  public void remove(Set<PackId> packs) throws IOException {
    for (PackId pack : list()) {
      if (packs.contains(pack)) {
        raw.delete(key(pack));
      }
    }
  }

  private static String key(PackId pack) {
    return PREFIX + pack + SUFFIX;
  }
}
