package io.intarsia.library.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data that gc frees during the search for losses is not reported as lost. */
class AffectedVersionsTest {
  @TempDir Path temporary;

  @Test
  void doesNotReportAConcurrentlyRemovedVersionAsLost() throws IOException {
    Path store = temporary.resolve("store");
    Random random = Seeded.fixed();
    try (Library library = Libraries.create(store, 16 << 10)) {
      for (String name : new String[] {"kept", "removed"}) {
        Path disk = Files.write(temporary.resolve(name), Seeded.disk(random, 1_000_000));
        library.checkIn(CheckInRequest.of(disk, name), Progress.none());
      }
    }
    try (Workspace workspace = new Workspace(store);
        AffectedVersions affected = new AffectedVersions(workspace)) {
      assertThat(affected.all()).hasSize(2);
      try (Library other = Libraries.open(store)) {
        other.changeSettings(settings -> settings.withUndeleteDays(0));
        other.remove(ImageReference.parse("removed"), false);
        assertThat(other.gc(false, Progress.none()).freedBytes()).isPositive();
      }
      AffectedVersions.Loss loss = affected.loss(List.of());
      assertThat(loss.versions()).isEmpty();
      assertThat(loss.walk().lostObjects()).isEmpty();
      assertThat(loss.walk().lostChunks()).isEmpty();
    }
  }
}
