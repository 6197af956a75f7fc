package io.intarsia.catalog;

/** Encrypts catalog values deterministically per context, so they can be looked up. Thread-safe. */
public interface CatalogCipher {
  /** No encryption; detects only accidental damage. */
  static CatalogCipher none() {
    return PlainCatalog.INSTANCE;
  }

  /** Whether values are stored unencrypted. */
  boolean isPlain();

  /** The context names the column and, for values that are not looked up, the row. */
  String seal(String context, String value);

  /** Throws {@link IllegalArgumentException} unless {@link #seal} made it in this context. */
  String open(String context, String sealed);

  /** The checksum of a row. */
  long check(String line);
}
