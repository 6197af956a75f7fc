package io.intarsia.library.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.backup.NightlyStep.Outcome;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirroredRunsTest {
  @ParameterizedTest
  @CsvSource({"OK, SUCCEEDED", "FAILED, FAILED", "RUNNING, KILLED"})
  void aRunInAMirrorHasTheResultOfItsEarlierSteps(Outcome backup, State expected) {
    List<NightlyStep> steps =
        List.of(
            new NightlyStep("backup web", null, null, backup, 0, "", ""),
            new NightlyStep("mirror s3:a", null, null, Outcome.RUNNING, 0, "", ""),
            new NightlyStep("mirror s3:b", null, null, Outcome.PENDING, 0, "", ""));
    NightlyRun run =
        new NightlyRun(
            "1", "kvm1", "", Instant.EPOCH, Instant.EPOCH, State.RUNNING, null, List.of(), steps);

    assertThat(MirroredRuns.finished(run).checkedAt(Instant.now()).state()).isEqualTo(expected);
  }
}
