package io.intarsia.library.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredSpaceTest {
  private static final long MIB = 1 << 20;

  @TempDir Path directory;
  private LocalServices library;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    checkIn("a", 1, 2, 3);
    checkIn("b", 1, 2, 4, 5);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  /** Stores a disk with one mebibyte of random data for each seed. */
  private void checkIn(String name, int... seeds) throws IOException {
    Path disk = directory.resolve("disk");
    try (OutputStream out = Files.newOutputStream(disk)) {
      for (int seed : seeds) {
        byte[] bytes = new byte[(int) MIB];
        new Random(seed).nextBytes(bytes);
        out.write(bytes);
      }
    }
    library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  private SpaceReport measure() throws IOException {
    return library.space().measure(Progress.none());
  }

  private SpaceReport estimateAsIfLarge() throws IOException {
    try (Workspaces workspaces = new Workspaces(new Workspace(directory.resolve("store")))) {
      return new StoredSpace(workspaces, 0).estimate();
    }
  }

  private static void assertSpace(SpaceReport report, String image, long exclusive, long shared) {
    ImageSpace space = Objects.requireNonNull(report.of(image));
    assertThat(space.exclusiveBytes()).isCloseTo(exclusive, withinPercentage(8));
    assertThat(space.sharedBytes()).isCloseTo(shared, withinPercentage(8));
  }

  @Test
  void sharedDataIsDividedAmongDisksNotImages() throws IOException {
    checkIn("b", 1, 2, 6);

    SpaceReport report = measure();

    assertSpace(report, "a", MIB, 2 * MIB / 3);
    assertSpace(report, "b", 3 * MIB, 4 * MIB / 3);
  }

  @Test
  void imageSizesAddUpToTheStoreSize() throws IOException {
    checkIn("c", 6);
    checkIn("c", 6);
    checkIn("d", 7);
    checkIn("e", 7);

    SpaceReport report = measure();

    assertSpace(report, "a", MIB, MIB);
    assertSpace(report, "b", 2 * MIB, MIB);
    assertSpace(report, "c", MIB, 0);
    assertSpace(report, "d", 0, MIB / 2);
    long data = 0;
    for (String folder : Set.of("packs", "heal", "index")) {
      try (Stream<Path> files = Files.walk(directory.resolve("store").resolve(folder))) {
        data += files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
      }
    }
    assertThat(report.images().stream().mapToLong(entry -> entry.space().totalBytes()).sum())
        .isCloseTo(data, withinPercentage(0.5));
  }

  @Test
  void reassignsSharedDataAfterARemoval() throws IOException {
    measure();
    library.remove(new ImageReference("a", 1), false);

    assertSpace(library.space().estimate(), "b", 4 * MIB, 0);
  }

  @Test
  void aLargeStoreIsOnlyEstimated() throws IOException {
    assertThat(estimateAsIfLarge().images()).isEmpty();
    assertThat(measure()).isEqualTo(estimateAsIfLarge());
    checkIn("a", 4, 8);

    assertThat(estimateAsIfLarge().estimated()).isTrue();
    assertSpace(estimateAsIfLarge(), "a", 2 * MIB, MIB);
    assertSpace(estimateAsIfLarge(), "b", 2 * MIB, MIB);
    assertSpace(measure(), "b", MIB, MIB * 3 / 2);
    assertThat(estimateAsIfLarge().estimated()).isFalse();
  }

  @Test
  void aDamagedCacheIsIgnored() throws IOException {
    SpaceReport intact = measure();
    try (Stream<Path> files = Files.list(directory.resolve("store/search/space-1"))) {
      Path cache = files.findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(cache);
      bytes[bytes.length - 7] ^= 1;
      Files.delete(cache);
      Files.write(cache, bytes);
    }

    assertThat(measure()).isEqualTo(intact);
  }

  @Test
  void hidesSpaceUsageFromNonAdministrators() throws IOException {
    measure();
    try (LocalServices other = library.forUser(new Principal("anna.test", Set.of(), false))) {
      assertThat(other.space().estimate()).isEqualTo(SpaceReport.NONE);
      assertThatThrownBy(() -> other.space().measure(Progress.none()))
          .isInstanceOf(NotAllowedException.class);
    }
  }
}
