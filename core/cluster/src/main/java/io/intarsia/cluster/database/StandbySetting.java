package io.intarsia.cluster.database;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that {@code synchronous_standby_names} protects flushed writes against a failover. */
public final class StandbySetting {
  /** Matches any client of replication, or names a program that only archives the log. */
  private static final Pattern NO_STANDBY =
      Pattern.compile("(?i)\\*|\\b(pg_receivewal|pg_receivexlog|barman_receive_wal)\\b");

  private static final String QUERY =
      "select current_setting('synchronous_standby_names'), exists (select from"
          + " pg_stat_replication)";

  private StandbySetting() {}

  /** Why a failover could lose flushed writes; null if it cannot, or if there is no standby. */
  public static @Nullable String problem(Database database) throws IOException {
    return database
        .query(QUERY, row -> Optional.ofNullable(problem(row.getString(1), row.getBoolean(2))))
        .getFirst()
        .orElse(null);
  }

  static @Nullable String problem(String names, boolean isReplicated) {
    if (names.isBlank()) {
      return isReplicated
          ? "its database is replicated asynchronously, so a failover can lose flushed writes"
          : null;
    }
    return NO_STANDBY.matcher(names).find()
        ? "with synchronous_standby_names = '"
            + names
            + "', a WAL archiver can confirm writes that no standby has"
        : null;
  }
}
