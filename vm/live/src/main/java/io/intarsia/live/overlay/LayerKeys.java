package io.intarsia.live.overlay;

import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The keys of an overlay's layers. After a rotation they depend on the store's data key, because
 * the overlay's own key is in every old copy of the store. Thread-safe.
 */
public final class LayerKeys {
  private final byte[] overlayKey;
  private final StoreKeys store;

  /**
   * @param overlayKey 64 bytes, or empty for no encryption
   */
  public LayerKeys(byte[] overlayKey, StoreKeys store) {
    if (overlayKey.length != 0 && overlayKey.length != BlockCipher.KEY_BYTES) {
      throw new IllegalArgumentException("a key must be 64 bytes long or empty");
    }
    this.overlayKey = overlayKey.clone();
    this.store = store;
  }

  /** For an overlay that follows no rotation. */
  static LayerKeys fixed(byte[] overlayKey) {
    return new LayerKeys(overlayKey, StoreKeys.none());
  }

  boolean areEmpty() {
    return overlayKey.length == 0;
  }

  /** The epoch of the store's newest data key; 1 without encryption. */
  int newestEpoch() throws IOException {
    return store instanceof KeyRing ring ? ring.epochToWrite() : 1;
  }

  byte[] of(int epoch) throws IOException {
    if (epoch == 1) {
      return overlayKey;
    }
    if (!(store instanceof KeyRing ring)) {
      throw new IOException("the overlay is encrypted, but the store is not");
    }
    return ByteBuffer.allocate(BlockCipher.KEY_BYTES)
        .put(ring.derive(epoch, overlayKey, "intarsia 1 layer data"))
        .put(ring.derive(epoch, overlayKey, "intarsia 1 layer tweak"))
        .array();
  }

  /** Identifies the key of an epoch, since XTS would decrypt with a wrong one. */
  long check(int epoch) throws IOException {
    return epoch > 1 && store instanceof KeyRing ring
        ? ByteBuffer.wrap(ring.derive(epoch, overlayKey, "intarsia 1 layer check")).getLong()
        : 0;
  }
}
