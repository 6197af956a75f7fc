package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The table {@code live_group}, which has the record that last grouped each live image. */
final class GroupRows {
  static final String SELECT =
      "SELECT live_id, record_number, row_check FROM live_group ORDER BY live_id";

  private record Row(long live, long group) {
    CanonicalRow canonical() {
      return CanonicalRow.liveGroup(live, group);
    }
  }

  private GroupRows() {}

  private static boolean exist(Database database) throws CatalogException {
    return Schema.CURRENT.number(database) >= Schema.GROUPS;
  }

  static List<List<Long>> groups(Database database) throws CatalogException {
    Map<Long, List<Long>> groups = new TreeMap<>();
    if (exist(database)) {
      for (Row row : database.list(GroupRows::read, SELECT)) {
        groups.computeIfAbsent(row.group(), _ -> new ArrayList<>()).add(row.live());
      }
    }
    return groups.values().stream().filter(members -> members.size() > 1).toList();
  }

  static void put(Database database, long live, long recordNumber) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.GROUPS);
    database.updateOne(
        "INSERT OR REPLACE INTO live_group VALUES (?, ?, ?)",
        live,
        recordNumber,
        database.check(new Row(live, recordNumber).canonical()));
  }

  static void delete(Database database, long live) throws CatalogException {
    if (exist(database)) {
      database.update("DELETE FROM live_group WHERE live_id = ?", live);
    }
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    return read(rows).canonical();
  }

  private static Row read(Rows rows) throws CatalogException {
    Row row = new Row(rows.integer(1), rows.integer(2));
    rows.requireCheck(3, row.canonical());
    return row;
  }
}
