package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks systemd whether and when it will run a packaged job. */
public final class SystemdTimer {
  private static final Path SYSTEMD = Path.of("/run/systemd/system");
  private static final Pattern CALENDAR = Pattern.compile("OnCalendar=(.*?) ;");
  private static final Pattern TIME = Pattern.compile("([\\d-]{10}) ([\\d:]{8}) UTC");
  private static final Pattern PLANNED = Pattern.compile("NextElapseUSecRealtime=\\S+ " + TIME);

  private SystemdTimer() {}

  /** Null if the timer is not active. While its own run lasts, the random delay is left out. */
  public static @Nullable Instant nextRun(String unit) {
    if (!Files.isDirectory(SYSTEMD)) {
      return null;
    }
    try {
      String timer =
          output(
              "env",
              "TZ=UTC",
              "systemctl",
              "show",
              "--property=ActiveState,SubState,NextElapseUSecRealtime,TimersCalendar",
              unit);
      if (timer.lines().noneMatch("ActiveState=active"::equals)) {
        return null;
      }
      Matcher planned = PLANNED.matcher(timer);
      if (timer.lines().anyMatch("SubState=waiting"::equals) && planned.find()) {
        return instant(planned);
      }
      // A timer does not compute its next time while its service is running.
      List<Instant> times = new ArrayList<>();
      for (MatchResult calendar : CALENDAR.matcher(timer).results().toList()) {
        Matcher time = TIME.matcher(output("systemd-analyze", "calendar", calendar.group(1)));
        while (time.find()) {
          times.add(instant(time));
        }
      }
      return times.stream().min(Comparator.naturalOrder()).orElse(null);
    } catch (IOException | TimeoutException | DateTimeParseException e) {
      DebugLog.ignored("cannot query the timer", e);
      return null;
    }
  }

  private static Instant instant(MatchResult time) {
    return Instant.parse(time.group(1) + "T" + time.group(2) + "Z");
  }

  static boolean isEnabled() {
    return unitFileState("intarsia-backup.timer").equals("enabled");
  }

  static boolean isServiceMasked() {
    return unitFileState("intarsia-backup.service").startsWith("masked");
  }

  /** Empty without systemd. */
  private static String unitFileState(String unit) {
    if (!Files.isDirectory(SYSTEMD)) {
      return "";
    }
    try {
      return output("systemctl", "is-enabled", unit).strip();
    } catch (IOException | TimeoutException e) {
      DebugLog.ignored("cannot query a unit", e);
      return "";
    }
  }

  /**
   * Whether this process belongs to the service, but no timer has started it. TRIGGER_UNIT may be
   * left from an earlier run, so it serves only to recognize a timer of the user's own.
   */
  static boolean isStartedByHand() {
    String trigger = System.getenv("TRIGGER_UNIT");
    if (!isItsService() || (trigger != null && !trigger.equals("intarsia-backup.timer"))) {
      return false;
    }
    try {
      return output("systemctl", "show", "--property=SubState", "intarsia-backup.timer")
          .lines()
          .noneMatch("SubState=running"::equals);
    } catch (IOException | TimeoutException e) {
      DebugLog.ignored("cannot query the timer", e);
      return true; // this removes less
    }
  }

  /** Whether this process belongs to the service that the timer starts. */
  static boolean isItsService() {
    return isService("intarsia-backup.service");
  }

  /** Whether this process belongs to a service. */
  public static boolean isService(String unit) {
    try {
      return Files.readString(Path.of("/proc/self/cgroup")).contains("/" + unit);
    } catch (IOException e) {
      return false;
    }
  }

  private static String output(String... words) throws IOException, TimeoutException {
    return HostProgram.await(Programs.start(new ProcessBuilder(words)), "", Duration.ofSeconds(30))
        .output();
  }
}
