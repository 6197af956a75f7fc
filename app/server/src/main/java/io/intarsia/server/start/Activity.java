package io.intarsia.server.start;

import io.intarsia.library.Library;
import io.intarsia.library.history.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The change log as the pages show it, with one row for each thing that a user did. */
final class Activity {
  private Activity() {}

  /** Newest first. A commit is logged as a check-in and a change of the live image. */
  static List<LogEntry> of(Library library) throws IOException {
    return since(library, null);
  }

  /** The newest rows. The whole log is read only if the last week has too few. */
  static List<LogEntry> latest(Library library, int count) throws IOException {
    List<LogEntry> recent = since(library, Instant.now().minus(Duration.ofDays(7)));
    // The oldest row may be half of a commit.
    return (recent.size() > count ? recent : of(library)).stream().limit(count).toList();
  }

  private static List<LogEntry> since(Library library, @Nullable Instant time) throws IOException {
    List<LogEntry> rows = new ArrayList<>();
    Map<String, Integer> checkIns = new HashMap<>(); // by the detail that their commit would have
    for (LogEntry entry : library.log(null, time)) {
      Integer row = entry.action().equals("commit") ? checkIns.remove(entry.detail()) : null;
      if (row != null) {
        rows.set(row, asCommit(rows.get(row), entry.image()));
        continue;
      }
      if (entry.action().equals("checkin")) {
        checkIns.put("on " + entry.image() + "@" + entry.version(), rows.size());
      }
      rows.add(entry);
    }
    return rows.reversed();
  }

  private static LogEntry asCommit(LogEntry checkIn, String live) {
    String detail = "from " + live + (checkIn.detail() == null ? "" : ": " + checkIn.detail());
    return new LogEntry(
        checkIn.record(),
        checkIn.time(),
        checkIn.user(),
        "commit",
        checkIn.image(),
        checkIn.version(),
        detail);
  }
}
