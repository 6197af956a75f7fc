package io.intarsia.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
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
    good("init");
    for (int number = 1; number <= 2; number++) {
      good("checkin", Files.write(home.resolve("disk.raw"), disk(number)).toString(), "web");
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

  private String good(String... args) {
    return Run.good(home, onStore(args)).text();
  }

  private void assertIntact(String name, int number) {
    good("gc");
    good("verify");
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
    good("access", "web", "--grant", "bob.test:read", "--owner", "anna.test");
    String before = good("access", "web") + good("versions", "web");
    good("remove", "web", "--all");
    assertThat(good("undelete", "web")).contains("undeleted web@2");
    good("undelete", "web@1");
    assertRefused("web@1", "no removed version");
    good("rebuild", "catalog");
    assertThat(good("access", "web") + good("versions", "web")).isEqualTo(before);
    assertThat(good("log")).contains("undelete");
    assertIntact("web", 1);
  }

  @Test
  void followsARenameAndLeavesTheNewHolderOfTheNameAlone() {
    good("remove", "web@1");
    good("rename", "web", "old");
    good("checkin", home.resolve("disk.raw").toString(), "web");
    assertRefused("web@1", "current name");
    good("undelete", "old@1");
    assertIntact("old", 1);
  }

  @Test
  void aFreedVersionStaysRemovedAndDoesNotStopGcUnderALongerRetention() {
    good("remove", "web@1");
    good("gc");
    good("config", "undelete.days", "7");
    assertRefused("web@1", "freed by gc");
    assertIntact("web", 2);
  }

  @Test
  void refusesDamagedData() throws IOException {
    good("remove", "web@2");
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      Files.delete(files.max(Comparator.comparingLong(f -> f.toFile().length())).orElseThrow());
    }
    assertRefused("web@2", "missing");
    assertThat(good("list", "--removed")).contains("web");
  }

  @Test
  void gcKeepsRemovedVersionsUntilTheyArePurged() {
    good("config", "undelete.days", "7");
    good("remove", "web@1", "--purge");
    good("undelete", "web@1");
    good("remove", "web", "--all");
    good("remove", "web@2", "--purge");
    good("rebuild", "catalog");
    good("optimize");
    assertRefused("web@2", "freed by gc");
    good("undelete", "web@1");
    assertIntact("web", 1);
    good("remove", "web", "--all", "--purge");
    good("gc");
    assertRefused("web@1", "freed by gc");
    assertThat(good("log")).contains("purge").doesNotContain("label");
  }

  @Test
  void gcFreesRemovedVersionsOnceTheirDaysHavePassed() throws IOException {
    good("config", "undelete.days", "7");
    try (Workspace workspace = new Workspace(store)) {
      for (int number = 1; number <= 2; number++) {
        var removed =
            new CatalogChange.VersionRemoved(
                new VersionId(1, number), workspace.now().minus(Duration.ofDays(4 + 2 * number)));
        workspace.commit(null, _ -> VersionRecord.of(removed));
      }
    }
    good("gc");
    assertRefused("web@2", "freed by gc");
    good("undelete", "web@1");
  }

  /** The packs are retired as by a gc that has not rewritten them yet, and then go. */
  @Test
  void copiesDataOutOfRetiredPacks() throws IOException {
    good("remove", "web", "--all");
    Map<PackId, Byte> packs = new HashMap<>();
    try (Workspace workspace = new Workspace(store)) {
      BlobStore blobs = workspace.store().parts().blobs();
      blobs
          .list(PackLayout.PREFIX)
          .forEach(key -> packs.put(PackLayout.id(key), Condemned.RETIRED));
      Condemned.read(blobs).change(packs, blobs);
      good("undelete", "web@1");
      packs.replaceAll((_, _) -> Condemned.CONDEMNED);
      Condemned.read(blobs).change(packs, blobs);
    }
    assertIntact("web", 1);
  }

  @Test
  void survivesAGcThatCondemnsTheDataAfterItWasVerified() throws IOException {
    good("remove", "web@1");
    try (Library library = Libraries.open(store);
        Library other = Libraries.open(store)) {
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
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }
          };
      good("config", "gc.auto", "1%");
      RecoveryService.of(library).undelete(new ImageReference("web", 1), gcAfterwards);
    }
    assertIntact("web", 1);
  }
}
