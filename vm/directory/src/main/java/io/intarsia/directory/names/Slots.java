package io.intarsia.directory.names;

import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a checkpoint holds the data of small files. The table is empty outside checkpoints. */
public record Slots(Names names) {
  /** The value of {@link Slot#modified} if the host file cannot show whether the data changed. */
  public static final long UNKNOWN = -1;

  /**
   * @param start the offset in the checkpoint's disk
   * @param written the number of the host file that the data was read from
   * @param modified that file's modification time in Unix nanoseconds, or {@link #UNKNOWN}
   */
  public record Slot(long node, long start, long size, long written, long modified) {}

  public @Nullable Slot find(long node) throws IOException {
    return names.sql().first("SELECT * FROM slot WHERE node = ?", Slots::read, node);
  }

  private static Slot read(ResultSet row) throws SQLException {
    return new Slot(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5));
  }

  /** The ranges of all slots, widened to multiples of {@code unitBytes}. */
  public RangeList ranges(long unitBytes) throws IOException {
    return names
        .sql()
        .query(
            "SELECT start, size FROM slot WHERE size > 0 ORDER BY start",
            rows -> {
              RangeList all = new RangeList();
              while (rows.next()) {
                long start = rows.getLong(1);
                all.add(start, start + Math.ceilDiv(rows.getLong(2), unitBytes) * unitBytes);
              }
              return all;
            });
  }

  public void add(List<Slot> slots) throws IOException {
    names.changeQuietly(() -> {
      for (Slot slot : slots) {
        names
            .sql()
            .update(
                "INSERT INTO slot VALUES (?, ?, ?, ?, ?)",
                slot.node(),
                slot.start(),
                slot.size(),
                slot.written(),
                slot.modified());
      }
      return slots;
    });
  }

  public void clear() throws IOException {
    names.changeQuietly(() -> names.sql().update("DELETE FROM slot"));
  }
}
