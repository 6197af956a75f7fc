package io.intarsia.directory.names;

import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a checkpoint has the data of files without a stored content. Empty outside checkpoints. */
public record Slots(Names names) {
  /** The value of {@link Slot#modified} if the host file cannot show whether the data changed. */
  public static final long UNKNOWN = -1;

  /**
   * @param start the offset in the checkpoint's disk
   * @param written the number of the host file that the data was read from
   * @param modified that file's modification time in Unix nanoseconds, or {@link #UNKNOWN}
   * @param version if not 0, the data is the start of this version instead
   */
  public record Slot(
      long node, long start, long size, long written, long modified, int version, String manifest) {
    public static Slot inDisk(long node, long start, long size, long written, long modified) {
      return new Slot(node, start, size, written, modified, 0, "");
    }

    public static Slot inVersion(long node, long size, StoredContent content) {
      return new Slot(node, 0, size, 0, UNKNOWN, content.version(), content.manifest());
    }

    /** The same data for the file that has replaced this one. */
    public Slot forNode(long other) {
      return new Slot(other, start, size, written, modified, version, manifest);
    }
  }

  public @Nullable Slot find(long node) throws IOException {
    return names.sql().first("SELECT * FROM slot WHERE node = ?", Slots::read, node);
  }

  private static Slot read(ResultSet row) throws SQLException {
    return new Slot(
        row.getLong(1),
        row.getLong(2),
        row.getLong(3),
        row.getLong(4),
        row.getLong(5),
        row.getInt(6),
        row.getString(7));
  }

  /** The ranges of all slots, widened to multiples of {@code unitBytes}. */
  public RangeList ranges(long unitBytes) throws IOException {
    return names
        .sql()
        .query(
            "SELECT DISTINCT start, size FROM slot WHERE size > 0 AND version = 0 ORDER BY start",
            rows -> {
              RangeList all = new RangeList();
              while (rows.next()) {
                long start = rows.getLong(1);
                all.add(start, start + Math.ceilDiv(rows.getLong(2), unitBytes) * unitBytes);
              }
              return all;
            });
  }

  public List<Integer> versions() throws IOException {
    return names
        .sql()
        .list("SELECT DISTINCT version FROM slot WHERE version <> 0", row -> row.getInt(1));
  }

  /** A node keeps its first slot. */
  public void add(Collection<Slot> slots) throws IOException {
    names.changeQuietly(() -> {
      for (Slot slot : slots) {
        names
            .sql()
            .update(
                "INSERT OR IGNORE INTO slot VALUES (?, ?, ?, ?, ?, ?, ?)",
                slot.node(),
                slot.start(),
                slot.size(),
                slot.written(),
                slot.modified(),
                slot.version(),
                slot.manifest());
      }
      return slots;
    });
  }

  public void clear() throws IOException {
    names.changeQuietly(() -> names.sql().update("DELETE FROM slot"));
  }
}
