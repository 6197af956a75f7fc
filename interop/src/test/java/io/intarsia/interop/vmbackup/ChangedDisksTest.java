package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.RandomFileSystem;
import io.intarsia.interop.RandomWork;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The kernel makes random changes to file systems with random features. An incremental check-in
 * must store the same disk and directory trees as a full one. {@code -Dintarsia.seed=N} replays one
 * file system, and {@code -Dintarsia.runs=N} runs more.
 */
@Tag("root")
class ChangedDisksTest {
  private static final @Nullable Long SEED = Long.getLong("intarsia.seed");
  private static final int RUNS = Integer.getInteger("intarsia.runs", SEED != null ? 1 : 3);

  /** This seed and the next two select ext4, XFS and btrfs. */
  private static final long FIRST_SEED = 2;

  private static final int VERSIONS = 2;
  private static final int STEPS = 60;

  @TempDir Path directory = Path.of("");

  @Test
  void incrementalCheckInMatchesFullCheckIn() throws IOException {
    Kernel.required();
    long first = SEED != null ? SEED : FIRST_SEED;
    for (long seed = first; seed < first + RUNS; seed++) {
      Path home = Files.createDirectory(directory.resolve("seed-" + seed));
      Random random = new Random(new Random(seed).nextLong());
      RandomFileSystem.Kind[] kinds = RandomFileSystem.Kind.values();
      RandomFileSystem made =
          RandomFileSystem.make(home.resolve("image"), random, kinds[(int) (seed % kinds.length)]);
      try {
        checkVersionChain(made, random, home);
      } catch (AssertionError e) {
        throw new AssertionError(
            "replay with -Dintarsia.seed=%d (%s, %s): %s"
                .formatted(seed, made.options(), made.work(), e.getMessage()),
            e);
      }
      Tool.run("rm", "-r", home);
    }
  }

  private static void checkVersionChain(RandomFileSystem made, Random random, Path home)
      throws IOException {
    Path store = home.resolve("store");
    Path referenceStore = home.resolve("reference");
    Stored.create(store);
    Stored.create(referenceStore);
    RandomWork work = new RandomWork(random, home, made.hasInlineData());
    Path before = changeAndCopy(made, work, home.resolve("version-0"));
    String base = Stored.checkIn(store, before, "image").id();
    for (int version = 1; version <= VERSIONS; version++) {
      Path after = changeAndCopy(made, work, home.resolve("version-" + version));
      FileChanges changes = FileChanges.between(before, after, 512 << random.nextInt(8), random);
      FreeSpace freeSpace = version == VERSIONS ? FreeSpace.DROP : FreeSpace.KEEP;
      CheckInResult changed = checkIn(store, after, base, changes, freeSpace);
      CheckInResult whole = checkIn(referenceStore, after, null, changes, freeSpace);
      assertThat(trees(store, changed.id()))
          .as("trees")
          .isEqualTo(trees(referenceStore, whole.id()));
      assertSameDisk(store, referenceStore, home);
      Files.delete(before);
      before = after;
      base = changed.id();
    }
    Stored.assertSound(store);
  }

  private static void assertSameDisk(Path store, Path referenceStore, Path home)
      throws IOException {
    Stored.checkOut(store, "image", home.resolve("actual"));
    Stored.checkOut(referenceStore, "image", home.resolve("expected"));
    assertThat(home.resolve("actual")).hasSize(Files.size(home.resolve("expected")));
    Tool.script(home, "qemu-img compare -f raw -F raw actual expected; rm actual expected");
  }

  private static Path changeAndCopy(RandomFileSystem made, RandomWork work, Path copy)
      throws IOException {
    Kernel.mounted(
        made.image(),
        "loop," + made.work(),
        point -> {
          try {
            work.runSteps(point, STEPS);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    Tool.run("cp", "--sparse=always", made.image(), copy);
    return copy;
  }

  static CheckInResult checkIn(
      Path store, Path disk, @Nullable String base, FileChanges changes, FreeSpace freeSpace)
      throws IOException {
    CheckInRequest request =
        CheckInRequest.builder("image")
            .file(base == null ? disk : null)
            .freeSpace(freeSpace)
            .build();
    try (Library library = Libraries.open(store, KeySource.NONE);
        ByteSource source = FileSource.open(disk)) {
      return base == null
          ? library.checkIn(request, Progress.none())
          : library.checkIn(new ChangedDisk(source, base, 0, changes), request, Progress.none());
    }
  }

  /** The version's directory trees. Equal IDs imply equal names, attributes and contents. */
  static List<String> trees(Path store, String id) throws IOException {
    List<String> trees = new ArrayList<>();
    try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
      for (StoredPlace place :
          StoredImage.of(workspace.objects(), Fingerprint.parse(id)).places()) {
        FileSystemManifest files = place.fileSystem();
        trees.add(place.name() + " " + place.problem());
        if (files != null) {
          trees.add(files.root().requireDirectory() + " " + files.hardLinks() + files.notes());
          trees.add(files.files() + " files, " + files.directories() + " directories");
        }
      }
    }
    return trees;
  }
}
