package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.host.Json;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.FaultySession.Fault;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.record.RecordFile;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An update must not succeed while the mirror cannot be restored. */
@Tag("slow")
class MirrorFailureTest {
  private static final Rclone RCLONE = new Rclone(Map.of("RCLONE_CONFIG", ""), Rclone.STALL);
  private static final Fault FAIL_UPLOADS = Fault.refusing("copy .*/tmp/mirror/.*/.*", "refused");
  private static final KeySource KEYS = () -> Secret.of(TestKeys.hexadecimal(2));

  @TempDir private Path directory;

  private record Notes(List<String> texts) implements Progress {
    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public void advance(long bytes) {}

    @Override
    public void end() {}

    @Override
    public void note(String text) {
      texts.add(text);
    }
  }

  /** Re-encrypts a store just before the first verification of its mirror reads anything. */
  private static final class Reencryption implements Progress {
    private final Path store;
    private int verifications;

    Reencryption(Path store) {
      this.store = store;
    }

    @Override
    public void begin(String what, long totalBytes) {
      if (what.equals("verifying the mirror") && ++verifications == 1) {
        try (Library library = Libraries.open(store, KEYS)) {
          library.rotateKey();
          library.reencrypt(Progress.none());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }

    @Override
    public void advance(long bytes) {}

    @Override
    public void end() {}

    @Override
    public void note(String text) {}
  }

  private Path store() {
    return directory.resolve("store");
  }

  private Path mirror() {
    return directory.resolve("mirror");
  }

  @BeforeEach
  void createStore() throws IOException {
    byte[] bytes = new byte[8192];
    new Random(1).nextBytes(bytes);
    Path disk = Files.write(directory.resolve("disk"), bytes);
    try (Library library = Libraries.create(store(), StoreOptions.ofChunkSize(4096))) {
      library.checkIn(CheckInRequest.of(disk, "a"), Progress.none());
    }
  }

  private static Remote remote(Path path) {
    return new Remote(RCLONE, path.toString(), RateLimit.NONE);
  }

  private Remote faulty(Fault fault) {
    String path = mirror().toString();
    return new Remote(
        RCLONE, path, each -> new FaultySession(new RcloneSession(each, path), null, fault));
  }

  private MirrorResult update(Path path, double percent) throws IOException {
    return update(remote(path), percent);
  }

  private MirrorResult update(Remote remote, double percent) throws IOException {
    try (Workspace workspace = new Workspace(store())) {
      return new Mirror(workspace, remote, false, Progress.none()).updateAndVerify(percent);
    }
  }

  private MirrorStatus status() throws IOException {
    try (Workspace workspace = new Workspace(store())) {
      return new MirrorStatuses(workspace).list().getFirst();
    }
  }

  private String firstPack() throws IOException {
    return Layout.select(StoreBackend.of(mirror()).blobs().list("packs/"), Layout::isPack)
        .getFirst();
  }

  private byte[] checkInLarge(int size) throws IOException {
    byte[] bytes = new byte[size];
    new Random(2).nextBytes(bytes);
    try (Library library = Libraries.open(store())) {
      Path disk = Files.write(directory.resolve("large"), bytes);
      library.checkIn(CheckInRequest.of(disk, "large"), Progress.none());
    }
    return bytes;
  }

  private static void corrupt(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.delete(file);
    Files.write(file, bytes);
  }

  @Test
  void failsIfFilesVanishDuringVerification() throws IOException {
    update(mirror(), 0);
    String pack = firstPack();
    Fault deletePack =
        request -> {
          if (request.startsWith("read " + mirror().resolve(pack))) {
            Files.deleteIfExists(mirror().resolve(pack));
          }
          return null;
        };

    assertThatThrownBy(() -> update(faulty(deletePack), 100))
        .hasMessageContainingAll("no longer finds", pack);
    assertThat(status().lastCheck()).extracting(MirrorStatus.Run::result).isEqualTo(Result.FAILED);
  }

  @Test
  void doesNotMistakeTheTransferLimitForDamage() throws IOException {
    checkInLarge(256 << 10);
    update(mirror(), 0);
    Remote limited =
        new Remote(RCLONE.with("MAX_TRANSFER", "100K"), mirror().toString(), RateLimit.NONE);

    assertThatThrownBy(() -> update(limited, 100)).hasMessageContaining("transfer limit");
    assertThat(status().lastCheck()).extracting(MirrorStatus.Run::result).isEqualTo(Result.FAILED);
    assertThat(status().damaged()).isEmpty();
  }

  @Test
  void startsAgainIfTheStoreIsReencryptedDuringVerification() throws IOException {
    Path store = directory.resolve("encrypted");
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        Libraries.createEncrypted(store, options, Secret.of(TestKeys.hexadecimal(2))).library()) {
      library.checkIn(CheckInRequest.of(directory.resolve("disk"), "a"), Progress.none());
    }
    Reencryption reencryption = new Reencryption(store);

    try (Workspace workspace = new Workspace(store, KEYS)) {
      Remote remote = remote(mirror());
      MirrorResult result = new Mirror(workspace, remote, false, reencryption).updateAndVerify(100);
      assertThat(reencryption.verifications).isEqualTo(2);
      assertThat(result.repaired()).isEmpty();
    }
    assertThat(mirror().resolve(firstPack())).hasSameBinaryContentAs(store.resolve(firstPack()));
  }

  @Test
  void ignoresVariablesThatChangeTheOutputOfChecksums() throws IOException {
    update(mirror(), 0);
    String pack = firstPack();
    corrupt(mirror().resolve(pack));
    Map<String, String> environment =
        Map.of(
            "PATH",
            System.getenv("PATH"),
            "RCLONE_CONFIG",
            "",
            "RCLONE_BASE64",
            "true",
            "RCLONE_OUTPUT_FILE",
            directory.resolve("checksums").toString());
    Remote remote =
        new Remote(new Rclone(environment, Rclone.STALL), mirror().toString(), RateLimit.NONE);

    try (Workspace workspace = new Workspace(store())) {
      Mirror mirror = new Mirror(workspace, remote, false, Progress.none());
      assertThat(mirror.updateAndVerify(100).repaired()).containsExactly(pack);
    }
  }

  @Test
  void remembersIdenticalDamageUntilTheStoreIsRepaired() throws IOException {
    update(mirror(), 0);
    String pack = firstPack();
    byte[] intact = Files.readAllBytes(store().resolve(pack));
    for (Path root : List.of(store(), mirror())) {
      corrupt(root.resolve(pack));
      Files.delete(root.resolve(Layout.parityOf(pack)));
    }

    assertThat(update(mirror(), 100).isDamaged()).isTrue();
    assertThat(status().lastCheck()).extracting(MirrorStatus.Run::result).isEqualTo(Result.DAMAGED);

    Files.write(store().resolve(pack), intact);
    assertThat(update(mirror(), 0).repaired()).containsExactly(pack);
    assertThat(mirror().resolve(pack)).hasBinaryContent(intact);
  }

  @Test
  void warnsIfTheStoreHasDamagedParity() throws IOException {
    update(mirror(), 0);
    String parity = Layout.parityOf(firstPack());
    corrupt(store().resolve(parity));
    Files.delete(mirror().resolve(parity));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    try (Workspace workspace = new Workspace(store())) {
      new Mirror(workspace, remote(mirror()), false, notes).updateAndVerify(100);
    }
    assertThat(notes.texts()).anyMatch(note -> note.contains(parity));
    assertThat(mirror().resolve(parity)).doesNotExist();
  }

  @Test
  void warnsIfTheStoreAndTheMirrorHaveTheSameDamagedParity() throws IOException {
    update(mirror(), 0);
    String parity = Layout.parityOf(firstPack());
    corrupt(store().resolve(parity));
    corrupt(mirror().resolve(parity));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    try (Workspace workspace = new Workspace(store())) {
      new Mirror(workspace, remote(mirror()), false, notes).updateAndVerify(100);
    }
    assertThat(notes.texts()).anyMatch(note -> note.contains(parity));
  }

  @Test
  void remembersDamageUntilItIsReplaced() throws IOException {
    assertThat(update(mirror(), 1e-6).verifiedFiles()).isEqualTo(1);
    String pack = firstPack();
    corrupt(mirror().resolve(pack));

    for (double percent : new double[] {100, 1e-6}) {
      assertThatThrownBy(() -> update(faulty(FAIL_UPLOADS), percent))
          .hasMessageContainingAll(pack, "cannot write to");
      assertThat(status().lastCheck())
          .extracting(MirrorStatus.Run::result)
          .isEqualTo(Result.FAILED);
    }

    assertThat(update(mirror(), 0).repaired()).containsExactly(pack);
    assertThat(mirror().resolve(pack)).hasSameBinaryContentAs(store().resolve(pack));
    assertThat(status().damaged()).isEmpty();
  }

  @Test
  void refusesALinkedDirectoryForUpdateAndRestore() throws IOException {
    Path link = Files.createDirectory(mirror()).resolve("packs");
    Files.copy(store().resolve("store"), mirror().resolve("store"));
    Files.createSymbolicLink(link, store().resolve("packs"));
    Path restored = directory.resolve("restored");

    assertThatThrownBy(() -> update(mirror(), 0))
        .hasMessageContainingAll(link + " is a symbolic link", "bind mount");
    assertThatThrownBy(() -> new MirrorRestore(remote(mirror()), restored, Progress.none()).run())
        .hasMessageContaining(link + " is a symbolic link");
    assertThat(restored).doesNotExist();
  }

  @Test
  void failsIfUploadedFilesAreNotListed() {
    Fault hidePacks = request -> request.matches("list .*/packs/ .*") ? List.of() : null;

    assertThatThrownBy(() -> update(faulty(hidePacks), 0))
        .hasMessageContaining("rclone does not list it");
  }

  @Test
  void refusesAPathThatRcloneWouldChange() throws IOException {
    Path parent = Files.createDirectory(mirror());

    assertThatThrownBy(() -> update(parent.resolve("a␊b"), 0)).hasMessageContaining("'␊'");
    assertThatThrownBy(() -> update(parent.resolve("a‛b"), 0)).hasMessageContaining("'‛'");
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void recommendsTheMirrorForDamagedRecords() throws IOException {
    Files.write(store().resolve(RecordFile.key(1)), new byte[10]);
    Files.write(store().resolve(RecordFile.copyKey(1)), new byte[10]);

    assertThatThrownBy(() -> update(mirror(), 0)).hasMessageContaining("repair --from");
  }

  /** The mirror's directory below crypt, whose files have the suffix {@code .bin}. */
  private Remote crypt(String password) {
    String path = ":crypt,remote='%s',filename_encryption=off,password=%s:";
    // Any Base64 text of this length is a valid obscured password.
    return remote(Path.of(path.formatted(mirror(), password.repeat(32))));
  }

  private MirrorResult restore(Remote remote, Progress progress) throws IOException {
    return new MirrorRestore(remote, directory.resolve("restored"), progress).run();
  }

  @Test
  void restoresAroundBlocksThatCryptRejects() throws IOException {
    byte[] bytes = checkInLarge(8 << 20);
    Remote remote = crypt("A");
    Remote plain = remote(store());
    Map<String, Long> sizes = plain.list(3);
    plain.disconnect();
    List<String> files = Layout.select(sizes.keySet(), Layout::isMirrored);
    remote.upload(store(), files, Existing.REPLACE, Pace.IN_ORDER, Progress.none());
    String pack = Layout.select(files, file -> sizes.getOrDefault(file, 0L) > 4 << 20).getFirst();
    corrupt(mirror().resolve(pack + ".bin"));
    corrupt(mirror().resolve(RecordFile.key(2) + ".bin"));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    assertThatThrownBy(() -> restore(crypt("B"), notes)).hasMessageContaining("cannot read");
    assertThat(notes.texts()).as("a wrong password is not damage").isEmpty();
    assertThat(restore(remote, notes).isDamaged()).isTrue();

    assertThat(notes.texts().toString()).contains(pack, RecordFile.key(2));
    try (Library library = Libraries.open(directory.resolve("restored"));
        ByteSource disk = library.openDisk(ImageReference.parse("large"), 0)) {
      assertThat(disk.read(0, bytes.length)).isEqualTo(bytes);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BucketBased", "BucketBased,UnWrap", "Move"})
  void doesNotMistakeADownloadCapForDamage(String features) throws IOException {
    SimulatedRclone far = new SimulatedRclone(new TreeMap<>(), true, true, new Random(1), _ -> {});
    update(far.remote(), 0);
    Backend backend =
        Backend.of(
            Json.parse(
                "{\"Features\":{%s}}".formatted(features.replaceAll("\\w+", "\"$0\":true"))));
    Fault refusePacks = Fault.refusing("(copy|read) .*/packs/.*", "cap exceeded");
    Remote remote =
        new Remote(RCLONE, SimulatedRclone.ROOT, _ -> new FaultySession(far, backend, refusePacks));

    assertThatThrownBy(() -> restore(remote, Progress.none()))
        .hasMessageContainingAll("cannot read", "packs/", "cap exceeded");
    assertThat(directory.resolve("restored/store")).doesNotExist();
  }

  @Test
  void doesNotMistakeALocalWriteErrorForDamage() throws IOException {
    String script = "#!/bin/sh\nPATH=${PATH#*:}\ntrap '' XFSZ; ulimit -f 4\nexec rclone \"$@\"\n";
    Path wrapper = Files.writeString(directory.resolve("rclone"), script);
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
    Map<String, String> environment =
        Map.of("PATH", directory + ":" + System.getenv("PATH"), "RCLONE_CONFIG", "");
    Remote smallDisk =
        new Remote(new Rclone(environment, Rclone.STALL), store().toString(), RateLimit.NONE);

    assertThatThrownBy(() -> restore(smallDisk, Progress.none()))
        .hasMessageContaining("cannot download from");
    assertThat(directory.resolve("restored/store")).doesNotExist();
  }
}
