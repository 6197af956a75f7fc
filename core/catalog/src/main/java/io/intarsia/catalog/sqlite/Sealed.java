package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.VersionId;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A text to be encrypted in the context given to {@link CatalogCipher#seal}. */
record Sealed(String context, @Nullable String value) {
  /** A searchable text, encrypted identically in every row. */
  static Sealed lookUp(String column, @Nullable String value) {
    return new Sealed(column, value);
  }

  /** A text of the row of an image. */
  static Sealed of(String column, long imageId, @Nullable String value) {
    return new Sealed(context(column, imageId), value);
  }

  /** A text of a row of a version. */
  static Sealed of(String column, VersionId id, @Nullable String value) {
    return new Sealed(context(column, id), value);
  }

  /** The bytes themselves, or their encrypted digits. */
  static Object bytes(CatalogCipher cipher, String context, byte[] value) {
    return cipher.isPlain() ? value : new Sealed(context, HexFormat.of().formatHex(value));
  }

  static String context(String column, long imageId) {
    return column + "/" + imageId;
  }

  static String context(String column, VersionId id) {
    return column + "/" + id.imageId() + "/" + id.number();
  }
}
