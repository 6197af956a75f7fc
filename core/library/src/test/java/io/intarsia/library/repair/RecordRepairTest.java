package io.intarsia.library.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.Access;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.record.RecordFile;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that are damaged or missing are restored from their copies or the catalog. */
@ParameterizedClass(name = "encrypted: {0}")
@ValueSource(booleans = {false, true})
@Tag("slow")
class RecordRepairTest {
  private static final int RECORDS = 5;
  private static final StoreOptions OPTIONS = StoreOptions.ofChunkSize(4096);

  @Parameter boolean isEncrypted;
  @TempDir static Path templates;
  @TempDir Path temporary;
  private final Random random = Seeded.fixed();
  private final byte[] key = TestKeys.hexadecimal(1);
  private final KeySource keys = () -> Secret.of(key.clone());
  private Path store;

  @BeforeEach
  void makeStore() throws IOException {
    Path template = templates.resolve(isEncrypted ? "encrypted" : "plain");
    if (!Files.exists(template)) {
      fill(template);
    }
    store = temporary.resolve("store");
    Shell.run(temporary, "cp -a '" + template + "' store");
  }

  private void fill(Path directory) throws IOException {
    if (isEncrypted) {
      Libraries.createEncrypted(directory, OPTIONS, Secret.of(key.clone())).library().close();
    } else {
      Libraries.create(directory, OPTIONS).close();
    }
    try (Library library = open(directory)) {
      for (int i = 1; i <= RECORDS - 1; i++) {
        checkIn(library, "image" + i);
      }
      library.remove(ImageReference.parse("image2"), false);
    }
  }

  private Library open(Path directory) throws IOException {
    return Libraries.open(directory, keys);
  }

  private void checkIn(Library library, String name) throws IOException {
    byte[] bytes = Seeded.bytes(new Random(name.hashCode()), 10_000);
    Path disk = Files.write(temporary.resolve("disk"), bytes);
    library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  private Path record(long number) {
    return store.resolve(RecordFile.key(number));
  }

  /** Leaves a record as an earlier release wrote it. Verification adds the copy again. */
  private void deleteCopy(long number) throws IOException {
    Files.delete(store.resolve(RecordFile.copyKey(number)));
  }

  private void deleteWithCopy(long number) throws IOException {
    Files.delete(record(number));
    deleteCopy(number);
  }

  private Path catalog() {
    return store.resolve("catalog.db");
  }

  private List<Damage> findDamage() throws IOException {
    try (Library library = open(store)) {
      return library.verify(VerifyRequest.full(), Progress.none()).damaged();
    }
  }

  private RepairResult runRepair() throws IOException {
    try (Library library = open(store)) {
      return library.repair(List.of(), keys, Progress.none());
    }
  }

  private void assertIntact() throws IOException {
    assertThat(findDamage()).isEmpty();
    try (Library library = open(store)) {
      assertThat(library.list()).hasSize(RECORDS - 2);
    }
  }

  /** The ways in which a file is damaged. */
  private enum Fault {
    FLIPPED,
    TRUNCATED,
    EMPTY,
    MISSING;

    void inject(Path file, Random random) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      switch (this) {
        case FLIPPED -> bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        case TRUNCATED -> bytes = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length - 1));
        case EMPTY -> bytes = new byte[0];
        case MISSING -> {
          Files.delete(file);
          return;
        }
      }
      Files.write(file, bytes);
    }

    String description() {
      return this == MISSING ? "was missing" : "was damaged";
    }
  }

  @Test
  void restoresADamagedOrMissingRecord() throws IOException {
    List<Integer> numbers = List.of(1, 3, RECORDS);
    for (Fault fault : Fault.values()) {
      for (int number : numbers) {
        String what = fault + " " + number;
        byte[] before = Files.readAllBytes(record(number));
        fault.inject(record(number), random);
        boolean hasCopy = number != 3 || fault == Fault.EMPTY;
        if (!hasCopy) {
          deleteCopy(number);
        }
        assertThat(findDamage())
            .as(what)
            .anyMatch(damage -> (damage.file() + damage.what()).contains(RecordFile.key(number)));
        RepairResult result = runRepair();
        assertThat(result.damaged()).as(what).isEmpty();
        assertThat(result.damagedFiles()).as(what).isEqualTo(1);
        assertThat(result.notes())
            .as(what)
            .containsExactly(
                RecordFile.key(number)
                    + " "
                    + fault.description()
                    + " and has been restored from "
                    + (hasCopy ? "its copy" : "the catalog"));
        if (!isEncrypted) {
          assertThat(record(number)).as(what).hasBinaryContent(before);
        }
        assertIntact();
      }
    }
    try (Library library = open(store)) {
      library.rebuildCatalog();
      checkIn(library, "after");
    }
    assertThat(record(RECORDS + 1)).exists();
    assertThat(findDamage()).isEmpty();
  }

  @Test
  void restoresAllLostRecordsWithoutRewritingIntactOnes() throws IOException {
    byte[] intact = Files.readAllBytes(record(4));
    Object file = Files.getAttribute(record(4), "unix:ino");
    for (int number : new int[] {1, 2, 3, 5}) {
      List<Fault> faults = List.of(Fault.values());
      faults.get(random.nextInt(faults.size())).inject(record(number), random);
    }
    assertThat(runRepair().notes()).hasSize(4);
    assertThat(record(4)).hasBinaryContent(intact);
    assertThat(Files.getAttribute(record(4), "unix:ino")).isEqualTo(file);
    assertIntact();
    for (int number = 1; number <= RECORDS; number++) {
      deleteWithCopy(number);
    }
    Files.delete(record(1).resolveSibling(""));
    assertThat(runRepair().notes()).hasSize(RECORDS);
    assertIntact();
    try (Stream<Path> leftovers = Files.list(store.resolve("tmp"))) {
      assertThat(leftovers).isEmpty();
    }
  }

  @Test
  void restoresTheNewestRecordFromACatalogThatLostItsPosition() throws IOException {
    deleteWithCopy(RECORDS);
    byte[] bytes = Files.readAllBytes(catalog());
    Arrays.fill(bytes, 4096, 2 * 4096, (byte) 0x55);
    Files.write(catalog(), bytes);
    assertThat(runRepair().notes())
        .contains(RecordFile.key(RECORDS) + " was missing and has been restored from the catalog");
    assertIntact();
  }

  /** A damaged catalog can supply a record as long as that row's checksum is valid. */
  @Test
  void restoresARecordDespiteUnrelatedCatalogDamage() throws Exception {
    try (Library library = open(store)) {
      library.digest(ImageReference.parse("image1"), 0, Progress.none());
    }
    deleteWithCopy(RECORDS);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + catalog());
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate("UPDATE digest SET row_check = row_check + 1")).isOne();
    }
    String lost = RecordFile.key(RECORDS);
    assertThat(findDamage()).anyMatch(damage -> (damage.file() + damage.what()).contains(lost));
    try (Library library = open(store)) {
      assertThatThrownBy(() -> library.rebuildCatalog()).isInstanceOf(DamagedException.class);
    }
    assertThat(runRepair().notes()).anyMatch(note -> note.contains(lost));
    assertThat(record(RECORDS)).exists();
    assertIntact();
  }

  @Test
  void refusesKeyRotationWhileTheCatalogIsDamaged() throws IOException {
    deleteWithCopy(RECORDS);
    byte[] bytes = Files.readAllBytes(catalog());
    Arrays.fill(bytes, 4096, 2 * 4096, (byte) 0x55);
    Files.write(catalog(), bytes);
    try (Library library = open(store)) {
      assertThatThrownBy(library::rotateKey).isInstanceOf(CatalogDamagedException.class);
    }
    assertThat(catalog()).exists();
  }

  @Test
  void theCatalogOfAnotherStoreIsNotTrusted() throws IOException {
    Path other = temporary.resolve("other");
    Libraries.create(other, OPTIONS).close();
    try (Library library = open(other)) {
      for (int i = 1; i <= RECORDS; i++) {
        checkIn(library, "other" + i);
      }
    }
    Files.copy(other.resolve("catalog.db"), catalog(), StandardCopyOption.REPLACE_EXISTING);
    deleteWithCopy(3);
    assertThat(runRepair().notes()).anyMatch(note -> note.contains("has no intact copy"));
    try (Library library = open(store)) {
      assertThatThrownBy(LocalServices.of(library).recovery()::acceptLostRecords)
          .hasMessageContaining("has now been discarded");
      assertThat(library.list()).isNotEmpty().noneMatch(image -> image.name().startsWith("other"));
    }
  }

  /** The copy shares some records with this store, but not all. */
  @Test
  void theCatalogOfADivergedCopyIsNotTrusted() throws IOException {
    byte[] copied = Files.readAllBytes(catalog());
    byte[] fifth = Files.readAllBytes(record(RECORDS));
    deleteWithCopy(RECORDS);
    Files.delete(catalog());
    try (Library library = open(store)) {
      checkIn(library, "instead");
    }
    assertThat(record(RECORDS)).exists();
    byte[] other = Files.readAllBytes(record(RECORDS));
    assertThat(other).isNotEqualTo(fifth);
    Files.write(catalog(), copied);
    Fault.FLIPPED.inject(record(2), random);
    deleteCopy(2);
    assertThat(runRepair().notes())
        .anyMatch(note -> note.contains("it conflicts with " + RecordFile.key(RECORDS)));
    assertThat(record(RECORDS)).hasBinaryContent(other);
    assertThat(findDamage()).anyMatch(damage -> damage.file().equals(RecordFile.key(2)));
  }

  @Test
  void doesNotOverwriteARecordOfANewerRelease() throws IOException {
    byte[] newer = Files.readAllBytes(record(3));
    LittleEndian.put16(newer, 8, RecordLog.NEWEST_VERSION + 1);
    int checksum = isEncrypted ? 56 : 24;
    LittleEndian.put64(newer, checksum, TwinCrc.of(newer, 0, checksum));
    Files.write(record(3), newer);
    deleteWithCopy(1);
    RepairResult result = runRepair();
    assertThat(result.notes())
        .contains(RecordFile.key(1) + " was missing and has been restored from the catalog");
    assertThat(result.damaged()).anyMatch(damage -> damage.what().contains("newer"));
    assertThat(record(3)).hasBinaryContent(newer);
  }

  /** The catalog is from a release that kept no records in it, and one record is already lost. */
  @Test
  void catalogUpgradeImportsTheReadableRecords() throws Exception {
    writeRecordsWithoutAuthors();
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + catalog());
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("DROP TABLE record");
      statement.executeUpdate("PRAGMA user_version = 2");
    }
    byte[] second = Files.readAllBytes(record(2));
    deleteWithCopy(2);
    try (Library library = open(store)) {
      assertThat(library.list()).hasSize(RECORDS - 2);
    }
    deleteWithCopy(1);
    RepairResult result = runRepair();
    assertThat(record(1)).exists();
    assertThat(result.damaged()).anyMatch(damage -> damage.file().equals(RecordFile.key(2)));
    assertThat(result.notes()).anyMatch(note -> note.contains(RecordFile.key(2)));
    Files.write(record(2), second);
    assertIntact();
    deleteWithCopy(2);
    assertThat(runRepair().damaged()).isEmpty();
    assertIntact();
  }

  /**
   * Rewrites the records in the format of an earlier release, and rebuilds the catalog from them.
   */
  private void writeRecordsWithoutAuthors() throws IOException {
    Files.delete(catalog());
    try (Store opened = Store.open(StoreBackend.of(store), Access.WRITE, keys)) {
      opened.commit(
          null,
          records -> {
            for (long number = 1; number <= RECORDS; number++) {
              VersionRecord entry = VersionRecordCodec.decode(records.read(number));
              assertThat(entry.author()).isNotNull();
              CatalogChange change =
                  entry.change() instanceof CatalogChange.VersionAdded added
                      ? added.withStatus(VersionStatus.NONE)
                      : entry.change();
              records.restore(number, VersionRecordCodec.encode(VersionRecord.of(change)));
            }
            return RECORDS;
          });
    }
    try (Library library = open(store)) {
      assertThat(library.list()).hasSize(RECORDS - 2);
    }
  }

  /** Rotation deletes the old key's catalog, which holds the only copy of the record. */
  @Test
  void refusesKeyRotationWhileARecordIsLost() throws IOException {
    deleteWithCopy(3);
    try (Library library = open(store)) {
      assertThatThrownBy(library::rotateKey)
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining(RecordFile.key(3));
    }
    assertThat(runRepair().damaged()).isEmpty();
    if (isEncrypted) {
      try (Library library = open(store)) {
        assertThat(library.rotateKey()).isEqualTo(2);
      }
      Files.delete(record(3));
      assertThat(runRepair().damaged()).isEmpty();
    }
    assertIntact();
  }
}
