package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Hold;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.RecordFile;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each file of a mirror is lost or damaged in turn, and the store is restored from the rest. */
@Tag("slow")
class MirrorDamageTest {
  private static final KeySource KEYS = () -> Secret.of(TestKeys.hexadecimal(2));
  private static final List<String> VERSIONS = List.of("a@2", "b@1");

  /** The content of a file that {@link LocalFiles} cannot read. */
  private static final byte[] BAD_SECTOR = {-1};

  @TempDir private Path directory;
  private final Random random = new Random(1);

  private enum Origin {
    PLAIN,
    ENCRYPTED,
    /** A store and its mirror as release 0.3.0 wrote them, with the history of {@link #fill}. */
    EARLIER_RELEASE
  }

  private enum Fault {
    DELETED,
    EMPTIED,
    UNREADABLE,
    CHANGED
  }

  @ParameterizedTest
  @EnumSource
  void losingAnyFileLosesOnlyItsOwnData(Origin origin) throws IOException {
    Path store = directory.resolve("store");
    Path mirror = directory.resolve("mirror");
    if (origin == Origin.EARLIER_RELEASE) {
      unpack("mirror-0.3.0.zip");
    } else {
      fill(store, origin == Origin.ENCRYPTED);
    }
    String state = state(store);
    Rclone rclone =
        new Rclone(Map.of("PATH", System.getenv("PATH"), "RCLONE_CONFIG", ""), Rclone.STALL);
    Remote remote = new Remote(rclone, mirror.toString(), RateLimit.NONE);
    try (Workspace workspace = new Workspace(store, KEYS)) {
      assertThat(new Mirror(workspace, remote, false, Progress.none()).update().isDamaged())
          .isFalse();
    }
    FileTrees.delete(store);

    assertThat(new MirrorRestore(remote, store, Progress.none()).run().isDamaged()).isFalse();
    assertThat(state(store)).isEqualTo(state);
    assertThat(intactVersions(store)).isEqualTo(VERSIONS);

    Set<String> files = new LocalFiles(mirror).list(Integer.MAX_VALUE).keySet();
    assertThat(files).contains("last-record", "condemned", RecordFile.key(1));
    for (String file : files) {
      byte[] intact = Files.readAllBytes(mirror.resolve(file));
      for (Fault fault : Fault.values()) {
        damage(mirror.resolve(file), fault, intact);
        try {
          restoreAndCheck(state, Layout.isPack(file) && fault != Fault.CHANGED);
        } catch (IOException | AssertionError e) {
          throw new AssertionError(file + " " + fault + ": " + e, e);
        }
        Files.write(mirror.resolve(file), intact);
      }
    }
  }

  @Test
  void detectsTheLossOfTheNewestRecordAndItsCopy() throws IOException {
    Path mirror = directory.resolve("mirror");
    Path store = directory.resolve("restored");
    unpack("mirror-0.3.0.zip"); // has no copies
    Files.delete(mirror.resolve(RecordFile.key(5)));
    Files.delete(mirror.resolve(RecordFile.key(1)));

    assertThat(restore(store).isDamaged()).isTrue();
    try (LocalServices library = LocalServices.of(Libraries.open(store, KEYS))) {
      assertThatThrownBy(library.recovery()::acceptLostRecords)
          .hasMessageContaining("has now been discarded");
    }
    assertThat(repair(store))
        .extracting(VerifyResult.Damage::file)
        .containsExactly(RecordFile.key(1), RecordFile.key(5));
    assertThat(intactVersions(store)).isEqualTo(VERSIONS);
  }

  @Test
  void aHeaderWithADamagedVersionIsReplacedByItsCopy() throws IOException {
    Path header = directory.resolve("mirror/store");
    Path store = directory.resolve("restored");
    unpack("mirror-0.3.0.zip");
    byte[] bytes = Files.readAllBytes(header);
    bytes[8] = 77;
    Files.write(header, bytes);

    assertThat(restore(store).isDamaged()).isTrue();
    assertThat(intactVersions(store)).isEqualTo(VERSIONS);
  }

  private void damage(Path file, Fault fault, byte[] intact) throws IOException {
    switch (fault) {
      case DELETED -> Files.delete(file);
      case EMPTIED -> Files.write(file, new byte[0]);
      case UNREADABLE -> Files.write(file, BAD_SECTOR);
      case CHANGED -> {
        byte[] changed = intact.clone();
        changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
        Files.write(file, changed);
      }
    }
  }

  /** No two versions share a pack, so losing a pack affects only one version. */
  private void restoreAndCheck(String state, boolean isPackLost) throws IOException {
    Path store = directory.resolve("store");
    FileTrees.delete(store);
    restore(store);
    List<VerifyResult.Damage> remaining = repair(store);
    List<String> expected = new ArrayList<>(VERSIONS);
    remaining.forEach(damage -> expected.removeAll(damage.versions()));
    assertThat(expected).hasSizeGreaterThanOrEqualTo(VERSIONS.size() - (isPackLost ? 1 : 0));
    assertThat(intactVersions(store)).isEqualTo(expected);
    assertThat(state(store)).isEqualTo(state);
    if (!isPackLost) {
      assertThat(remaining).allMatch(damage -> damage.what().equals(Hold.DAMAGE));
    }
  }

  private MirrorResult restore(Path store) throws IOException {
    return new MirrorRestore(new LocalFiles(directory.resolve("mirror")), store, Progress.none())
        .run();
  }

  private static List<VerifyResult.Damage> repair(Path store) throws IOException {
    try (Library library = Libraries.open(store, KEYS)) {
      return library.repair(List.of(), KEYS, Progress.none()).damaged();
    }
  }

  private void fill(Path store, boolean isEncrypted) throws IOException {
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        isEncrypted
            ? Libraries.createEncrypted(store, options, Secret.of(TestKeys.hexadecimal(2)))
                .library()
            : Libraries.create(store, options)) {
      checkIn(library, "a@1");
      checkIn(library, "a@2");
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      library.remove(ImageReference.parse("a@1"), false);
      library.gc(false, Progress.none());
      library.changeSettings(
          old -> new StoreSettings(old.options(), new GcPolicy(50, 3, 0, 14, 3)));
      checkIn(library, "b@1");
      LocalServices.of(library).recovery().setProtected(ImageReference.parse("b@1"), true);
      LocalServices.of(library).publishing().setEnabled(false);
    }
  }

  private void checkIn(Library library, String version) throws IOException {
    byte[] bytes = new byte[8192];
    random.nextBytes(bytes);
    Path disk = Files.createDirectories(directory.resolve("disks")).resolve(version);
    String name = ImageReference.parse(version).name();
    library.checkIn(CheckInRequest.of(Files.write(disk, bytes), name), Progress.none());
  }

  /** Returns the metadata that must survive along with the data. */
  private static String state(Path store) throws IOException {
    try (Library library = Libraries.open(store, KEYS)) {
      return List.of(
              library.log(null, null),
              library.image("b").details().protectedVersions(),
              library.settings(),
              LocalServices.of(library).publishing().isDisabled())
          .toString();
    }
  }

  /** The versions that can be checked out. None may have wrong bytes. */
  private List<String> intactVersions(Path store) throws IOException {
    List<String> exact = new ArrayList<>();
    Path out = directory.resolve("out");
    try (Library library = Libraries.open(store, KEYS)) {
      for (String version : VERSIONS) {
        Files.deleteIfExists(out);
        try {
          library.checkOut(
              CheckOutRequest.builder(ImageReference.parse(version))
                  .file(out)
                  .disk(0)
                  .verify(true)
                  .build(),
              OutputStream.nullOutputStream(),
              Progress.none());
        } catch (StoreException | LibraryException e) {
          continue;
        }
        assertThat(out).hasSameBinaryContentAs(directory.resolve("disks").resolve(version));
        exact.add(version);
      }
    }
    return exact;
  }

  private void unpack(String resource) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(Objects.requireNonNull(getClass().getResourceAsStream(resource)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(directory.resolve(entry.getName()));
        } else {
          Files.copy(zip, directory.resolve(entry.getName()));
        }
      }
    }
  }

  /** Reads a mirror without starting rclone several times for each case. */
  private record LocalFiles(Path root) implements MirrorRestore.Source {
    @Override
    public Map<String, Long> list(int depth) throws IOException {
      Map<String, Long> sizes = new TreeMap<>();
      try (Stream<Path> files = Files.walk(root, depth)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sizes.put(root.relativize(file).toString(), Files.size(file));
        }
      }
      return sizes;
    }

    @Override
    public Map<String, String> download(
        List<String> files, Path to, int transfers, Progress progress) throws IOException {
      Map<String, String> unreadable = new TreeMap<>();
      for (String file : files) {
        Files.createDirectories(Objects.requireNonNull(to.resolve(file).getParent()));
        if (Arrays.equals(Files.readAllBytes(root.resolve(file)), BAD_SECTOR)) {
          unreadable.put(file, "input/output error");
        } else {
          Files.copy(root.resolve(file), to.resolve(file));
        }
      }
      return unreadable;
    }

    @Override
    public long salvage(String file, long bytes, Path to) {
      return 0;
    }

    @Override
    public void downloadIncoming(String file, Path to) throws IOException {
      new LocalFiles(root.resolve(Layout.INCOMING)).download(List.of(file), to, 1, Progress.none());
    }
  }
}
