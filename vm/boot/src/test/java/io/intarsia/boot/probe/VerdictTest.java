package io.intarsia.boot.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.probe.GuestAgentMonitor.State;
import io.intarsia.library.backup.BackupCheck.Outcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
  @ParameterizedTest
  @CsvSource({
    "emergency mode, , RUNNING, 999, FAILED",
    "kernel panic, login prompt, SILENT, 0, FAILED",
    ", login prompt, EMERGENCY, 0, FAILED",
    ", login prompt, STARTING, 0, PASSED",
    ", , RUNNING, 0, PASSED",
    ", , OPAQUE, 90, undecided",
    ", , OPAQUE, 100, PASSED",
    ", , STARTING, 999, undecided",
    ", , SILENT, 999, undecided"
  })
  void failureOverridesSuccessAndSilenceIsInconclusive(
      @Nullable String failure,
      @Nullable String success,
      State agent,
      int seconds,
      String expected) {
    Verdict verdict = Verdict.of(failure, success, agent, Duration.ofSeconds(seconds));
    assertThat(verdict == null ? "undecided" : verdict.outcome().name()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "FAILED, , , false, FAILED, false",
    "UNKNOWN, , , false, UNKNOWN, false",
    "FAILED, , , true, UNKNOWN, true",
    "PASSED, , , true, PASSED, true",
    "FAILED, , full store, false, UNKNOWN, true",
    "UNKNOWN, damage, damage, false, FAILED, true"
  })
  void tellsFaultsOfTheHostFromThoseOfTheGuest(
      Outcome seen,
      @Nullable String ioError,
      @Nullable String diskProblem,
      boolean isOverloaded,
      Outcome expected,
      boolean blamesHost) {
    Verdict verdict = new Verdict(seen, "a signal").on(ioError, diskProblem, isOverloaded);
    assertThat(verdict.outcome()).isEqualTo(expected);
    assertThat(verdict.hostFault() != null).isEqualTo(blamesHost);
  }
}
