package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Caches images during a walk over many versions. */
public final class ImagesById {
  /** A walk that meets so many images reads all of them in one query. */
  private static final int MANY = 200;

  private final Catalog catalog;
  private final Map<Long, @Nullable Image> known = new HashMap<>();

  public ImagesById(Catalog catalog) {
    this.catalog = catalog;
  }

  public ImagesById(Catalog catalog, Map<Long, Image> all) {
    this(catalog);
    known.putAll(all);
  }

  public @Nullable Image get(long id) throws CatalogException {
    if (known.size() == MANY && !known.containsKey(id)) {
      catalog.images().forEach(image -> known.putIfAbsent(image.id(), image));
    }
    if (!known.containsKey(id)) {
      known.put(id, catalog.image(id));
    }
    return known.get(id);
  }
}
