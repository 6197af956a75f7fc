package io.intarsia.catalog;

/** The catalog is outdated or empty, and cannot be upgraded because it was opened read-only. */
public final class CatalogTooOldException extends CatalogException {
  public CatalogTooOldException(String message) {
    super(message, null);
  }
}
