package io.intarsia.boot.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.qemu.ConsoleLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedServicesTest {
  @TempDir Path programs;

  private final GuestShell shell = new GuestShell((script, _) -> runLocally(script));

  private String runLocally(String script) throws IOException {
    program("sleep", "");
    program("mktemp", "echo log");
    ProcessBuilder sh = new ProcessBuilder("sh", "-c", "PATH=$PWD:$PATH\n" + script);
    try (var output = sh.directory(programs.toFile()).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }

  private void program(String name, String script) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script),
        PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void readsEveryStatusFormatFromTheConsole() {
    String console =
        """
        [\033[0;1;31mFAILED\033[0m] Failed to start \033[0;1;39mngin…er and a reverse proxy server\033[0m.\r
        [   12.345678] random: crng init done
        See 'systemctl status nginx.service' for details.
        [FAILED] Failed to start File System Check on /dev/disk/by-label/a.
        See 'systemctl status "systemd-fsck@dev-disk-by\\\\x2d…a.service"' for details.
        [FAILED] Failed to start Flaky daemon.
        See 'systemctl status flaky.service' for details.
        [FAILED] Failed to start LSB: Old daemon.
        [  OK  ] Started Flaky daemon.
        [FAILED] Failed to mount srv.mount - /srv.
        web login: [FAILED] Failed to start ssh.service - OpenBSD Secure Shell server.
        [FAILED] Failed to start ssh.service.
        """;
    FailedServices failed = ConsoleFailures.in(ConsoleLog.plainText(console.getBytes(UTF_8)));
    assertThat(failed.complete()).isFalse();
    assertThat(failed.names())
        .containsExactly(
            "LSB: Old daemon",
            "nginx.service",
            "srv.mount",
            "ssh.service",
            "systemd-fsck@dev-disk-by\\x2d...a.service");
    assertThat(
            failed.newSince(List.of("srv.mount", "systemd-fsck@dev-disk-by\\x2dlabel-a.service")))
        .containsExactly("LSB: Old daemon", "nginx.service", "ssh.service");
  }

  @Test
  void recoversTheNamesThatAQuietSystemd252Cuts() {
    String console =
        """
        [FAILED] Failed to start early.serv…server and a reverse proxy server.
        [FAILED] Failed to start ssh.servic…[0m - OpenBSD Secure Shell server.
        [FAILED] Failed to start systemd-ne…Wait for Network to be Configured.
        [  OK  ] Started systemd-ne…ice - Network Configuration.
        """;
    FailedServices failed = ConsoleFailures.in(console);
    assertThat(failed.names()).containsExactly("early.service", "ssh.service", "systemd-ne...");
    assertThat(failed.newSince(List.of("early.service", "systemd-networkd-wait-online.service")))
        .containsExactly("ssh.service");
  }

  @Test
  void waitsForTheBootAndLeavesOutIncidentalUnits() throws IOException {
    program(
        "systemctl",
        """
        case $* in
        is-system-running) [ -e polled ] && touch booted && echo degraded || echo starting; touch polled ;;
        list-units*) [ ! -e booted ] || printf '%s loaded failed failed Text\\n' '* nginx.service' \\
          'a\\x2db.mount' apt-daily.service run-u7.service sshd@0-10.0.2.15:22.service loop.service ;;
        *apt-daily.service) echo TriggeredBy=apt-daily.timer ;;
        *run-u7.service) echo Transient=yes ;;
        *loop.service) echo Result=success ;;
        *) echo Result=exit-code ;;
        esac
        """);
    assertThat(ServiceQuery.run(shell, Duration.ofMinutes(5)))
        .isEqualTo(new FailedServices(List.of("a\\x2db.mount", "nginx.service"), true));
  }

  @Test
  void reportsNoFailuresOnlyAfterAFinishedBoot() throws IOException {
    program("systemctl", "[ $1 = list-units ] || echo running");
    assertThat(ServiceQuery.run(shell, Duration.ZERO))
        .isEqualTo(new FailedServices(List.of(), true));
    program("systemctl", "[ $1 = list-units ] || echo starting");
    assertThat(ServiceQuery.run(shell, Duration.ZERO)).isEqualTo(FailedServices.UNKNOWN);
    program("systemctl", "[ $1 != list-units ] && echo running");
    assertThat(ServiceQuery.run(shell, Duration.ZERO)).isNull();
  }

  @Test
  void takesTheStatusOfAScriptFromTheShell() throws IOException {
    assertThat(shell.run("echo 'intarsia-status 0'; echo bad >&2; exit 255", Duration.ZERO))
        .isEqualTo(new GuestShell.Result(255, "intarsia-status 0\nbad\n"));
  }

  @Test
  void keepsTheStartAndTheEndOfALongOutput() throws IOException {
    GuestShell.Result result = shell.run("seq 100000", Duration.ZERO);
    assertThat(Objects.requireNonNull(result).output())
        .startsWith("1\n2\n")
        .contains("\n[326751 bytes were cut here]\n")
        .endsWith("\n100000\n");
  }
}
