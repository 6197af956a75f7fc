package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows of the table {@code live_image}, which a catalog has from its first live image on. */
final class LiveRows {
  /** The column by which live images are found. */
  static final String NAME = "live_image.name";

  private static final String OWNER = "live_image.owner";

  static final String SELECT =
      """
      SELECT id, name, owner, created_millis, virtual_bytes, base_image_id, base_number,
        base_manifest, base_disk, first_layer, row_check
      FROM live_image
      """;

  private LiveRows() {}

  static boolean exist(Database database) throws CatalogException {
    return Schema.CURRENT.number(database) >= Schema.LIVE_IMAGES;
  }

  /** Appends {@code rest} to the query. */
  static List<LiveEntry> select(Database database, String rest, @Nullable Object... parameters)
      throws CatalogException {
    return exist(database)
        ? database.list(LiveRows::read, SELECT + rest, parameters)
        : new ArrayList<>();
  }

  static LiveEntry read(Rows rows) throws CatalogException {
    long id = rows.integer(1);
    String owner = rows.sealed(3, Sealed.context(OWNER, id));
    long size = rows.integer(5);
    if (rows.hidesNumbers()) {
      size = rows.hidden(owner, 1)[0];
      owner = HiddenNumbers.text(owner, 1);
    }
    LiveEntry live =
        new LiveEntry(
            id, rows.sealed(2, NAME), owner, rows.time(4), size, base(rows), rows.integer(10));
    rows.requireCheck(11, CanonicalRow.live(live));
    return live;
  }

  private static @Nullable LiveBase base(Rows rows) throws CatalogException {
    Long image = rows.integerOrNull(6);
    if (image == null) {
      return null;
    }
    long disk = rows.integer(9);
    if (disk < 0 || disk > Integer.MAX_VALUE) {
      throw rows.damaged("a disk number is out of range");
    }
    return new LiveBase(Versions.id(rows, image, rows.integer(7)), rows.fingerprint(8), (int) disk);
  }

  static void insert(Database database, LiveEntry live) throws CatalogException {
    LiveBase base = live.base();
    boolean plain = database.cipher().isPlain();
    String owner = plain ? live.owner() : HiddenNumbers.join(live.owner(), live.virtualBytes());
    database.updateOne(
        "INSERT INTO live_image VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        live.id(),
        Sealed.lookUp(NAME, live.name()),
        Sealed.of(OWNER, live.id(), owner),
        live.created().toEpochMilli(),
        plain ? live.virtualBytes() : 0L,
        base == null ? null : (Long) base.version().imageId(),
        base == null ? null : (Long) base.version().number(),
        base == null ? null : base.manifest(),
        base == null ? null : (Long) (long) base.disk(),
        live.firstLayer(),
        database.check(CanonicalRow.live(live)));
  }

  static void delete(Database database, long id) throws CatalogException {
    database.updateOne("DELETE FROM live_image WHERE id = ?", id);
  }
}
