package io.intarsia.library.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The loss of records and other small files, with and without their spare copies. */
@Tag("slow")
class LostRecordTest {
  @TempDir Path directory = Path.of("");
  private Path store = Path.of("");

  @BeforeEach
  void createStore() throws IOException {
    store = directory.resolve("store");
    Libraries.create(store, 4096).close();
  }

  private interface Step {
    void run(LocalServices library) throws IOException;
  }

  private void run(Step step) throws IOException {
    try (LocalServices library = LocalServices.of(Libraries.open(store))) {
      step.run(library);
    }
  }

  private static byte[] disk(int seed) {
    return Seeded.bytes(new Random(seed), 8192);
  }

  private int checkIn(Library library, String name, int seed) throws IOException {
    Path file = Files.write(directory.resolve("disk"), disk(seed));
    return library.checkIn(CheckInRequest.of(file, name), Progress.none()).version();
  }

  private static ImageReference parseReference(String version) throws IOException {
    return ImageReference.parse(version);
  }

  private static byte[] read(Library library, String version) throws IOException {
    try (ByteSource disk = library.openDisk(parseReference(version), 0)) {
      return disk.read(0, (int) disk.size());
    }
  }

  private void loseRecord(long record) throws IOException {
    Files.delete(store.resolve(RecordFile.copyKey(record)));
    Files.write(store.resolve(RecordFile.key(record)), new byte[0]);
    Files.delete(store.resolve("catalog.db"));
  }

  private RepairResult repair(Path... from) throws IOException {
    try (LocalServices library = LocalServices.of(Libraries.open(store))) {
      return library.repair(List.of(from), KeySource.NONE, Progress.none());
    }
  }

  /** Returns the file of the first one. */
  private String discardLostRecords() throws IOException {
    try (LocalServices library = LocalServices.of(Libraries.open(store))) {
      return assertThatExceptionOfType(DamagedException.class)
          .isThrownBy(library.recovery()::acceptLostRecords)
          .withMessageContaining("has now been discarded")
          .actual()
          .file();
    }
  }

  /** Almost every record of this history depends on an earlier one. */
  private void writeHistory(LocalServices library) throws IOException {
    RecoveryService recovery = library.recovery();
    LiveRecords live = library.liveRecords();
    checkIn(library, "a", 1);
    library.describe("a", "first");
    library.rename("a", "b");
    checkIn(library, "a", 2);
    checkIn(library, "b", 3);
    recovery.setProtected(parseReference("b@1"), true);
    recovery.setProtected(parseReference("b@1"), false);
    library.remove(parseReference("b@1"), false);
    recovery.undelete(parseReference("b@1"), Progress.none());
    library.setDefault("b", 1);
    live.create("vm", parseReference("b@2"), null, null, (_, _, _) -> {});
    live.discard(live.find("vm"));
    live.create("vm", parseReference("a@1"), null, null, (_, _, _) -> {});
    checkIn(library, "a", 4);
    live.rebase(live.find("vm"), parseReference("a@2"), 1);
    library.rename("a", "c");
    checkIn(library, "c", 5);
    library.label("c", List.of(new ImageLabel("last", "record")));
  }

  @Test
  void losingAnyRecordLosesOnlyItsOwnChange() throws IOException {
    run(this::writeHistory);
    Shell.run(directory, "mv store intact");
    for (long record = 1; record <= 17; record++) {
      Shell.run(directory, "rm -rf store && cp -a intact store");
      loseRecord(record);
      String file = RecordFile.key(record);

      assertThat(discardLostRecords()).isEqualTo(file);

      run(library -> {
        assertThat(library.recovery().acceptLostRecords()).isOne();
        library.gc(false, Progress.none());
        assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
        assertThat(library.image("c").details().labels()).as(file).containsKey("last");
        List<byte[]> disks = new ArrayList<>();
        for (ImageSummary image : library.list()) {
          for (VersionSummary version : library.versions(image.name())) {
            String name = image.name() + "@" + version.version();
            assertThat(library.show(parseReference(name)).disks()).hasSize(1);
            disks.add(read(library, name));
          }
        }
        assertThat(disks)
            .as(file)
            .containsExactlyInAnyOrder(disk(1), disk(2), disk(3), disk(4), disk(5));
      });
    }
  }

  @Test
  void lostRecordBlocksAccessAndRemovalUntilAccepted() throws IOException {
    run(library -> {
      checkIn(library, "a", 1);
      library.changeAccess("a", List.of(new AccessGrant("anna.test", AccessRight.READ)));
      library
          .publishing()
          .publish(
              new PublishService.Request(parseReference("a"), false, 0, false), Progress.none());
      library.changeAccess("a", List.of(new AccessGrant("anna.test", null)));
      checkIn(library, "later", 2);
      library.changeAccess("later", List.of(new AccessGrant("anna.test", AccessRight.READ)));
    });
    loseRecord(3);
    discardLostRecords();

    run(library -> {
      assertThat(visibleToAnna(library)).containsExactly("later");
      assertThat(library.publishing().list()).isEmpty();
      assertThatThrownBy(() -> library.remove(parseReference("a@1"), false))
          .hasMessageContaining("--accept-lost-records");
      assertThatThrownBy(() -> library.gc(false, Progress.none()))
          .hasMessageContaining("--accept-lost-records");

      library.recovery().acceptLostRecords();

      assertThat(visibleToAnna(library)).containsExactly("a", "later");
      library.remove(parseReference("a@1"), false);
    });
  }

  private static List<String> visibleToAnna(LocalServices library) throws IOException {
    try (Library anna = Libraries.forUser(library, new Principal("anna.test", Set.of(), false))) {
      return anna.list().stream().map(ImageSummary::name).toList();
    }
  }

  @Test
  void numbersThatALostRecordMayHaveUsedAreSkipped() throws IOException {
    run(library -> {
      checkIn(library, "a", 1);
      checkIn(library, "a", 2);
      checkIn(library, "b", 3);
    });
    Files.delete(store.resolve(RecordFile.copyKey(2)));
    Files.delete(store.resolve(RecordFile.key(2)));
    loseRecord(3);
    discardLostRecords();

    run(library -> {
      assertThat(checkIn(library, "a", 4)).isGreaterThan(2);
      assertThat(checkIn(library, "b", 5)).isGreaterThan(1);
      assertThat(library.list()).extracting(ImageSummary::id).doesNotContain(2L);
    });
  }

  @Test
  void failsInsteadOfServingTheStateBeforeAGap() throws IOException {
    run(library -> {
      for (int seed = 1; seed <= 3; seed++) {
        checkIn(library, "a", seed);
      }
    });
    loseRecord(2);
    Files.delete(store.resolve(RecordFile.key(2)));

    for (int process = 0; process < 2; process++) {
      run(library -> {
        assertThatThrownBy(library::list).hasMessageContaining(RecordFile.key(2));
        assertThatThrownBy(library::list).hasMessageContaining(RecordFile.key(2));
      });
    }
  }

  @Test
  void restoresARecordFromACopyOfTheStore() throws IOException {
    run(library -> checkIn(library, "a", 1));
    Shell.run(directory, "cp -a store backup");
    run(library -> checkIn(library, "a", 2));
    loseRecord(1);

    assertThat(repair(directory.resolve("backup")).damaged()).isEmpty();
    run(library -> assertThat(read(library, "a@1")).isEqualTo(disk(1)));
  }

  @Test
  void theNewestRecordIsReadFromItsCopy() throws IOException {
    run(library -> checkIn(library, "a", 1));
    Files.delete(store.resolve(RecordFile.key(1)));
    Files.delete(store.resolve("catalog.db"));

    run(library -> {
      assertThat(checkIn(library, "a", 2)).isEqualTo(2);
      assertThat(library.damages()).anyMatch(damage -> damage.contains(RecordFile.key(1)));
    });
  }

  @Test
  void commitsBackfillMissingRecordCopiesInBatches() throws IOException {
    run(library -> {
      checkIn(library, "a", 1);
      for (int i = 0; i < 50; i++) {
        library.describe("a", "text " + i);
      }
    });
    Shell.run(directory, "rm store/records/*-copy");

    run(library -> library.describe("a", "new"));
    assertThat(store.resolve(RecordFile.copyKey(1))).doesNotExist();
    run(library -> library.describe("a", "newer"));
    run(library -> library.describe("a", "newest"));
    for (long record = 1; record <= 54; record++) {
      assertThat(store.resolve(RecordFile.copyKey(record))).exists();
    }
  }

  @Test
  void aChunkIsReadFromAnotherPackIfOneIsMissing() throws IOException {
    // Two stores with the same ID and data have the same chunks in different packs.
    Shell.run(directory, "cp -a store twin");
    run(library -> checkIn(library, "a", 1));
    try (Library twin = Libraries.open(directory.resolve("twin"))) {
      checkIn(twin, "a", 1);
    }
    Shell.run(directory, "cp -a twin/packs twin/index store/ && mv store both");
    List<Path> packs;
    try (Stream<Path> files = Files.walk(directory.resolve("both/packs"))) {
      packs = files.filter(Files::isRegularFile).toList();
    }
    assertThat(packs).hasSize(4);
    for (Path pack : packs) {
      Shell.run(directory, "rm -rf store out && cp -a both store");
      Files.delete(store.resolve(directory.resolve("both").relativize(pack)));
      Path out = directory.resolve("out");
      run(library ->
          library.checkOut(
              CheckOutRequest.builder(parseReference("a")).file(out).disk(0).verify(true).build(),
              OutputStream.nullOutputStream(),
              Progress.none()));
      assertThat(out).hasBinaryContent(disk(1));
    }
  }
}
