package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** The catalog was opened read-only, or this process cannot write to it. */
public final class CatalogReadOnlyException extends CatalogException {
  public CatalogReadOnlyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
