package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.session.RandomId;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The store header. Specified in docs/internals/formats/store.md.
 *
 * @param id 32 random hexadecimal digits, assigned at creation
 * @param options the options chosen at creation
 * @param isEncrypted whether the other files are encrypted
 */
public record StoreHeader(String id, StoreOptions options, boolean isEncrypted) {
  private static final int ID_LENGTH = 16;

  /** Returns null if the header and its copy are both missing or damaged. */
  public static @Nullable StoreHeader stored(BlobStore raw) throws IOException {
    try {
      return StoreHeaderFile.read(raw);
    } catch (NoSuchFileException | StoreException e) {
      return null;
    }
  }

  public byte[] idBytes() {
    return HexFormat.of().parseHex(id);
  }

  static String randomId() {
    return HexFormat.of().formatHex(RandomId.bytes(FileSystems.getDefault(), ID_LENGTH));
  }

  public int chunkSize() {
    return options.chunkSize();
  }
}
