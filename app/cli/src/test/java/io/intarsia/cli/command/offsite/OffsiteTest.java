package io.intarsia.cli.command.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Outcome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code push --backups}, with backups that share no data. */
@Tag("slow")
class OffsiteTest {
  private static final int DISK_BYTES = 1 << 18;

  @TempDir Path home;
  private final Random random = new Random(1);
  private String offsite;

  @BeforeEach
  void createStore() {
    offsite = home.resolve("far").toString();
    Run.good(home, "--store", offsite, "init");
  }

  private void backUp(String vm) throws IOException {
    byte[] bytes = new byte[DISK_BYTES];
    random.nextBytes(bytes);
    String disk = Files.write(home.resolve("disk"), bytes).toString();
    int version = Run.json(home, "checkin", disk, vm).get("version").asInt();
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      String uuid = UUID.nameUUIDFromBytes(vm.getBytes(StandardCharsets.UTF_8)).toString();
      LibraryServices.of(library)
          .backups()
          .report(new BackupAttempt(vm, uuid, "kvm1", vm, version, null, List.of(), null, 0, 0));
    }
  }

  private Run push(String options) {
    return Run.at(home, ("push --backups " + offsite + " " + options).strip().split(" ", -1));
  }

  private BackupCheck verification() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      return Objects.requireNonNull(
          LibraryServices.of(library).backups().list().getFirst().offsiteVerified());
    }
  }

  private List<String> recordedCopies() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      return LibraryServices.of(library).backups().copies().getFirst().versions();
    }
  }

  /** Overwrites more of each off-site data pack than its parity can restore. */
  private void corruptOffsiteData() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(offsite, "packs"))) {
      for (Path pack : files.filter(each -> each.toFile().length() > DISK_BYTES).toList()) {
        corrupt(pack);
      }
    }
  }

  private static void corrupt(Path pack) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(pack.toFile(), "rw")) {
      file.seek(4096);
      file.write(new byte[DISK_BYTES * 3 / 4]);
    }
  }

  @Test
  void rotatesVerificationThroughAllVmsAndVersions() throws IOException {
    for (int night = 0; night < 3; night++) {
      backUp("web");
    }
    List<String> verified = new ArrayList<>();
    for (int night = 0; night < 4; night++) {
      if (night == 3) {
        backUp("www");
      }
      verified.add(
          Run.json(home, "push", "--backups", offsite, "--verify", "1%")
              .get("verified")
              .toString()
              .replace("\"", ""));
    }
    assertThat(verified)
        .containsExactly("[web@2,web@3]", "[web@1,web@3]", "[web@2,web@3]", "[www@1]");
  }

  /** An offer names only the 100 nearest removed versions. */
  @Test
  void resumesAfterMoreThan100BackupsHaveExpired() throws IOException {
    backUp("web");
    assertThat(push("").status()).isZero();
    for (int night = 0; night < 101; night++) {
      backUp("web");
    }
    Run.good(home, "remove", "web", "--keep-last", "1");

    Run resumed = push("");

    assertThat(resumed.status()).as(resumed.err()).isZero();
    assertThat(recordedCopies()).containsExactlyInAnyOrder("web@1", "web@102");
  }

  @Test
  void reportsAndRepairsOffsiteDamage() throws IOException {
    backUp("web");
    backUp("web");
    assertThat(push("").status()).isZero();
    corruptOffsiteData();
    Run repairing = push("--verify 5%");
    assertThat(repairing.status()).as(repairing.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(verification().detail()).isEqualTo("repaired web@1, web@2");
    Run.good(home, "--store", offsite, "verify");
    assertThat(push("--verify 5%").status()).isZero();
  }

  @Test
  void failsOnAnUnrepairableCopyUntilItIsRemoved() throws IOException {
    backUp("web");
    assertThat(push("").status()).isZero();
    corruptOffsiteData();
    backUp("web");
    Run.good(home, "remove", "web@1");
    assertThat(push("--verify 5%").err()).contains("web@1 is damaged");
    assertThat(push("").status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(verification().outcome()).isEqualTo(Outcome.FAILED);
    assertThat(recordedCopies()).containsExactly("web@2");

    Run.good(home, "--store", offsite, "remove", "web@1");
    assertThat(push("").status()).isZero();
    assertThat(verification().outcome()).isEqualTo(Outcome.PASSED);
  }

  @Test
  void reportsADamagedBackupAndSendsItAfterTheRepair() throws IOException {
    backUp("web");
    Path pack;
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia/packs"))) {
      pack = files.filter(each -> each.toFile().length() > DISK_BYTES).findFirst().orElseThrow();
    }
    backUp("web");
    byte[] intact = Files.readAllBytes(pack);
    corrupt(pack);
    Run firstPush = push("");
    Run.at(home, "verify");
    for (Run each : List.of(firstPush, push(""))) {
      assertThat(each.status()).as(each.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
      assertThat(each.err()).contains("did not push damaged backups: web@1;");
    }
    assertThat(Run.json(home, "--store", offsite, "versions", "web")).hasSize(1);
    assertThat(recordedCopies()).containsExactly("web@2");

    Files.write(pack, intact);
    Run.good(home, "verify");
    assertThat(push("").status()).isZero();
    assertThat(Run.json(home, "--store", offsite, "versions", "web")).hasSize(2);
    assertThat(Run.json(home, "--store", offsite, "show", "web").get("version").asInt())
        .isEqualTo(2);
  }

  @Test
  void retentionKeepsProtectedCopiesAndListsRemovals() throws IOException {
    for (int night = 0; night < 3; night++) {
      backUp("web");
    }
    Run.good(home, "protect", "web@1");
    assertThat(push("--keep-last 1").text())
        .contains("removed web@2 from the destination")
        .doesNotContain("removed web@1");
    Run.good(home, "--store", offsite, "gc");
    Run.good(home, "--store", offsite, "undelete", "web@2");
    assertThat(recordedCopies()).containsExactly("web@1", "web@3");

    Run.good(home, "backups", "--forget", "web");
    Run.good(home, "--store", offsite, "remove", "web@3");
    assertThat(push("").status()).isZero();
    assertThat(recordedCopies()).containsExactly("web@1", "web@2");
  }

  @Test
  void rejectsTheSourceStoreAsDestinationButAcceptsACopy() throws IOException {
    backUp("web");
    backUp("web");
    Path store = home.resolve(".intarsia");
    offsite = Files.createSymbolicLink(home.resolve("alias"), store).toString();
    Run refused = push("--keep-last 1");
    assertThat(refused.status()).isOne();
    assertThat(refused.err()).contains("the source store itself");

    offsite = home.resolve("copy").toString();
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.toList()) {
        Files.copy(file, Path.of(offsite).resolve(store.relativize(file)));
      }
    }
    assertThat(push("--keep-last 1").text()).contains("removed web@1 from the destination");
    assertThat(Run.json(home, "versions", "web")).hasSize(2);
  }

  @Test
  void expireKeepsSafetyBackupsAndCanBeUndone() throws IOException {
    for (String image : List.of("web", "web-before-restore", "db-before-restore-0123abcd")) {
      backUp(image);
      backUp(image);
    }
    assertThat(Run.good(home, "expire", "--keep-last", "1").text())
        .contains("removed web@1")
        .doesNotContain("before-restore");
    Run.good(home, "undelete", "web@1");
  }

  @Test
  void suggestsNoUnsupportedOptionOnANameConflict() throws IOException {
    backUp("web");
    Run.good(home, "--store", offsite, "checkin", home.resolve("disk").toString(), "web");
    assertThat(push("").err())
        .contains("different image", "intarsia rename")
        .doesNotContain("--as");
  }
}
