package io.intarsia.cli.command.images;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionId;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image 'web' has two versions that share no data. */
class UndeleteTest {
  @TempDir private Path home;
  private Path store;

  @BeforeEach
  void checkIn() throws IOException {
    store = home.resolve("store");
    runSuccessfully("init");
    for (int number = 1; number <= 2; number++) {
      runSuccessfully(
          "checkin", Files.write(home.resolve("disk.raw"), disk(number)).toString(), "web");
    }
  }

  private static byte[] disk(int number) {
    byte[] disk = new byte[number << 18];
    new Random(number).nextBytes(disk);
    return disk;
  }

  private String[] onStore(String... args) {
    return Stream.concat(Stream.of("--store=" + store), Stream.of(args)).toArray(String[]::new);
  }

  private String runSuccessfully(String... args) {
    return Run.good(home, onStore(args)).text();
  }

  private void assertIntact(String name, int number) {
    runSuccessfully("gc");
    runSuccessfully("verify");
    byte[] out = Run.good(home, onStore("checkout", name + "@" + number, "-")).out();
    assertThat(Arrays.mismatch(out, disk(number))).isNegative();
  }

  private void assertRefused(String version, String why) {
    Run run = Run.at(home, onStore("undelete", version));
    assertThat(run.status()).isNotZero();
    assertThat(run.err()).contains(why);
  }

  @Test
  void restoresAnImageWithItsOwnerAndPermissions() {
    runSuccessfully("access", "web", "--grant", "bob.test:read", "--owner", "anna.test");
    String before = runSuccessfully("access", "web") + runSuccessfully("versions", "web");
    runSuccessfully("remove", "web", "--all");
    assertThat(runSuccessfully("undelete", "web")).contains("undeleted web@2");
    runSuccessfully("undelete", "web@1");
    assertRefused("web@1", "no removed version");
    runSuccessfully("rebuild", "catalog");
    assertThat(runSuccessfully("access", "web") + runSuccessfully("versions", "web"))
        .isEqualTo(before);
    assertThat(runSuccessfully("log")).contains("undelete");
    assertIntact("web", 1);
  }

  @Test
  void followsARenameEvenIfTheOldNameIsReused() {
    runSuccessfully("remove", "web@1");
    runSuccessfully("rename", "web", "old");
    runSuccessfully("checkin", home.resolve("disk.raw").toString(), "web");
    assertRefused("web@1", "current name");
    runSuccessfully("undelete", "old@1");
    assertIntact("old", 1);
  }

  @Test
  void longerRetentionNeitherRevivesAFreedVersionNorBlocksGc() {
    runSuccessfully("config", "undelete.days", "0");
    runSuccessfully("remove", "web@1");
    runSuccessfully("gc");
    runSuccessfully("config", "undelete.days", "7");
    assertRefused("web@1", "freed by gc");
    assertIntact("web", 2);
  }

  @Test
  void refusesDamagedDataThatWasPurged() throws IOException {
    runSuccessfully("remove", "web@2", "--purge");
    loseLargestPack();
    assertRefused("web@2", "missing");
    assertThat(runSuccessfully("list", "--removed")).contains("web");
  }

  @Test
  void damagedVersionStaysInStoreAndMirror() throws IOException {
    String mirror = home.resolve("mirror").toString();
    byte[] both = Arrays.copyOf(disk(2), 3 << 18);
    System.arraycopy(disk(1), 0, both, 2 << 18, 1 << 18);
    Path file = Files.write(home.resolve("both.raw"), both);
    runSuccessfully("checkin", file.toString(), "both");
    runSuccessfully("mirror", mirror);
    loseLargestPack();
    runSuccessfully("remove", "web", "--all", "--purge");
    runSuccessfully("remove", "both@1");
    for (int night = 0; night < 2; night++) {
      runSuccessfully("repair");
      runSuccessfully("gc");
      runSuccessfully("mirror", mirror);
    }

    Run undeleted = Run.at(home, onStore("undelete", "both@1"));
    assertThat(undeleted.status()).isEqualTo(3);
    assertThat(undeleted.err()).contains("both@1 is damaged");
    assertThat(StoreBackend.of(store).storedBytes("packs/")).isGreaterThan(1 << 18);
    runSuccessfully("repair", "--from", mirror);
    runSuccessfully("checkout", "both@1", home.resolve("out.raw").toString());
    assertThat(home.resolve("out.raw")).hasBinaryContent(both);
    assertThat(runSuccessfully("mirror", mirror)).doesNotContain("deleted 0 files");
  }

  @Test
  void newVersionDoesNotReuseWhatARemovedOneHasLost() throws IOException {
    loseLargestPack();
    runSuccessfully("remove", "web@2");
    runSuccessfully("repair");
    runSuccessfully("gc");
    runSuccessfully("checkin", home.resolve("disk.raw").toString(), "again");
    runSuccessfully("undelete", "web@2");
    assertIntact("web", 2);
  }

  private void loseLargestPack() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      Files.delete(files.max(Comparator.comparingLong(f -> f.toFile().length())).orElseThrow());
    }
  }

  @Test
  void gcKeepsRemovedVersionsUntilTheyArePurged() {
    runSuccessfully("remove", "web@1", "--purge");
    runSuccessfully("undelete", "web@1");
    runSuccessfully("remove", "web", "--all");
    runSuccessfully("remove", "web@2", "--purge");
    runSuccessfully("rebuild", "catalog");
    runSuccessfully("optimize");
    assertRefused("web@2", "freed by gc");
    runSuccessfully("undelete", "web@1");
    assertIntact("web", 1);
    runSuccessfully("remove", "web", "--all", "--purge");
    runSuccessfully("gc");
    assertRefused("web@1", "freed by gc");
    assertThat(runSuccessfully("log")).contains("purge").doesNotContain("label");
  }

  @Test
  void gcFreesRemovedVersionsAfterTheUndeletePeriod() throws IOException {
    try (Workspace workspace = new Workspace(store)) {
      for (int number = 1; number <= 2; number++) {
        var removed =
            new CatalogChange.VersionRemoved(
                new VersionId(1, number), workspace.now().minus(Duration.ofDays(4 + 2 * number)));
        workspace.commit(null, _ -> VersionRecord.of(removed));
      }
    }
    runSuccessfully("gc");
    assertRefused("web@2", "freed by gc");
    runSuccessfully("undelete", "web@1");
  }

  /**
   * Simulates a gc that has retired the packs without rewriting them yet, and later deletes them.
   */
  @Test
  void copiesDataOutOfRetiredPacks() throws IOException {
    runSuccessfully("remove", "web", "--all");
    Map<PackId, Byte> packs = new HashMap<>();
    try (Workspace workspace = new Workspace(store)) {
      BlobStore blobs = workspace.store().parts().blobs();
      blobs
          .list(PackLayout.PREFIX)
          .forEach(key -> packs.put(PackLayout.id(key), Condemned.RETIRED));
      Condemned.read(blobs).change(packs, blobs);
      runSuccessfully("undelete", "web@1");
      packs.replaceAll((_, _) -> Condemned.CONDEMNED);
      Condemned.read(blobs).change(packs, blobs);
    }
    assertIntact("web", 1);
  }

  @Test
  void survivesAGcThatCondemnsTheDataAfterItWasVerified() throws IOException {
    runSuccessfully("config", "undelete.days", "0");
    runSuccessfully("remove", "web@1");
    try (LocalServices library = LocalServices.of(Libraries.open(store));
        Library other = Libraries.open(store)) {
      AtomicInteger collections = new AtomicInteger();
      Progress gcAfterwards =
          new Progress() {
            @Override
            public void begin(String what, long totalBytes) {}

            @Override
            public void advance(long bytes) {}

            @Override
            public void end() {
              try {
                // unlike gc, this does not wait for the other session
                assertThat(requireNonNull(other.gcIfDue(Progress.none())).waitingBytes())
                    .isGreaterThan(1 << 18);
                collections.incrementAndGet();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }
          };
      runSuccessfully("config", "gc.auto", "1%");
      library.recovery().undelete(new ImageReference("web", 1), gcAfterwards);
      assertThat(collections).hasValue(1);
    }
    assertIntact("web", 1);
  }
}
