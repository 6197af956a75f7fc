package io.intarsia.library.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Retention by the order and time in which versions arrived in a store. A sender chooses the number
 * and creation time of what it pushes, but has no influence on these.
 *
 * @param withinDays also keeps all that arrived within this many days of the newest; 0 for none
 */
public record ArrivalRetention(Retention periods, int withinDays) {

  /**
   * Returns the numbers of the versions to remove. The default version stays, and so does any whose
   * arrival is unknown.
   *
   * @param log the log of the versions' image
   */
  public List<Integer> expired(List<VersionSummary> versions, List<LogEntry> log) {
    Set<Long> present = new HashSet<>();
    versions.forEach(version -> present.add((long) version.version()));
    List<Integer> numbers = new ArrayList<>();
    List<Instant> times = new ArrayList<>();
    for (LogEntry entry : log) {
      if (entry.action().equals("checkin") && present.remove(entry.version())) {
        numbers.add(Objects.requireNonNull(entry.version()).intValue());
        times.add(Instant.parse(Objects.requireNonNull(entry.time())));
      }
    }
    Set<Integer> kept = periods.kept(times);
    List<Integer> expired = new ArrayList<>();
    for (int i = 0; i < numbers.size(); i++) {
      int number = numbers.get(i);
      if (!kept.contains(i)
          && !(withinDays > 0
              && Duration.between(times.get(i), times.getLast()).toDays() < withinDays)
          && versions.stream().noneMatch(each -> each.version() == number && each.isDefault())) {
        expired.add(number);
      }
    }
    return expired;
  }
}
