package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.CompleteStore;
import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.spare.CloudPosition;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.FileRole;
import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every file is declared in {@link StoreFile}, and has the protection that its role promises. */
@Tag("slow")
@ParameterizedClass(name = "encrypted: {0}")
@ValueSource(booleans = {false, true})
class StoreFilesTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final String REPAIRED = "all damage was repaired";
  private static final String TOKENS = "service/tokens.json";
  private static final String PUBLICATIONS = "service/publications.json";
  private static final String DISABLED = "service/publishing-disabled.json";
  private static final String IMAGE = ServicePaths.of("glance/" + CompleteStore.SHARED);

  @TempDir static Path home = Path.of("");

  @SuppressWarnings("NullAway.Init")
  private static CompleteStore complete;

  private static Map<String, Object> before = Map.of();

  private final boolean isEncrypted;

  private enum Harm {
    DAMAGE,
    EMPTY,
    DELETE
  }

  StoreFilesTest(boolean isEncrypted) {
    this.isEncrypted = isEncrypted;
  }

  @BeforeParameterizedClassInvocation
  static void build(boolean isEncrypted) throws Exception {
    complete = new CompleteStore(home.resolve(isEncrypted ? "encrypted" : "plain"), isEncrypted);
    before = complete.view();
  }

  @AfterParameterizedClassInvocation
  static void close() {
    complete.close();
  }

  @BeforeEach
  void reset() throws IOException {
    complete.reset();
  }

  @Test
  void hasEveryDeclaredKindAndNoOther() throws IOException {
    Set<StoreFile> missing = EnumSet.allOf(StoreFile.class);
    for (String file : CompleteStore.files(complete.store)) {
      StoreFile kind = StoreFile.require(file);
      missing.remove(kind);
      if (kind.isMirrored()) {
        assertThat(complete.mirror.resolve(file))
            .hasSameBinaryContentAs(complete.store.resolve(file));
      }
      byte[] bytes = Files.readAllBytes(complete.store.resolve(file));
      if (isEncrypted && !kind.is(FileTrait.UNSEALED) && bytes.length > 0) {
        assertThat(LittleEndian.i32(bytes, 12)).as("the key epoch of " + file).isEqualTo(2);
      }
    }
    assertThat(missing)
        .isEqualTo(
            isEncrypted
                ? Set.of(StoreFile.LIVE_DIRECTORY)
                : Set.of(
                    StoreFile.KEYS,
                    StoreFile.LAST_ROTATION,
                    StoreFile.NOTIFY_SETTINGS,
                    StoreFile.NOTIFY_MARKER));
  }

  @ParameterizedTest
  @EnumSource
  void restoresEveryEssentialServiceFileFromItsSpareCopy(Harm harm) throws Exception {
    String[] files =
        CompleteStore.files(complete.store).stream()
            .filter(ServiceStore::isEssential)
            .toArray(String[]::new);
    harm(harm, files);

    assertThat(assertDamaged(TOKENS, "verify", "--quick", "--json")).contains(files);
    assertUpdateKeepsEssentialFiles();
    assertThat(complete.good("repair", "--from", complete.staleMirror.toString()).text())
        .contains(REPAIRED);
    assertUnchanged();
  }

  /**
   * By default, the first file stands for its kind, the harms take turns, and the essential service
   * files are left to the previous test.
   */
  @Test
  void survivesTheLossOfAnyOneFile() throws Exception {
    boolean isLong = Boolean.getBoolean("intarsia.long");
    Set<StoreFile> seen = EnumSet.noneOf(StoreFile.class);
    List<String> failures = new ArrayList<>();
    for (String file : CompleteStore.files(complete.store)) {
      StoreFile kind = StoreFile.require(file);
      boolean isInDirectory = kind == StoreFile.LIVE_DIRECTORY;
      if (!isLong && !isInDirectory && (!seen.add(kind) || kind.isEssentialService())) {
        continue;
      }
      // Like raw disks, the directory's files have no checksums.
      List<Harm> harms =
          new ArrayList<>(isInDirectory ? List.of(Harm.DELETE) : List.of(Harm.values()));
      Collections.shuffle(harms, new Random(SEED * 31 + kind.name().hashCode()));
      for (Harm harm : isLong ? harms : List.of(harms.get(isEncrypted ? 1 : 0))) {
        try {
          assertSurvives(file, kind, harm);
        } catch (AssertionError | IOException e) {
          failures.add(harm + " " + file + ": " + e);
        }
        if (isLong) {
          System.err.println(harm + " " + file + "; failures so far: " + failures.size());
        }
      }
    }
    assertThat(failures).as("seed " + SEED).isEmpty();
  }

  private void assertSurvives(String file, StoreFile kind, Harm harm) throws Exception {
    complete.reset();
    harm(harm, file);
    if (kind == StoreFile.LIVE_LAYER && harm != Harm.DAMAGE) {
      assertDamaged(file, "verify", "--quick");
      assertUpdateKeepsEssentialFiles();
      assertDamaged("live image 'vm'", "repair");
      assertUnchanged();
      return;
    }
    if (kind.role() == FileRole.ESSENTIAL && !kind.is(FileTrait.SINGLE_COPY)) {
      // A full verification would change the status of the backups.
      boolean isNoticed =
          complete.run("verify", "--sample", "99.9%").status() == ExitStatus.DAMAGE_FOUND;
      boolean isRewritten = harm == Harm.DELETE && Files.exists(complete.store.resolve(file));
      assertThat(isNoticed || isRewritten).as("verify notices it").isTrue();
    }
    assertUpdateKeepsEssentialFiles();
    String report =
        complete
            .good("repair", "--from", complete.staleMirror.toString(), complete.mirror.toString())
            .text();
    if (kind.role() == FileRole.TEMPORARY) {
      assertThat(report).doesNotContain(REPAIRED);
    } else {
      assertThat(report).doesNotContain("not fully recovered");
    }
    assertUnchanged();
  }

  @Test
  void restoresAllServiceFilesFromACurrentMirror() throws Exception {
    FileTrees.delete(complete.store.resolve("service"));
    assertThat(complete.run("verify").text()).contains(IMAGE, TOKENS, "--from");
    assertUpdateKeepsEssentialFiles();
    assertThat(complete.run("repair").status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    complete.good("repair", "--from", complete.mirror.toString());
    assertUnchanged();
  }

  @Test
  void aStaleMirrorBringsNothingBack() throws Exception {
    harm(Harm.DAMAGE, TOKENS, ServicePaths.copyOf(TOKENS));
    harm(Harm.DELETE, IMAGE, ServicePaths.copyOf(IMAGE));
    Run repair = complete.run("repair", "--from", complete.staleMirror.toString());
    assertThat(repair.status()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(repair.text()).contains(TOKENS + " was not restored").doesNotContain(REPAIRED);
    assertThat(complete.good("repair", "--accept-lost-records").text()).contains(TOKENS);
    complete.good("verify");
    assertThat(complete.good("token").text()).doesNotContain("bert.test");
    assertImageIsPrivate();
  }

  @Test
  void restoresSettingsFromAMirrorOrReportsTheirLoss() throws Exception {
    for (String file : StoreFile.SETTINGS.names()) {
      Files.write(complete.store.resolve(file), new byte[1], StandardOpenOption.WRITE);
    }
    assertThat(complete.good("repair", "--from", complete.mirror.toString()).text())
        .contains(REPAIRED);
    assertUnchanged();
    harm(Harm.EMPTY, "settings", "settings.copy");
    assertThat(complete.json("repair").at("/lostFiles/0").asString()).isEqualTo("settings");
  }

  @Test
  void anUpdateOfTheMirrorDoesNotHideDamageToTheInventory() throws Exception {
    String shard = Inventory.shardOf("settings");
    harm(Harm.DAMAGE, shard);
    assertUpdateKeepsEssentialFiles();
    assertDamaged(shard, "verify", "--quick");
    assertThat(complete.good("repair").text()).contains(REPAIRED);
    assertUnchanged();
  }

  @Test
  void aDeletionReachesTheMirrorAndIsNotUndone() throws IOException {
    complete.good("publish", "--enable");
    assertThat(complete.good("repair", "--from", complete.mirror.toString()).text())
        .contains("no damage found");
    assertThat(complete.good("mirror", complete.mirror.toString()).err()).isEmpty();
    assertThat(CompleteStore.files(complete.mirror))
        .noneMatch(file -> file.contains("publishing-disabled"));
  }

  @Test
  void aStoreOfAnEarlierReleaseGainsProtectionWithItsFirstChange() throws Exception {
    removeProtection();
    complete.good("publish", "--disable");
    harm(Harm.DELETE, IMAGE);
    assertThat(complete.good("repair").text()).contains(REPAIRED);
    assertUnchanged();
  }

  @ParameterizedTest
  @EnumSource(names = {"DAMAGE", "DELETE"})
  void recoversAnImageThatWasLostBeforeTheUpgrade(Harm harm) throws Exception {
    removeProtection();
    harm(harm, IMAGE);
    complete.run("mirror", complete.mirror.toString());
    String report = complete.good("repair", "--from", complete.mirror.toString()).text();
    if (harm == Harm.DAMAGE) {
      assertUnchanged();
    } else {
      assertThat(report).doesNotContain(REPAIRED);
      assertImageIsPrivate();
    }
  }

  @Test
  void keepsWhatAnEarlierReleaseHasRemoved() throws Exception {
    String deleted = ServicePaths.of("glance/" + CompleteStore.DELETED);
    for (String file : List.of(IMAGE, deleted)) {
      putBack(complete.staleMirror, ServicePaths.copyOf(file));
    }
    writePositionOfEarlierRelease();
    harm(Harm.DELETE, IMAGE);
    loseBothCopies(PUBLICATIONS);

    complete.good("repair", "--from", complete.staleMirror.toString(), complete.mirror.toString());

    assertThat(complete.view()).doesNotContainKeys(deleted, PUBLICATIONS);
    assertImageIsPrivate();
  }

  @Test
  void oldFilesThatArePutBackAreNeitherUsedNorMirrored() throws Exception {
    putBack(
        complete.staleMirror,
        TOKENS,
        PUBLICATIONS,
        IMAGE,
        ServicePaths.of("glance/" + CompleteStore.DELETED));
    assertThat(complete.json("token")).isEqualTo(before.get("token"));
    assertDamaged(TOKENS, "verify", "--quick");
    assertUpdateKeepsEssentialFiles();
    putBack(complete.staleMirror, "settings");
    assertDamaged("settings", "verify", "--quick");

    assertThat(complete.good("repair").text()).contains(REPAIRED);
    assertUnchanged();
  }

  @Test
  void anOldSpareCopyIsNotUsed() throws Exception {
    putBack(complete.staleMirror, ServicePaths.copyOf(TOKENS), "settings.copy");
    harm(Harm.DAMAGE, TOKENS, "settings");

    assertRepairedFromMirrors();
  }

  @Test
  void doesNotUndoARevocationByAnEarlierRelease() throws IOException {
    openAsEarlierRelease().write(TOKENS, "{}");
    loseBothCopies(TOKENS, PUBLICATIONS);

    for (int run = 0; run < 2; run++) {
      assertThat(
              assertDamaged(
                  TOKENS + " was not restored", "repair", "--from", complete.mirror.toString()))
          .contains(PUBLICATIONS + " was not restored", "--from " + complete.staleMirror)
          .doesNotContain("--from " + complete.mirror);
    }
  }

  @Test
  void anOlderCopyOfTheStoreDoesNotOverwriteTheMirror() throws IOException {
    complete.good("publish", "--enable");
    complete.good("mirror", complete.mirror.toString());
    complete.resetStore();

    for (int changes = 0; changes < 3; changes++) {
      assertThat(complete.run("mirror", complete.mirror.toString()).err())
          .contains("is ahead of this store");
      complete.good("token", "create", "--user", "anna.test");
    }
    assertThat(complete.mirror.resolve(DISABLED)).doesNotExist();
  }

  @Test
  void noticesTheLossOfBothCopies() throws Exception {
    String[] lost =
        isEncrypted
            ? new String[] {PUBLICATIONS, DISABLED, "service/notify.json"}
            : new String[] {PUBLICATIONS, DISABLED};
    loseBothCopies(lost);
    assertThat(assertDamaged(PUBLICATIONS, "verify", "--quick")).contains(lost);
    assertUpdateKeepsEssentialFiles();
    harm(Harm.DELETE, "settings", "settings.copy");
    assertDamaged("settings", "verify", "--quick");
    assertThat(complete.run("gc").status()).isNotZero();

    assertRepairedFromMirrors();
  }

  @Test
  void noticesTheLossOfAllServiceFilesWithTheInventory() throws IOException {
    FileTrees.delete(complete.store.resolve("service"));
    FileTrees.delete(complete.store.resolve("inventory"));
    complete.good("publish", "disk");

    assertDamaged("service/", "verify", "--quick");
    assertUpdateKeepsEssentialFiles();
    assertDamaged(TOKENS + " was not restored", "repair", "--from", complete.mirror.toString());
    assertUpdateKeepsEssentialFiles();
    complete.good("repair", "--accept-lost-records");
    complete.good("verify", "--quick");
  }

  @Test
  void aCurrentMirrorCompletesARepairFromAStaleOne() throws Exception {
    loseBothCopies(IMAGE);
    complete.good("repair", "--from", complete.staleMirror.toString());
    assertImageIsPrivate();

    assertRepairedFromMirrors();
  }

  @Test
  void survivesFoldersThatHaveBecomeFiles() throws Exception {
    for (String folder : List.of("service/copies-glance", "service/backups")) {
      FileTrees.delete(complete.store.resolve(folder));
      Files.createFile(complete.store.resolve(folder));
    }

    assertThat(complete.run("verify", "--quick").err()).contains(ServicePaths.copyOf(IMAGE));
    assertThat(complete.good("repair").text()).contains(REPAIRED);
    assertUnchanged();
  }

  private static String assertDamaged(String mention, String... command) {
    Run run = complete.run(command);
    assertThat(run.status()).as(run.text() + run.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    assertThat(run.text()).contains(mention).doesNotContain(REPAIRED);
    return run.text();
  }

  private static void assertRepairedFromMirrors() throws Exception {
    assertThat(
            complete
                .good(
                    "repair", "--from", complete.staleMirror.toString(), complete.mirror.toString())
                .text())
        .contains(REPAIRED);
    assertUnchanged();
  }

  private static void putBack(Path mirror, String... files) throws IOException {
    for (String file : files) {
      Files.copy(
          mirror.resolve(file), complete.store.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private void loseBothCopies(String... files) throws IOException {
    for (String file : files) {
      harm(Harm.DELETE, file, ServicePaths.copyOf(file));
    }
  }

  private static void removeProtection() throws IOException {
    for (String file : CompleteStore.files(complete.store)) {
      if (file.startsWith("service/copies") || StoreFile.INVENTORY.matches(file)) {
        Files.delete(complete.store.resolve(file));
      }
    }
    writePositionOfEarlierRelease();
  }

  private static void writePositionOfEarlierRelease() throws IOException {
    ServiceStore files = openAsEarlierRelease();
    files.write(
        CloudPosition.FILE, String.valueOf(files.read(CloudPosition.FILE)).replaceAll("\\D", ""));
  }

  private static ServiceStore openAsEarlierRelease() throws IOException {
    Files.delete(complete.store.resolve(LocalCoordination.INVENTORY_MARKER));
    BlobStore raw = StoreBackend.of(complete.store).blobs();
    return new ServiceStore(
        StoreKeys.open(raw, CompleteStore::key).blobs(raw), ServiceStore.Copies.NONE);
  }

  private static void assertImageIsPrivate() throws Exception {
    Map<String, Object> view = complete.view();
    assertThat(view.get(IMAGE)).asString().contains("private").doesNotContain("withdrawn");
    assertThat(view).containsValue(CompleteStore.SHARED.repeat(128));
  }

  private static void assertUnchanged() throws Exception {
    Map<String, Object> after = complete.view();
    before.forEach((what, seen) -> assertThat(after.get(what)).as(what).isEqualTo(seen));
    assertThat(after).containsOnlyKeys(before.keySet());
  }

  private static void assertUpdateKeepsEssentialFiles() throws IOException {
    complete.run("mirror", complete.mirror.toString());
    Path saved = CompleteStore.saved(complete.mirror);
    for (String file : CompleteStore.files(saved)) {
      StoreFile kind = StoreFile.of(file);
      // A rewritten copy has a new seal.
      if (kind != null && kind.role() == FileRole.ESSENTIAL && !file.equals("settings.copy")) {
        assertThat(complete.mirror.resolve(file)).hasSameBinaryContentAs(saved.resolve(file));
      }
    }
  }

  private void harm(Harm harm, String... names) throws IOException {
    for (String name : names) {
      Path file = complete.store.resolve(name);
      byte[] bytes = Files.readAllBytes(file);
      Files.delete(file);
      if (bytes.length > 0) {
        bytes[new Random(SEED).nextInt(bytes.length)] ^= 0x10;
      }
      if (harm != Harm.DELETE) {
        Files.write(file, harm == Harm.EMPTY ? new byte[0] : bytes);
      }
    }
  }
}
