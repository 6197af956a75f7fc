package io.intarsia.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.VersionSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class OffsiteImageTest {
  private static VersionSummary version(int number, int day) {
    String created = "2031-05-0" + day + "T02:00:00Z";
    return new VersionSummary(
        "web",
        number,
        "id",
        created,
        null,
        null,
        0,
        0,
        0,
        0,
        false,
        0,
        null,
        null,
        false,
        VersionStatus.NONE,
        null);
  }

  @Test
  void sendsABackupWithTheSameTimestampAsAnOlderOne() {
    List<VersionSummary> local = List.of(version(1, 1), version(2, 1), version(3, 2));
    assertThat(new OffsiteImage("web", local, List.of(version(1, 1))).unsent(3))
        .containsExactly(2, 3);

    List<VersionSummary> renumbered = List.of(version(7, 1), version(8, 1), version(9, 2));
    assertThat(new OffsiteImage("web", local, renumbered).missing()).isEmpty();
  }

  @Test
  void sendsTheNewestBackupOfAMergedHistory() {
    List<VersionSummary> merged = List.of(version(1, 1), version(3, 2), version(2, 3));
    assertThat(new OffsiteImage("web", merged, List.of(version(1, 1), version(2, 2))).unsent(2))
        .containsExactly(2);
    assertThat(new OffsiteImage("web", merged, List.of(version(1, 1))).unsent(2))
        .containsExactly(3, 2);
  }
}
