package io.intarsia.nightly.setup;

import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Retention;
import io.intarsia.library.host.HostProgram;
import io.intarsia.nightly.settings.EditedFile;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The state of the packaged timer.
 *
 * @param properties the output of {@code systemctl show}; empty if the job has no timer
 */
record Schedule(String properties) {
  static final Schedule NONE = new Schedule("");

  private static final String UNIT = "intarsia-backup.timer";

  /** The file of {@code systemctl edit}. */
  private static final Path DROP_IN = Path.of("/etc/systemd/system", UNIT + ".d", "override.conf");

  /** Its modification time tells a persistent timer when it last elapsed. */
  private static final Path STAMP = Path.of("/var/lib/systemd/timers/stamp-" + UNIT);

  private static final Pattern CALENDAR = Pattern.compile("OnCalendar=(.*?) ;");
  private static final String ASSIGNMENT = "\\s*OnCalendar\\s*=.*";

  static Schedule of(NightlySettings settings) throws IOException {
    return settings.job().equals(NightlyRun.DEFAULT_JOB)
            && Files.isDirectory(Path.of("/run/systemd/system"))
        ? current()
        : NONE;
  }

  private static Schedule current() throws IOException {
    String names = "--property=LoadState,ActiveState,UnitFileState,TimersCalendar";
    return new Schedule(HostProgram.run(List.of("systemctl", "show", names, UNIT)));
  }

  private boolean has(String property) {
    return properties.lines().anyMatch(property::equals);
  }

  /** Whether the timer runs, both now and after the next boot. */
  boolean isOn() {
    return has("UnitFileState=enabled") && has("ActiveState=active");
  }

  private boolean isOff() {
    return !has("UnitFileState=enabled") && !has("ActiveState=active");
  }

  List<String> times() {
    return CALENDAR.matcher(properties).results().map(found -> found.group(1)).sorted().toList();
  }

  /** A daily time is shortened to {@code HH:MM}. */
  String time() {
    return String.join("; ", times()).replaceAll("\\*-\\*-\\* (\\d\\d:\\d\\d):00\\b", "$1");
  }

  /** Checks a request, and returns those of its keys that change the timer. */
  List<String> changes(SetupRequest request) throws IOException {
    List<String> changes = new ArrayList<>();
    String time = request.text(SetupRequest.TIME);
    if (request.has(SetupRequest.TIME) && !time.equals(time())) {
      changes.add(SetupRequest.TIME);
    }
    if (request.has(SetupRequest.TIMER)
        && !(request.isTrue(SetupRequest.TIMER) ? isOn() : isOff())) {
      changes.add(SetupRequest.TIMER);
    }
    if (!changes.isEmpty() && !has("LoadState=loaded")) {
      throw new LibraryException(
          "cannot set %s: this job has no timer. The packaged %s runs only %s, and must not be masked"
              .formatted(changes.getFirst(), UNIT, NightlyRun.DEFAULT_JOB));
    }
    if (changes.contains(SetupRequest.TIME) && !time.isEmpty()) {
      normalized(time);
    }
    return changes;
  }

  private static String normalized(String time) throws IOException {
    String label = "Normalized form: ";
    String output =
        time.matches("[\\w *:,./~+-]+")
            ? HostProgram.attempt(List.of("systemd-analyze", "calendar", "--", time)).output()
            : "";
    return output
        .lines()
        .filter(line -> line.contains(label) && !output.contains("Next elapse: never"))
        .map(line -> line.replace(label, "").strip())
        .findFirst()
        .orElseThrow(() ->
            new LibraryException(
                "time: expected a time such as 21:30 or 'Mon..Fri 21:30', not '" + time + "'"));
  }

  /**
   * @param time empty for the packaged time
   */
  static void setTime(String time, Consumer<String> warnings) throws IOException {
    forgetMissedRuns();
    EditedFile file = new EditedFile(DROP_IN);
    file.save(withTime(file.text(), time), "rw-r--r--");
    HostProgram.run(List.of("systemctl", "daemon-reload"));
    List<String> times = current().times();
    if (!time.isEmpty() && !times.equals(List.of(normalized(time)))) {
      throw new LibraryException(
          "another file also sets the time; 'systemctl cat " + UNIT + "' shows which");
    }
    for (String each : times) {
      Optional.ofNullable(SkippedHour.warning(each, Retention.zone("local"))).ifPresent(warnings);
    }
  }

  /**
   * systemd starts the job at once if its time has occurred since the last run, even if that time
   * is new. A timer reads its stamp only when it starts. A running job is not affected.
   */
  private static void forgetMissedRuns() throws IOException {
    if (Files.exists(STAMP)) {
      Files.setLastModifiedTime(STAMP, FileTime.from(Instant.now()));
    }
    HostProgram.run(List.of("systemctl", "try-restart", UNIT));
  }

  static String withTime(String dropIn, String time) {
    List<String> lines = new ArrayList<>(dropIn.lines().toList());
    int at = (int) lines.stream().takeWhile(line -> !line.matches(ASSIGNMENT)).count();
    boolean hadTime = lines.removeIf(line -> line.matches(ASSIGNMENT));
    if (!time.isEmpty()) {
      if (!hadTime) {
        if (!lines.contains("[Timer]")) {
          lines.add("[Timer]");
        }
        at = lines.indexOf("[Timer]") + 1;
      }
      lines.addAll(at, List.of("OnCalendar=", "OnCalendar=" + time));
    }
    return String.join("\n", lines) + "\n";
  }

  static void enable(boolean isOn) throws IOException {
    if (isOn) {
      forgetMissedRuns();
    }
    HostProgram.run(List.of("systemctl", isOn ? "enable" : "disable", "--now", UNIT));
  }
}
