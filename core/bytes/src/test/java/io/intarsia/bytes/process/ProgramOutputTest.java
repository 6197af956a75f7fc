package io.intarsia.bytes.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ProgramOutputTest {
  private static Process start(String script) throws IOException {
    return Programs.start(new ProcessBuilder("sh", "-c", script));
  }

  @Test
  void stopsAProgramThatPrintsTooMuch() throws Exception {
    assertThat(ProgramOutput.bytes(start("printf abc"), 3)).hasSize(3);
    Process process = start("exec yes");
    assertThatThrownBy(() -> ProgramOutput.bytes(process, 3))
        .isInstanceOf(ProgramOutput.TooLongException.class);
    assertThat(process.waitFor()).isNotZero();
  }

  @Test
  void limitsTheLengthOfLinesButNotTheirNumber() throws Exception {
    int lines = ProgramOutput.MAX_BYTES / 1000 + 1;
    assertThat(ProgramOutput.lines(start("seq -f %01000.0f " + lines)).lines().count())
        .isEqualTo(lines);
    Process process = start("exec cat /dev/zero");
    assertThatThrownBy(() -> ProgramOutput.lines(process).readLine())
        .isInstanceOf(ProgramOutput.TooLongException.class);
    assertThat(process.waitFor()).isNotZero();
  }
}
