package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.MissingListing;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.checkin.unchanged.FailedListings;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A file system that is stored as blocks is reported, and is listed again only if that may work.
 */
class UnlistedFileSystemTest {
  private static final String UUID = "00000000-0000-0000-0000-000000000001";
  private static final long AMPLE_FILES = 1L << 40;

  @TempDir private Path directory;
  private Library library;
  private byte[] disk;
  private String base;

  @BeforeEach
  void storeAsBlocks() throws IOException {
    Shell.run(
        directory,
        """
        mkdir tree; for f in $(seq 1 40); do seq $f 500 > tree/$f; done
        mke2fs -q -t ext4 -b 4096 -O ^has_journal -d tree disk 2M
        """);
    disk = Files.readAllBytes(directory.resolve("disk"));
    library = Libraries.create(directory.resolve("store"), 1 << 16);
    base = library.checkIn(request(directory.resolve("disk"), false), Progress.none()).id();
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  @Test
  void isNotListedAgainUnderTheSameConditions() throws IOException {
    recordFailure(AMPLE_FILES, Instant.now());

    assertThat(backUp().files()).isZero();
    edit("rm 1");
    assertThat(backUp().files()).isZero();
    assertThat(backUp().problem()).isNotNull();
  }

  @Test
  void gainsItsFilesWithoutAnyChangeIfNoFailureIsRecorded() throws IOException {
    assertThat(backUp().files()).isEqualTo(40);
    assertThat(status().warnings()).isEmpty();

    try (ByteSource stored = library.openDisk(base, 0)) {
      int file = new String(disk, StandardCharsets.ISO_8859_1).indexOf("\0" + "20\n21\n") + 1;
      assertThat(stored.nextHole(file))
          .as("the space after a file refers to no chunk of the base")
          .isEqualTo(file + Files.size(directory.resolve("tree/20")));
    }
  }

  @Test
  void isListedWithMoreMemory() throws IOException {
    recordFailure(10, Instant.now());

    assertThat(backUp().files()).isEqualTo(40);
  }

  @Test
  void isListedAfterAMonth() throws IOException {
    recordFailure(AMPLE_FILES, Instant.now().minus(Duration.ofDays(31)));

    assertThat(backUp().files()).isEqualTo(40);
  }

  @Test
  void isListedAfterManyFilesWereDeleted() throws IOException {
    recordFailure(PlanLimits.maxFiles(), Instant.now());
    edit("$(seq -f 'rm %g' 1 39)");

    assertThat(backUp().files()).isEqualTo(1);
  }

  @Test
  void isReportedUntilItIsReindexed() throws IOException {
    recordFailure(AMPLE_FILES, Instant.now());
    backUp();
    assertThat(status().missingListings()).map(MissingListing::partition).containsExactly("p0");
    assertThat(status().warnings())
        .singleElement()
        .asString()
        .contains("no file listing", "intarsia reindex vm@2");

    base = library.reindex(ImageReference.parse("vm"), Progress.none()).id();

    assertThat(status().missingListings()).isEmpty();
    assertThat(status().warnings()).isEmpty();
    assertThat(backUp().files()).isEqualTo(40);
  }

  @Test
  void aPartialListingKeepsItsProblemUntilTheDamageIsRepaired() throws IOException {
    edit("clri 1");
    Understood damaged = backUp();
    assertThat(damaged.problem()).isNotNull();

    assertThat(backUp()).isEqualTo(damaged);
    edit("unlink 1");
    assertThat(backUp().problem()).isNull();
  }

  private void edit(String commands) throws IOException {
    Shell.run(directory, "echo \"%s\" | debugfs -w -f - disk 2>&1".formatted(commands));
  }

  /** Pretends that the base was stored as blocks because it exceeded a limit. */
  private void recordFailure(long maxFiles, Instant time) throws IOException {
    List<RegionPlan> surveyed =
        new Planner(List.of(new MemorySource("disk", disk)), PlanOptions.exact()).survey();
    RegionPlan failed =
        new RegionPlan(surveyed.getFirst().region(), "ext4", null, "too many files");
    try (Workspace workspace = new Workspace(directory.resolve("store"))) {
      new FailedListings(workspace, maxFiles, time)
          .save(Fingerprint.parse(base), surveyed, List.of(failed));
    }
  }

  /** Stores the changes of the disk, and checks the stored bytes. */
  private Understood backUp() throws IOException {
    byte[] now = Files.readAllBytes(directory.resolve("disk"));
    var changes = new GivenMachine.Changes(0, new DifferentBlocks(disk, now));
    var given = new GivenMachine.Disk(new MemorySource("disk", now), 512, changes);
    CheckInResult result =
        library.checkIn(
            new GivenMachine(List.of(given), List.of(), base),
            request(null, true),
            Progress.none());
    LibraryServices.of(library)
        .backups()
        .report(
            new BackupAttempt(
                "vm", UUID, "host", "vm", result.version(), null, List.of(), null, 0, 0));
    disk = now;
    base = result.id();
    try (ByteSource stored = library.openDisk(base, 0)) {
      assertThat(Arrays.mismatch(stored.read(0, now.length), now)).isEqualTo(-1);
    }
    return result.understood().getFirst();
  }

  private BackupStatus status() throws IOException {
    return LibraryServices.of(library).backups().list().getFirst();
  }

  private static CheckInRequest request(@Nullable Path file, boolean index) {
    return CheckInRequest.builder("vm").file(file).index(index).build();
  }
}
