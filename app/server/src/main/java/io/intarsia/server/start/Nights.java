package io.intarsia.server.start;

import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.backup.BackupStatus;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The last 30 nights of some VMs. A night lasts from noon to noon in the server's time zone.
 *
 * @param dates their evenings, ending with the current night
 */
public record Nights(List<LocalDate> dates, Map<BackupStatus, List<BackupRun>> runs, DueTimes due) {
  private static final int COUNT = 30;

  public enum Outcome {
    SUCCEEDED("h8v18h-8z"),
    /** There is a backup, but also a warning or a failed attempt. */
    WARNED("m0 18h8l-4-18z"),
    FAILED("m0 4l8 10m0-10l-8 10"),
    MISSED("m.5 .5h7v17h-7z"),
    /** Before the VM's first attempt, left out by the schedule, or still to come. */
    NONE("m3 8h2v2h-2z");

    /** A relative SVG path of 8 by 18 units, so that color is not the only difference. */
    public final String shape;

    Outcome(String shape) {
      this.shape = shape;
    }
  }

  public static Nights of(LocalServices library, List<BackupStatus> vms, Instant now)
      throws IOException {
    LocalDate end = evening(now).plusDays(1);
    List<LocalDate> dates = end.minusDays(COUNT).datesUntil(end).toList();
    DueTimes due = new DueTimes(library.backups().latestRuns(), library.backups()::runsOn);
    return new Nights(dates, library.backups().runs(vms), due);
  }

  public List<BackupRun> runs(BackupStatus vm) {
    return runs.getOrDefault(vm, List.of());
  }

  /** One outcome for each of the dates. */
  public List<Outcome> of(BackupStatus vm) {
    var byNight =
        new TreeMap<>(runs(vm).stream().collect(Collectors.groupingBy(run -> evening(run.time()))));
    return dates.stream().map(date -> outcome(vm, date, byNight)).toList();
  }

  private boolean wasDue(BackupStatus vm, LocalDate date, List<BackupRun> previous) {
    Instant next =
        due.backupAfter(
            vm, Collections.max(previous, Comparator.comparing(BackupRun::time)).time());
    return date.isBefore(dates.getLast()) && (next == null || !evening(next).isAfter(date));
  }

  private Outcome outcome(
      BackupStatus vm, LocalDate date, TreeMap<LocalDate, List<BackupRun>> byNight) {
    List<BackupRun> runs = byNight.get(date);
    if (runs == null) {
      var previous = byNight.lowerEntry(date);
      return previous != null && wasDue(vm, date, previous.getValue())
          ? Outcome.MISSED
          : Outcome.NONE;
    }
    if (runs.stream().allMatch(run -> run.error() != null)) {
      return Outcome.FAILED;
    }
    boolean isClean = runs.stream().allMatch(it -> it.error() == null && it.warnings().isEmpty());
    return isClean ? Outcome.SUCCEEDED : Outcome.WARNED;
  }

  static LocalDate evening(Instant time) {
    return time.atZone(ZoneId.systemDefault()).toLocalDateTime().minusHours(12).toLocalDate();
  }
}
