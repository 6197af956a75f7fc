package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The job's schedule, with real systemd. */
class CockpitScheduleIT {
  private static final String STATUS = "intarsia nightly --status";

  @TempDir Path directory;

  @Test
  void onlyTheTimerStartsScheduledRuns() throws IOException {
    try (Host host = new Host(Path.of(System.getProperty("intarsia.system")), directory)) {
      host.awaitBoot();
      Files.copy(Path.of(System.getProperty("intarsia.package")), host.file("/root/intarsia.deb"));
      host.run("dpkg --install /root/intarsia.deb");
      Vm.define(host, "web", 1);
      assertThat(
              host.run(
                  "intarsia nightly --set store=/srv/store --set verify=no --set gc=no --set time='02:30 Europe/Berlin' 2>&1"))
          .contains("daylight saving time skips 02:30");
      movingTheTimeStartsNothing(host);
      runNowIsManual(host);
      backAsksBeforeItDiscards(host);
    }
  }

  private static void movingTheTimeStartsNothing(Host host) {
    host.run(
        """
        intarsia nightly --set time="$(date -d -6hours +%H:%M)"
        touch -d -4hours /var/lib/systemd/timers/stamp-intarsia-backup.timer
        systemctl enable --now intarsia-backup.timer
        intarsia nightly --set time="$(date -d -2hours +%H:%M)"
        """);
    assertThat(host.run("systemctl show -P ExecMainStartTimestampMonotonic intarsia-backup"))
        .isEqualTo("0");
    String next =
        host.run(
            "date -u -d \"$(systemctl show -P NextElapseUSecRealtime intarsia-backup.timer)\" +%FT%TZ");
    assertThat(next).isGreaterThan(host.run("date -u -d 20hours +%FT%TZ"));
    assertThat(host.run(STATUS + " --json")).contains(next);
  }

  private static void runNowIsManual(Host host) {
    host.run(
        """
        printf '[Timer]\\nOnActiveSec=1\\nAccuracySec=1\\nRandomizedDelaySec=0\\n' >/etc/systemd/system/intarsia-backup.timer.d/soon.conf
        systemctl stop intarsia-backup.timer
        systemctl daemon-reload
        systemctl start intarsia-backup.timer
        """);
    host.await("[ $(systemctl show -P InactiveEnterTimestampMonotonic intarsia-backup) != 0 ]");
    host.run("systemctl start intarsia-backup");
    assertThat(host.run(STATUS + " web"))
        .containsPattern("(?m)web@1 .*was off$")
        .containsPattern("(?m)web@2 .*was off, manual$");
  }

  private void backAsksBeforeItDiscards(Host host) throws IOException {
    try (Page page = new Page(host, directory)) {
      page.logIn("admin");
      page.turnOnAdministrativeAccess();
      page.click("#open-settings");
      page.fill("#manual-days", "30");
      page.click("#settings-close");
      page.checkLayouts("discard");
      page.click("#discard .link");
      page.goBack();
      page.click("#discard .link");
      page.click("#save");
      page.click("#open-settings");
      page.fill("#manual-days", "1");
      page.goBack();
      page.click("#discard-confirm");
      page.click("#open-settings");
      page.click("#settings-close");
      page.find("#overview");
      assertThat(host.run("cat /etc/intarsia/nightly.toml")).contains("\nmanual-days = 30\n");
    }
  }
}
