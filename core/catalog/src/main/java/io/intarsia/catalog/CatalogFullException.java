package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** The catalog's file system is out of space. */
public final class CatalogFullException extends CatalogException {
  public CatalogFullException(String file, @Nullable Throwable cause) {
    super(
        "no space left for "
            + file
            + ": remove unneeded versions with 'intarsia remove --purge' and run 'intarsia gc', which work even"
            + " on a full disk",
        cause);
  }
}
