package io.intarsia.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunSummaryTest {
  @Test
  void aFailureMailQuotesTheHookAndNamesTheRun() {
    String log = "first\n" + "dumping\n".repeat(20) + "disk full\nintarsia: db: it exited\n";
    var step =
        new NightlyStep("backup db", null, null, NightlyStep.Outcome.FAILED, 0, "it exited", log);
    var store = new NightlyRun.Setting("store", "/srv/my store", "default");
    var run =
        new NightlyRun(
            "0123abcd",
            "kvm1",
            "",
            Instant.EPOCH,
            Instant.EPOCH,
            NightlyRun.State.FAILED,
            null,
            List.of(store),
            List.of(step));
    Message message = Message.of(run, List.of(), true);
    assertThat(message.mailText())
        .contains("intarsia --store '/srv/my store' backups --run 0123abcd")
        .endsWith("  disk full\n")
        .doesNotContain("first");
    assertThat(message.text()).doesNotContain("disk full");
    assertThat(Message.of(run, List.of(), false).mailText()).doesNotContain("--run");
  }
}
