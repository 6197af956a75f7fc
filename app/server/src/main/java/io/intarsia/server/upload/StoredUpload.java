package io.intarsia.server.upload;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An upload's stored metadata. Public for the JSON writer.
 *
 * @param key encrypts the data before the first of the {@code laterKeys}
 * @param images the images that the creating token was limited to; empty for all
 * @param laterKeys in the order of their offsets; null if there are none
 */
public record StoredUpload(
    String id,
    String owner,
    long length,
    String metadata,
    byte[] key,
    Set<String> images,
    @Nullable List<LaterKey> laterKeys) {

  /**
   * Encrypts the data from an offset on, because an old copy of the store has the earlier keys.
   *
   * @param dataKey the number of the store's data key when this one was made
   */
  public record LaterKey(long offset, int dataKey, byte[] key) {}

  private List<LaterKey> later() {
    return laterKeys == null ? List.of() : laterKeys;
  }

  /** Whether data that is appended at this offset needs a new key. A crash may shorten the file. */
  boolean needsKey(long offset, int dataKey) {
    return later().isEmpty()
        ? dataKey > 1
        : dataKey > later().getLast().dataKey || offset < later().getLast().offset;
  }

  StoredUpload withNewKey(long offset, int dataKey) {
    List<LaterKey> keys = new ArrayList<>(later());
    keys.removeIf(each -> each.offset >= offset);
    keys.add(new LaterKey(offset, dataKey, KeyStream.newKey()));
    return new StoredUpload(id, owner, length, metadata, key, images, keys);
  }

  /** Encrypts or decrypts the bytes of this file offset, in place. */
  void applyKeys(long offset, byte[] bytes, int at, int count) {
    long end = offset + count;
    for (LaterKey each : later().reversed()) {
      long from = Math.max(offset, each.offset);
      if (from < end) {
        new KeyStream(each.key, from).apply(bytes, at + (int) (from - offset), (int) (end - from));
        end = from;
      }
    }
    new KeyStream(key, offset).apply(bytes, at, (int) (end - offset));
  }
}
