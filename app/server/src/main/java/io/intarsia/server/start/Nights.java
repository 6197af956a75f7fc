package io.intarsia.server.start;

import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.StoredBackups;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The last 30 nights of some VMs. A night lasts from noon to noon in the server's time zone.
 *
 * @param dates their evenings, ending with the current night
 */
public record Nights(List<LocalDate> dates, Map<BackupStatus, List<BackupRun>> runs) {
  private static final int COUNT = 30;

  public enum Outcome {
    SUCCEEDED,
    /** There is a backup, but also a warning or a failed attempt. */
    WARNED,
    FAILED,
    MISSED,
    /** Before the VM's first attempt, or still to come. */
    NONE
  }

  public static Nights of(Library library, List<BackupStatus> vms, Instant now) throws IOException {
    LocalDate end = evening(now).plusDays(1);
    return new Nights(
        end.minusDays(COUNT).datesUntil(end).toList(),
        ((StoredBackups) library.backups()).runs(vms));
  }

  public List<BackupRun> runs(BackupStatus vm) {
    return runs.getOrDefault(vm, List.of());
  }

  /** One outcome for each of the dates. */
  public List<Outcome> of(BackupStatus vm) {
    var byNight = runs(vm).stream().collect(Collectors.groupingBy(run -> evening(run.time())));
    LocalDate first = byNight.keySet().stream().min(LocalDate::compareTo).orElse(LocalDate.MAX);
    return dates.stream()
        .map(date ->
            outcome(
                byNight.getOrDefault(date, List.of()),
                date.isAfter(first) && date.isBefore(dates.getLast())))
        .toList();
  }

  private static Outcome outcome(List<BackupRun> runs, boolean wasDue) {
    if (runs.isEmpty()) {
      return wasDue ? Outcome.MISSED : Outcome.NONE;
    }
    if (runs.stream().allMatch(run -> run.error() != null)) {
      return Outcome.FAILED;
    }
    boolean isClean =
        runs.stream().allMatch(run -> run.error() == null && run.warnings().isEmpty());
    return isClean ? Outcome.SUCCEEDED : Outcome.WARNED;
  }

  private static LocalDate evening(Instant time) {
    return time.atZone(ZoneId.systemDefault()).toLocalDateTime().minusHours(12).toLocalDate();
  }
}
