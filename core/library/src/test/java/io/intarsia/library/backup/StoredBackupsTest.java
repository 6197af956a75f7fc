package io.intarsia.library.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
  private static final String WEB = new UUID(0, 1).toString();

  @TempDir Path directory = Path.of("");
  private int backupCount;

  private LibraryServices create() throws IOException {
    return LibraryServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
  }

  private static LibraryServices user(LibraryServices library, String name) {
    return LibraryServices.of(Libraries.forUser(library, new Principal(name, Set.of(), false)));
  }

  private void backUp(LibraryServices library, String image) throws IOException {
    backUp(library, image, "off");
  }

  private void backUp(LibraryServices library, String image, String consistency, String... warnings)
      throws IOException {
    byte[] disk = new byte[8192];
    new Random(++backupCount).nextBytes(disk);
    Path file = Files.write(directory.resolve("disk"), disk);
    CheckInRequest request = CheckInRequest.builder(image).file(file).build();
    int version = library.checkIn(request, Progress.none()).version();
    library
        .backups()
        .report(
            new BackupAttempt(
                image,
                WEB,
                "host" + backupCount,
                image,
                version,
                null,
                List.of(warnings),
                consistency,
                1500,
                4096));
  }

  private static void reportFailure(
      LibraryServices library, String uuid, String image, String error) throws IOException {
    library
        .backups()
        .report(new BackupAttempt(image, uuid, "host", image, null, error, List.of(), null, 0, 0));
  }

  private static BackupStatus onlyStatus(LibraryServices library) throws IOException {
    List<BackupStatus> list = library.backups().list();
    assertThat(list).hasSize(1);
    return list.getFirst();
  }

  private static String lastGoodVersion(LibraryServices library) throws IOException {
    GoodBackup good = onlyStatus(library).lastGood();
    return good == null ? "none" : good.image() + "@" + good.version();
  }

  private List<Path> files(String folder) throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve("store").resolve(folder))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void keepsOneEntryPerVmAcrossFailuresMigrationsAndRenames() throws IOException {
    try (LibraryServices library = create()) {
      reportFailure(library, WEB, "web", "no\nroom" + "!".repeat(5000));
      assertThat(onlyStatus(library).state(Instant.EPOCH)).isEqualTo(BackupStatus.State.FAILED);
      assertThat(lastGoodVersion(library)).isEqualTo("none");
      backUp(library, "web");
      assertThat(onlyStatus(library).state(Instant.EPOCH)).isEqualTo(BackupStatus.State.GOOD);
      assertThat(onlyStatus(library).state(Instant.MAX)).isEqualTo(BackupStatus.State.OLD);
      assertThat(onlyStatus(library).lastError())
          .extracting("text")
          .isEqualTo("no room" + "!".repeat(993));
      library.setLocked("web", true);
      reportFailure(library, WEB, "web", "locked");
      reportFailure(library, WEB, "www", "renamed");
      assertThat(lastGoodVersion(library)).isEqualTo("web@1");
      backUp(library, "www");
      library.rename("www", "site");
      assertThat(onlyStatus(library))
          .extracting("vm", "host", "image")
          .containsExactly("www", "host2", "site");
      assertThat(lastGoodVersion(library)).isEqualTo("site@1");
      library.backups().forget("www");
      assertThat(library.backups().list()).isEmpty();
    }
  }

  @Test
  void warningsFollowTheLatestAttemptAndConsistencyTheLastGoodBackup() throws IOException {
    try (LibraryServices library = create()) {
      backUp(library, "web", "frozen", "first");
      backUp(library, "web", "crash", "no\nagent", "no TPM");
      assertThat(onlyStatus(library).warnings()).containsExactly("no agent", "no TPM");
      assertThat(onlyStatus(library).consistency()).isEqualTo("crash");
      reportFailure(library, WEB, "web", "full");
      assertThat(onlyStatus(library).warnings()).isEmpty();
      library.remove(new ImageReference("web", 2), false);
      assertThat(onlyStatus(library).consistency()).isEqualTo("frozen");
      library.backups().forget(WEB);
      assertThat(files("service")).noneMatch(file -> file.toString().contains("service/backup-"));
      assertThat(files("service/backups")).as("replaces the copy in a mirror").hasSize(1);
      assertThat(library.backups().list()).isEmpty();
    }
  }

  @Test
  void aHostThatSkipsAVmOnlyAddsItsWarning() throws IOException {
    BackupAttempt skipped =
        new BackupAttempt("web", WEB, "other", "web", null, null, List.of("skipped"), null, 0, 0);
    try (LibraryServices library = create()) {
      library.backups().report(skipped);
      assertThat(onlyStatus(library).state(Instant.EPOCH)).isEqualTo(BackupStatus.State.MISSING);
      assertThat(onlyStatus(library).warnings()).containsExactly("skipped");
      backUp(library, "web", "frozen", "no TPM");
      BackupStatus before = onlyStatus(library);
      library.backups().report(skipped);
      library.backups().report(skipped);
      assertThat(onlyStatus(library))
          .usingRecursiveComparison()
          .ignoringFields("listed", "warnings")
          .isEqualTo(before);
      assertThat(onlyStatus(library).warnings()).containsExactly("no TPM", "on other: skipped");
    }
  }

  @Test
  void doesNotCountRemovedOrDamagedVersionsAsGood() throws IOException {
    try (LibraryServices library = create()) {
      for (int i = 0; i < BackupEntry.MAX_MADE + 1; i++) {
        backUp(library, "web");
      }
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      library.remove(new ImageReference("web", 9), false);
      library.gc(false, Progress.none());
      library.verify(VerifyRequest.full(), Progress.none());
      assertThat(lastGoodVersion(library)).isEqualTo("web@8");
      for (Path pack : files("packs")) {
        Files.delete(pack);
      }
      library.verify(VerifyRequest.full(), Progress.none());
      assertThat(onlyStatus(library).state(Instant.EPOCH)).isEqualTo(BackupStatus.State.MISSING);
    }
  }

  @Test
  void isolatesEntriesOfUsersThatReportTheSameUuid() throws IOException {
    try (LibraryServices library = create();
        LibraryServices anna = user(library, "anna.test");
        LibraryServices bert = user(library, "bert.test")) {
      reportFailure(anna, WEB, "web", "of anna");
      assertThat(bert.backups().list()).isEmpty();
      backUp(anna, "web");
      BackupStatus before = onlyStatus(anna);
      reportFailure(bert, WEB, "other", "of bert");
      assertThat(onlyStatus(anna))
          .usingRecursiveComparison()
          .ignoringFields("listed")
          .isEqualTo(before);
      assertThat(onlyStatus(bert).toString()).doesNotContain("web", "anna");
      bert.backups().forget(WEB);
      assertThat(onlyStatus(library))
          .usingRecursiveComparison()
          .ignoringFields("listed")
          .isEqualTo(before);
      backUp(anna, "shared");
      anna.changeAccess("shared", List.of(new AccessGrant("bert.test", AccessRight.READ)));
      anna.remove(new ImageReference("shared", 1), false);
      assertThat(lastGoodVersion(anna)).isEqualTo("web@1");
      assertThat(onlyStatus(bert).toString()).doesNotContain("web", "anna");
    }
  }

  @Test
  void rejectsInvalidReportsAndAmbiguousNames() throws IOException {
    try (LibraryServices library = create()) {
      assertThatThrownBy(() -> reportFailure(library, "backups/00", "web", ""))
          .hasMessageContaining("not a valid UUID");
      assertThatThrownBy(() ->
              library
                  .backups()
                  .report(
                      new BackupAttempt("web", WEB, "host", "web", 1, null, List.of(), null, 0, 0)))
          .hasMessage("there is no version web@1");
      reportFailure(library, WEB, "web", "one");
      reportFailure(library, new UUID(0, 2).toString(), "web", "two");
      assertThatThrownBy(() -> library.backups().forget("web")).hasMessageContaining(WEB);
      library.backups().forget(WEB);
      assertThat(onlyStatus(library).lastError()).extracting("text").isEqualTo("two");
    }
  }

  @Test
  void keepsAllConcurrentReports() throws Exception {
    try (LibraryServices library = create();
        ExecutorService threads = Executors.newFixedThreadPool(8)) {
      List<Callable<Boolean>> reports = new ArrayList<>();
      for (int i = 0; i < 24; i++) {
        String name = "user" + i + ".test";
        reports.add(() -> {
          try (LibraryServices user = user(library, name)) {
            reportFailure(user, WEB, name, "one UUID, so one file");
            return true;
          }
        });
      }
      for (Future<Boolean> done : threads.invokeAll(reports)) {
        assertThat(done.get()).isTrue();
      }
      assertThat(library.backups().list()).hasSize(24);
    }
  }

  private static List<BackupRun> runs(LibraryServices library) throws IOException {
    BackupStatus vm = onlyStatus(library);
    return Objects.requireNonNull(((StoredBackups) library.backups()).runs(List.of(vm)).get(vm));
  }

  @Test
  void attemptsOutliveTheirVersionsAndStayWithTheirImage() throws IOException {
    try (LibraryServices library = create();
        LibraryServices anna = user(library, "anna.test");
        LibraryServices bert = user(library, "bert.test")) {
      reportFailure(anna, WEB, "web", "no space");
      backUp(anna, "web", "crash", "not frozen");
      backUp(anna, "web");
      anna.remove(new ImageReference("web", 1), false);
      anna.rename("web", "www");
      reportFailure(bert, WEB, "other", "secret");
      assertThat(runs(anna))
          .map(run ->
              "%d %s %s %s %d %d"
                  .formatted(
                      run.version(),
                      run.error(),
                      run.warnings(),
                      run.consistency(),
                      run.millis(),
                      run.readBytes()))
          .containsExactly(
              "2 null [] off 1500 4096",
              "1 null [not frozen] crash 1500 4096",
              "0 no space [] null 0 0");
      assertThat(runs(bert)).map(BackupRun::error).containsExactly("secret");
      assertThat(((StoredBackups) bert.backups()).runs(anna.backups().list())).isEmpty();
    }
  }

  @Test
  void unreportedBackupsCountUnlessTheyWereDiscarded() throws IOException {
    try (LibraryServices library = create()) {
      backUp(library, "web");
      for (String message :
          List.of(
              "backup of the VM web, off",
              "backup of the VM web, off",
              "backup of the VM web2, off")) {
        library.checkIn(
            CheckInRequest.builder("web").file(directory.resolve("disk")).message(message).build(),
            Progress.none());
      }
      library.remove(new ImageReference("web", 3), false);
      assertThat(runs(library)).map(BackupRun::version).containsExactly(1, 2);
    }
  }

  @Test
  void aVmWithoutAnImageDoesNotStopTheChecksOfOthers() throws IOException {
    try (LibraryServices library = create()) {
      backUp(library, "web");
      reportFailure(library, new UUID(0, 2).toString(), "www", "no space");
      LocalServices.of(library).recovery().verify(new ImageReference("web", 1), Progress.none());
      assertThat(library.backups().list().getFirst().checks())
          .map(BackupCheck::kind)
          .containsExactly(Kind.VERIFIED);
    }
  }

  @Test
  void dropsTheOldestAttemptsAtTheSizeLimit() {
    List<BackupRun> runs =
        Stream.of(3, 2, 1)
            .map(n -> new BackupRun(Instant.EPOCH, n, "x".repeat(100), List.of(), null, 0, 0))
            .toList();
    assertThat(new BackupHistory("", runs).limitedTo(250).runs()).isEqualTo(runs.subList(0, 2));
  }

  @Test
  void bootOutputBelongsToTheLatestTestOnly() throws IOException {
    try (LibraryServices library = create();
        LibraryServices otherUser = user(library, "anna.test")) {
      StoredBackups backups = (StoredBackups) library.backups();
      backUp(library, "web");
      BootOutput output = new BootOutput("x".repeat(1 << 20) + "panic", new byte[] {1});
      backups.record(
          "web",
          new BackupCheck(Kind.BOOTED, 1, Instant.ofEpochSecond(1), Outcome.FAILED, "", output));
      backups.record(
          "web",
          new BackupCheck(
              Kind.BOOTED,
              1,
              Instant.ofEpochSecond(2),
              Outcome.UNKNOWN,
              "",
              new BootOutput("", new byte[0])));
      BootOutput stored = Objects.requireNonNull(backups.bootOutput(onlyStatus(library)));
      assertThat(stored.console()).hasSize(32 << 10).endsWith("panic");
      assertThat(stored.screenshot()).containsExactly(1);
      assertThat(((StoredBackups) otherUser.backups()).bootOutput(onlyStatus(library))).isNull();
      backups.record(
          "web",
          new BackupCheck(Kind.BOOTED, 1, Instant.ofEpochSecond(3), Outcome.PASSED, "", null));
      assertThat(backups.bootOutput(onlyStatus(library))).isNull();
      backups.forget("web");
      assertThat(files("service/backup-boots")).isEmpty();
      assertThat(files("service/backup-history")).isEmpty();
    }
  }

  @Test
  void listsACorruptFileAsFailedAndAcceptsNewReports() throws IOException {
    try (LibraryServices library = create()) {
      backUp(library, "web");
      Path file = files("service/backups").getFirst();
      Files.writeString(file, "damaged");
      Files.delete(files("service/copies-backups").getFirst());
      assertThat(onlyStatus(library).failed()).isTrue();
      backUp(library, "web");
      assertThat(lastGoodVersion(library)).isEqualTo("web@2");
      Files.writeString(file, "damaged");
      Files.delete(files("service/copies-backups").getFirst());
      library.backups().forget(onlyStatus(library).vm());
      assertThat(library.backups().list()).isEmpty();
    }
  }

  @Test
  void encryptsEntriesAndReencryptsThemAfterKeyRotation() throws IOException {
    Secret secret = Secret.of(TestKeys.hexadecimal(1));
    StoreOptions options = StoreOptions.ofChunkSize(1 << 16);
    try (LibraryServices library =
        LibraryServices.of(
            Libraries.createEncrypted(directory.resolve("store"), options, secret).library())) {
      backUp(library, "web");
      Path file = files("service/backups").getFirst();
      byte[] before = Files.readAllBytes(file);
      assertThat(before).asString(StandardCharsets.ISO_8859_1).doesNotStartWith("\"");
      library.rotateKey();
      library.reencrypt(Progress.none());
      assertThat(Files.readAllBytes(file)).isNotEqualTo(before);
      assertThat(lastGoodVersion(library)).isEqualTo("web@1");
    }
  }
}
