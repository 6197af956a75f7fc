package io.intarsia.nightly.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ActionsTest {
  private static final Instant NOW = Instant.parse("2026-03-11T04:00:00Z");
  private static final Instant LAST_WEEK = NOW.minus(Duration.ofDays(7));
  private static final BackupCheck DAMAGE =
      new BackupCheck(
          BackupCheck.Kind.VERIFIED, 2, NOW, BackupCheck.Outcome.FAILED, "damaged", null);

  @Test
  void theAdviceNamesDamageAlsoIfNoRecentBackupIsLeft() {
    assertThat(advice(new GoodBackup("web", 1, NOW), DAMAGE)).contains("check the store's disk");
    assertThat(advice(new GoodBackup("web", 1, LAST_WEEK), DAMAGE))
        .contains("check the store's disk");
    assertThat(advice(null, DAMAGE)).contains("check the store's disk");
  }

  @Test
  void otherwiseItOffersToSkipTheVm() {
    assertThat(advice(null)).contains("skip it");
    assertThat(advice(new GoodBackup("web", 3, LAST_WEEK), DAMAGE)).contains("skip it");
  }

  private static @Nullable String advice(@Nullable GoodBackup good, BackupCheck... checks) {
    var status =
        new BackupStatus(
            "web",
            "1",
            "host",
            "web",
            NOW,
            false,
            good,
            null,
            List.of(),
            null,
            NOW,
            List.of(checks),
            null,
            List.of(),
            List.of());
    var host = new VmLife.OnHost(VmLife.Presence.RUNNING, false, false, null);
    return Actions.advice(new VmLife("1", "web", host, status, BackupStatus.USUAL_MAX_AGE));
  }
}
