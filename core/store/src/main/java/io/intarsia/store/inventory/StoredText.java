package io.intarsia.store.inventory;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** The text of one checksummed file, or its damage; neither if the file does not exist. */
public record StoredText(@Nullable String text, @Nullable DamagedException damage) {
  public static final StoredText MISSING = new StoredText(null, null);

  public static StoredText read(BlobStore blobs, String file) throws IOException {
    try {
      byte[] bytes = Blobs.readAll(blobs, file, ServiceText.MAX_FILE_BYTES);
      return new StoredText(ServiceText.decode(file, bytes), null);
    } catch (NoSuchFileException e) {
      return MISSING;
    } catch (DamagedException e) {
      return new StoredText(null, e);
    }
  }

  public boolean exists() {
    return text != null || damage != null;
  }

  public @Nullable String digest() {
    return text == null ? null : Inventory.digest(text);
  }

  public @Nullable String textOrThrow() throws DamagedException {
    if (damage != null) {
      throw damage;
    }
    return text;
  }
}
