package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds this host's "VM backups" page, so that the web UI can link to it. */
final class CockpitPage {
  private static final String SOCKET = "cockpit.socket";
  private static final Pattern PORT = Pattern.compile("(?m)^Listen=.*:(\\d+) \\(Stream\\)$");

  private CockpitPage() {}

  /** The page's URL as a setting of the run; none unless Cockpit is listening. */
  static List<Setting> settings(String host) {
    if (!Files.isDirectory(Path.of("/usr/share/cockpit/intarsia"))) {
      return List.of();
    }
    try {
      Process show =
          Programs.start(
              new ProcessBuilder("systemctl", "show", "--property=ActiveState,Listen", SOCKET));
      String unit = HostProgram.await(show, "", Duration.ofSeconds(30)).output();
      Matcher port = PORT.matcher(unit);
      return unit.lines().anyMatch("ActiveState=active"::equals) && port.find()
          ? List.of(
              new Setting("cockpit", "https://" + host + ":" + port.group(1) + "/intarsia", SOCKET))
          : List.of();
    } catch (IOException | TimeoutException e) {
      DebugLog.ignored("cannot query Cockpit's socket", e);
      return List.of();
    }
  }
}
