package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** A change contradicts the catalog, such as a duplicate name, and was not applied. */
public final class ChangeRefusedException extends CatalogException {
  public ChangeRefusedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
