package io.intarsia.server.start;

import io.intarsia.library.LocalServices;
import io.intarsia.library.history.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The change log as the pages show it, with one row for each thing that a user did. */
final class Activity {
  private Activity() {}

  /** Newest first. */
  static List<LogEntry> of(LocalServices library) throws IOException {
    return library.cached(Activity.class, () -> List.copyOf(library.activity(null).reversed()));
  }

  /** The newest rows. The whole log is read only if the last week has too few. */
  static List<LogEntry> latest(LocalServices library, int count) throws IOException {
    return library.cached(List.of(Activity.class, count), () -> read(library, count));
  }

  private static List<LogEntry> read(LocalServices library, int count) throws IOException {
    List<LogEntry> recent = library.activity(Instant.now().minus(Duration.ofDays(7))).reversed();
    // The oldest row may be half of a commit.
    return (recent.size() > count ? recent : of(library)).stream().limit(count).toList();
  }
}
