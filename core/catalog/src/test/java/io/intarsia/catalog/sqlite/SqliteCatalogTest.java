package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogContract;
import io.intarsia.catalog.CatalogException;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SqliteCatalogTest extends CatalogContract {
  @Override
  protected Catalog empty() throws CatalogException {
    return SqliteCatalogs.temporary(CatalogCipher.none());
  }
}
