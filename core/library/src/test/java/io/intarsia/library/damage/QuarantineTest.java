package io.intarsia.library.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No new version silently depends on data that is known to be damaged. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Tag("slow")
class QuarantineTest {
  private static final int MIB = 1 << 20;
  private static final int FRAME = MIB / 2;
  private static final StoreOptions OPTIONS = new StoreOptions(1 << 16, FRAME, 64L * MIB, 2);
  private static final Progress NONE = Progress.none();

  @TempDir private Path directory;
  private final Random random = Seeded.fixed();
  private final boolean encrypted;
  private LibraryServices library;
  private byte[] disk;

  QuarantineTest(boolean encrypted) {
    this.encrypted = encrypted;
  }

  @BeforeEach
  void create() throws IOException {
    library = create("store");
    // Data in both segments of the block map.
    disk = Arrays.copyOf(randomBytes(MIB), 6 * MIB + 512);
    System.arraycopy(randomBytes(MIB + 512), 0, disk, 5 * MIB, MIB + 512);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private LibraryServices create(String name) throws IOException {
    Path store = directory.resolve(name);
    return LibraryServices.of(
        encrypted
            ? Libraries.createEncrypted(store, OPTIONS, Secret.of(TestKeys.hexadecimal(1)))
                .library()
            : Libraries.create(store, OPTIONS));
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static CheckInRequest request(String name) {
    return CheckInRequest.builder(name).build();
  }

  private CheckInResult checkIn(LibraryServices into, String name, boolean keepFile)
      throws IOException {
    CheckInRequest request = CheckInRequest.of(Files.write(directory.resolve("disk"), disk), name);
    return into.checkIn(keepFile ? request.withFileKept() : request, NONE);
  }

  private CheckInResult checkIn(String name) throws IOException {
    return checkIn(library, name, false);
  }

  /** Writes a block of the disk. */
  private RangeList write(int at) {
    System.arraycopy(randomBytes(4096), 0, disk, at, 4096);
    RangeList changed = new RangeList();
    changed.add(at, at + 4096L);
    return changed;
  }

  private CheckInResult backUp(String base, RangeList changed, boolean wholeDisk)
      throws IOException {
    var changes = new GivenMachine.Changes(0, ChangedRanges.of(changed, disk.length), wholeDisk);
    var given = new GivenMachine.Disk(new MemorySource("disk", disk), 512, changes);
    return library.checkIn(new GivenMachine(List.of(given), List.of(), base), request("vm"), NONE);
  }

  /** Like a live image, whose unchanged bytes come from the store. */
  private CheckInResult commit(String base, RangeList changed) throws IOException {
    try (ByteSource stored = library.openDisk(base, 0)) {
      ByteSource live =
          new ByteSource() {
            @Override
            public long size() {
              return disk.length;
            }

            @Override
            public String description() {
              return "live image";
            }

            @Override
            public void read(long offset, byte[] target, int at, int length) throws IOException {
              System.arraycopy(disk, (int) offset, target, at, length);
              RangeList requested = new RangeList();
              requested.add(offset, offset + length);
              requested
                  .without(changed)
                  .visit(
                      0,
                      size(),
                      (from, to) ->
                          stored.read(from, target, at + (int) (from - offset), (int) (to - from)));
            }

            @Override
            public void close() {}
          };
      ChangedRanges ranges = ChangedRanges.of(changed, disk.length);
      return library.checkIn(new ChangedDisk(live, base, 0, ranges), request("vm"), NONE);
    }
  }

  /** Returns the packs, largest first. */
  private List<Path> packs() throws IOException {
    library.close(); // drops cached frames; the next call opens the store again
    try (Stream<Path> files = Files.walk(directory.resolve("store/packs"))) {
      return files
          .filter(Files::isRegularFile)
          .sorted(Comparator.comparingLong(file -> -file.toFile().length()))
          .toList();
    }
  }

  private static void overwrite(Path pack, int from, int to) throws IOException {
    byte[] bytes = Files.readAllBytes(pack);
    Arrays.fill(bytes, from, to, (byte) 0);
    Files.write(pack, bytes);
  }

  /** Destroys the first frame of the largest pack, beyond what parity can repair. */
  private Path damage() throws IOException {
    Path pack = packs().getFirst();
    overwrite(pack, 25_000, 375_000);
    return pack;
  }

  private boolean verifies() throws IOException {
    return library.verify(VerifyRequest.full(), NONE).damaged().isEmpty();
  }

  private List<Boolean> damaged() throws IOException {
    return library.versions("vm").stream().map(version -> version.lost() > 0).toList();
  }

  private byte[] checkOut(String version) throws IOException {
    Path out = directory.resolve("out");
    library.checkOut(
        CheckOutRequest.builder(ImageReference.parse(version))
            .file(out)
            .disk(0)
            .verify(true)
            .build(),
        new ByteArrayOutputStream(),
        NONE);
    return Files.readAllBytes(out);
  }

  private void assertStored(String version, byte[] bytes) throws IOException {
    assertThat(Arrays.mismatch(checkOut(version), bytes)).isNegative();
  }

  private void assertRepaired() throws IOException {
    assertThat(damaged()).containsOnly(false);
    assertThat(verifies()).isTrue();
    library.gc(false, NONE);
    assertThat(verifies()).isTrue();
  }

  @Test
  void checkInRepairsDamageFoundByVerify() throws IOException {
    checkIn("vm");
    damage();
    assertThat(verifies()).isFalse();
    assertThat(checkIn("other").lost()).isZero();
    assertStored("other", disk);
    assertStored("vm", disk);
    assertRepaired();
  }

  @Test
  void aFailedReadMarksEveryAffectedVersion() throws IOException {
    String base = checkIn("vm").id();
    backUp(base, write(5 * MIB), true);
    damage();
    assertThat(damaged()).containsOnly(false);
    assertThatThrownBy(() -> checkOut("vm@1")).isInstanceOf(DamagedVersionException.class);
    assertThat(damaged()).containsExactly(true, true);
    assertThat(library.verify(new VerifyRequest(0, false), NONE).damaged()).isNotEmpty();
  }

  @Test
  void anIdenticalVersionIsNotReusedAfterAFailedRead() throws IOException {
    checkIn(library, "vm", true);
    damage();
    assertThatThrownBy(() -> checkOut("vm")).isInstanceOf(DamagedVersionException.class);
    checkIn(library, "vm", true);
    try (ByteSource file = library.openFile(ImageReference.parse("vm@1"))) {
      assertThat(Arrays.mismatch(file.read(0, disk.length), disk)).isNegative();
    }
    assertRepaired();
  }

  @Test
  void recordsDamageFoundDuringCheckIn() throws IOException {
    checkIn("vm");
    damage();
    write(FRAME / 2 + 8192); // block matching reads the rest of this chunk from the damaged frame
    checkIn("vm");
    assertStored("vm@2", disk);
    assertThat(damaged()).containsExactly(true, false);
  }

  @Test
  void missingPacksOfChunksAndObjectsAreStoredAgain() throws IOException {
    checkIn("vm");
    for (Path pack : packs()) {
      Files.delete(pack);
    }
    checkIn("vm");
    assertStored("vm@1", disk);
    assertRepaired();
  }

  @Test
  void missingPackIsStillReportedAfterAnIndexRebuild() throws IOException {
    checkIn("vm");
    Files.delete(packs().getFirst());
    library.rebuildIndex(NONE);
    assertThat(damaged()).containsExactly(true);
    checkIn("vm");
    assertRepaired();
  }

  @Test
  void smallDamageIsRepairedFromParity() throws IOException {
    String base = checkIn("vm").id();
    overwrite(packs().getFirst(), 100_000, 101_000);
    assertStored("vm", disk);
    assertThat(backUp(base, write(5 * MIB), false).newBytes()).isLessThan(100_000);
    assertRepaired();
  }

  @Test
  void incrementalBackupOfADamagedBaseReadsTheWholeDisk() throws IOException {
    byte[] first = disk.clone();
    String base = checkIn("vm").id();
    damage();
    assertThat(verifies()).isFalse();
    RangeList changed = write(5 * MIB);
    assertThatThrownBy(() -> backUp(base, changed, false))
        .isInstanceOf(DamagedVersionException.class);
    assertThat(backUp(base, changed, true).notes()).contains(GivenMachine.READ_IN_FULL);
    assertStored("vm@1", first);
    assertStored("vm@2", disk);
    assertRepaired();
  }

  /** A pack may be missing only temporarily, so gc discards nothing that is still referenced. */
  @Test
  void missingPackCanBeRestoredAfterGc() throws IOException {
    byte[] first = disk.clone();
    checkIn("vm");
    Path pack = packs().getFirst();
    Path away = Files.move(pack, directory.resolve("away"));
    assertThat(verifies()).isFalse();
    write(FRAME / 2);
    checkIn("vm");
    library.gc(false, NONE);
    assertThat(damaged()).containsExactly(true, false);
    Files.move(away, pack);
    assertStored("vm@1", first);
    assertThat(verifies()).isTrue();
  }

  private void makeFileSystem(String change) throws IOException {
    Path file = Files.createDirectories(directory.resolve("tree")).resolve("noise");
    if (!Files.exists(file)) {
      Files.write(file, randomBytes(MIB));
    }
    Shell.run(directory, change + "; rm -f fs; truncate -s 12M fs; mke2fs -q -t ext4 -d tree fs");
    disk = Files.readAllBytes(directory.resolve("fs"));
  }

  @Test
  void framesThatDependOnLostBasesAreStoredAgain() throws IOException {
    makeFileSystem("true");
    checkIn("vm");
    makeFileSystem(
        "for i in $(seq 0 15); do printf x | dd of=tree/noise bs=1 seek=$((i * 65536)) conv=notrunc status=none; done");
    assertThat(checkIn("vm").storedBytes()).isLessThan(MIB / 3);
    damage();
    assertThat(verifies()).isFalse();
    assertThat(damaged()).containsExactly(true, true);
    library.transfer().known(List.of()); // retires the damaged packs
    library.gc(false, NONE);
    checkIn("vm");
    assertStored("vm@2", disk);
    assertThat(damaged()).containsExactly(true, false, false);
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    library.remove(ImageReference.parse("vm@1"), false);
    library.gc(false, NONE);
    assertThat(verifies()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, FRAME / 2 + 4096, 5 * MIB})
  void aCommitKeepsItsWritesAndInheritsTheDamage(int at) throws IOException {
    byte[] first = disk.clone();
    String base = checkIn("vm").id();
    damage();
    CheckInResult result = commit(base, write(at));
    assertThat(result.lost()).isPositive();
    assertThat(result.notes()).anyMatch(note -> note.startsWith("vm@2 is incomplete"));
    assertThat(commit(result.id(), write(4 * MIB)).lost()).isPositive();
    assertThat(damaged()).containsExactly(true, true, true);
    byte[] written = disk;
    disk = first;
    checkIn("copy");
    assertStored("vm@3", written);
    assertRepaired();
  }

  @Test
  void aDamagedCommitKeepsItsFiles() throws IOException {
    makeFileSystem("echo intact > tree/small");
    String base = checkIn("vm").id();
    damage();
    assertThat(verifies()).isFalse();
    assertThat(commit(base, write(11 * MIB)).lost()).isPositive();
    List<String> names = new ArrayList<>();
    library.ls(
        PathReference.parse("vm@2:/"),
        false,
        file -> names.add(new String(file.path(), StandardCharsets.UTF_8)));
    assertThat(names).contains("/noise", "/small");
  }

  @Test
  void aCommitThatOverwritesAllLostDataIsIntact() throws IOException {
    String base = checkIn("vm").id();
    damage();
    assertThat(verifies()).isFalse();
    System.arraycopy(randomBytes(MIB), 0, disk, 0, MIB);
    RangeList changed = new RangeList();
    changed.add(0, MIB);
    assertThat(commit(base, changed).lost()).isZero();
    assertStored("vm@2", disk);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPushRepairsTheReceiver(boolean hasNewVersion) throws IOException {
    byte[] first = disk.clone();
    try (LibraryServices sender = create("sender")) {
      PushAll push = new PushAll(sender.transfer(), library.transfer(), NONE, null, RateLimit.NONE);
      checkIn(sender, "vm", false);
      push.run(_ -> {});
      damage();
      assertThat(verifies()).isFalse();
      if (hasNewVersion) {
        write(5 * MIB);
        checkIn(sender, "vm", false);
        new PushVersion(sender.transfer(), library.transfer(), NONE)
            .run(ImageReference.parse("vm@2"), null);
      } else {
        push.run(_ -> {});
      }
    }
    assertStored("vm@1", first);
    assertStored("vm", disk);
    assertRepaired();
  }

  @Test
  void aPushStartsOverWhenItFindsDamage() throws IOException {
    try (LibraryServices sender = create("sender")) {
      PushAll push = new PushAll(sender.transfer(), library.transfer(), NONE, null, RateLimit.NONE);
      checkIn(sender, "vm", false);
      push.run(_ -> {});
      for (Path pack : packs()) {
        Files.delete(pack);
      }
      write(FRAME / 2);
      checkIn(sender, "vm", false);
      push.run(_ -> {});
    }
    assertStored("vm@2", disk);
  }
}
