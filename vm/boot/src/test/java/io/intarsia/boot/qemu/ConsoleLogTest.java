package io.intarsia.boot.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleLogTest {
  /** A serial port delivers single bytes. */
  private static ConsoleLog log(String output) {
    ConsoleLog log = new ConsoleLog();
    for (byte each : output.getBytes(StandardCharsets.UTF_8)) {
      log.append(new byte[] {each}, 1);
    }
    return log;
  }

  @Test
  void theLastLinesShowTheCauseOfAPanic() {
    String cause = "one\r\n/init: not found\r\n\r\n";
    String panic = "Kernel panic - not syncing: Attempted to kill init!";
    assertThat(log(cause).lastLines(3)).containsExactly("one", "/init: not found");
    assertThat(log(cause + panic + "\r\nRAX: 0\r\n---[ end " + panic + " ]---\r\n").lastLines(2))
        .containsExactly("/init: not found", panic);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Debian GNU/Linux 12 debian ttyS0\r\n\r\ndebian login: ",
        "[\033[0;32m  OK  \033[0m] Reached target \033[0;1;39mmulti-user.target\033[0m - Multi-User System.\r\n"
      })
  void detectsASuccessfulBoot(String output) {
    assertThat(log(output).success()).isNotNull();
    assertThat(log(output).failure()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "You are in emergency mode. After logging in",
        "[    2.1] Kernel panic - not syncing: VFS: Unable to mount root fs",
        "ALERT!  UUID=1 does not exist.\r\n(initramfs) ",
        "error: no such partition.\r\ngrub rescue> ",
        "\033[1m\033[33m\033[40mShell> \033[0m"
      })
  void detectsABootFailure(String output) {
    assertThat(log(output).failure()).isNotNull();
  }

  @Test
  void ignoresSimilarButUnrelatedLines() {
    ConsoleLog log =
        log(
            """
            Last login: Monday
            [  OK  ] Reached target getty.target - Login Prompts.
            [  OK  ] Stopped emergency.service - Emergency Shell.
            iscsid: failed login: timeout
            """);
    assertThat(log.success()).isNull();
    assertThat(log.failure()).isNull();
  }

  @Test
  void boundsTheLogAndStripsControlSequences() {
    String text = log("x".repeat(3 << 20) + "\n\033]0;title\007a\033[2Jb\u009bc\r\n").text();
    assertThat(text.length()).isLessThanOrEqualTo(1 << 20);
    assertThat(text).containsOnlyOnce(" characters were cut here]");
    assertThat(text.substring(text.length() - 6)).isEqualTo("x\nabc\n");
  }
}
