package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** The catalog's file system is out of space. */
public final class CatalogFullException extends CatalogException {
  public CatalogFullException(String file, @Nullable Throwable cause) {
    super(
        "no space left for "
            + file
            + ": remove versions that are no longer needed and run 'intarsia gc', which works even"
            + " on a full disk",
        cause);
  }
}
