package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.spare.CloudPosition;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.FileRole;
import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.StoreKeys;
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
    missing.remove(StoreFile.LIVE_DIRECTORY); // needs a FUSE mount
    assertThat(missing).isEqualTo(isEncrypted ? Set.of() : Set.of(StoreFile.KEYS));
  }

  /** By default, the first file stands for its kind, and the harms take turns. */
  @Test
  void survivesTheLossOfAnyOneFile() throws Exception {
    boolean isLong = Boolean.getBoolean("intarsia.long");
    Set<StoreFile> seen = EnumSet.noneOf(StoreFile.class);
    List<String> failures = new ArrayList<>();
    for (String file : CompleteStore.files(complete.store)) {
      StoreFile kind = StoreFile.require(file);
      if (!seen.add(kind) && !isLong) {
        continue;
      }
      List<Harm> harms = new ArrayList<>(List.of(Harm.values()));
      Collections.shuffle(harms, new Random(SEED * 31 + kind.name().hashCode()));
      for (Harm harm : isLong ? harms : List.of(harms.get(isEncrypted ? 1 : 0))) {
        try {
          assertSurvives(file, kind, harm);
        } catch (AssertionError | IOException e) {
          failures.add(harm + " " + file + ": " + e);
        }
      }
    }
    assertThat(failures).as("seed " + SEED).isEmpty();
  }

  private void assertSurvives(String file, StoreFile kind, Harm harm) throws Exception {
    complete.reset();
    harm(harm, file);
    if (kind.role() == FileRole.ESSENTIAL) {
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
      String copy = ServicePaths.copyOf(file);
      Files.copy(
          complete.staleMirror.resolve(copy),
          complete.store.resolve(copy),
          StandardCopyOption.REPLACE_EXISTING);
    }
    writePositionOfEarlierRelease();
    String publications = "service/publications.json";
    harm(Harm.DELETE, IMAGE, publications, ServicePaths.copyOf(publications));

    complete.good("repair", "--from", complete.staleMirror.toString(), complete.mirror.toString());

    assertThat(complete.view()).doesNotContainKeys(deleted, publications);
    assertImageIsPrivate();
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
    BlobStore raw = StoreLocation.of(complete.store).blobs();
    ServiceStore files =
        new ServiceStore(
            StoreKeys.open(raw, CompleteStore::key).blobs(raw), ServiceStore.Copies.NONE);
    files.write(
        CloudPosition.FILE, String.valueOf(files.read(CloudPosition.FILE)).replaceAll("\\D", ""));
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
