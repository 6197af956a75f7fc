package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
  private static final String FAIL_UPLOADS =
      "case \"$*\" in *' copy '*/tmp/mirror/*) exit 1 ;; esac";
  private static final KeySource KEYS = () -> Secret.of(new byte[40]);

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
    Path wrapper =
        Files.writeString(
            directory.resolve("rclone"),
            "#!/bin/sh\nPATH=${PATH#*:}\neval \"$HOOK\"\nexec rclone \"$@\"\n");
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
  }

  /** Uses the real rclone, preceded by a shell hook that receives the arguments in {@code $*}. */
  private Remote remote(Path path, String hook) {
    Map<String, String> environment =
        Map.of("PATH", directory + ":" + System.getenv("PATH"), "RCLONE_CONFIG", "", "HOOK", hook);
    return new Remote(new Rclone(environment, Rclone.STALL), path.toString(), RateLimit.NONE);
  }

  private MirrorResult update(Path path, double percent, String hook) throws IOException {
    try (Workspace workspace = new Workspace(store())) {
      return new Mirror(workspace, remote(path, hook), false, Progress.none())
          .updateAndVerify(percent);
    }
  }

  private MirrorStatus status() throws IOException {
    try (Workspace workspace = new Workspace(store())) {
      return new MirrorStatuses(workspace).list().getFirst();
    }
  }

  private String firstPack() throws IOException {
    return Layout.select(remote(mirror(), "").list(3).keySet(), Layout::isPack).getFirst();
  }

  private static void corrupt(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.delete(file);
    Files.write(file, bytes);
  }

  @Test
  void failsIfFilesVanishDuringVerification() throws IOException {
    update(mirror(), 0, "");
    String pack = firstPack();
    String deletePacks =
        "case \"$*\" in *--download=true*) rm -rf '%s/packs' ;; esac".formatted(mirror());

    assertThatThrownBy(() -> update(mirror(), 100, deletePacks))
        .hasMessageContainingAll("no longer finds", pack);
    assertThat(status().lastCheck()).extracting(MirrorStatus.Run::result).isEqualTo(Result.FAILED);
  }

  @Test
  void doesNotMistakeTheTransferLimitForDamage() throws IOException {
    update(mirror(), 0, "");
    String limit = "case \"$*\" in *--download=true*) export RCLONE_MAX_TRANSFER=1B ;; esac";

    assertThatThrownBy(() -> update(mirror(), 100, limit)).hasMessageContaining("transfer limit");
    assertThat(status().damaged()).isEmpty();
  }

  @Test
  void startsAgainIfTheStoreIsReencryptedDuringVerification() throws IOException {
    Path store = directory.resolve("encrypted");
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        Libraries.createEncrypted(store, options, Secret.of(new byte[40])).library()) {
      library.checkIn(CheckInRequest.of(directory.resolve("disk"), "a"), Progress.none());
    }
    Reencryption reencryption = new Reencryption(store);

    try (Workspace workspace = new Workspace(store, KEYS)) {
      Remote remote = remote(mirror(), "");
      MirrorResult result = new Mirror(workspace, remote, false, reencryption).updateAndVerify(100);
      assertThat(reencryption.verifications).isEqualTo(2);
      assertThat(result.repaired()).isEmpty();
    }
    assertThat(mirror().resolve(firstPack())).hasSameBinaryContentAs(store.resolve(firstPack()));
  }

  @Test
  void ignoresVariablesThatChangeTheOutputOfChecksums() throws IOException {
    update(mirror(), 0, "");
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
    update(mirror(), 0, "");
    String pack = firstPack();
    byte[] intact = Files.readAllBytes(store().resolve(pack));
    for (Path root : List.of(store(), mirror())) {
      corrupt(root.resolve(pack));
      Files.delete(root.resolve(Layout.parityOf(pack)));
    }

    assertThat(update(mirror(), 100, "").isDamaged()).isTrue();
    assertThat(status().lastCheck()).extracting(MirrorStatus.Run::result).isEqualTo(Result.DAMAGED);

    Files.write(store().resolve(pack), intact);
    assertThat(update(mirror(), 0, "").repaired()).containsExactly(pack);
    assertThat(mirror().resolve(pack)).hasBinaryContent(intact);
  }

  @Test
  void warnsIfTheStoreHasDamagedParity() throws IOException {
    update(mirror(), 0, "");
    String parity = Layout.parityOf(firstPack());
    corrupt(store().resolve(parity));
    Files.delete(mirror().resolve(parity));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    try (Workspace workspace = new Workspace(store())) {
      new Mirror(workspace, remote(mirror(), ""), false, notes).updateAndVerify(100);
    }
    assertThat(notes.texts()).anyMatch(note -> note.contains(parity));
    assertThat(mirror().resolve(parity)).doesNotExist();
  }

  @Test
  void warnsIfTheStoreAndTheMirrorHaveTheSameDamagedParity() throws IOException {
    update(mirror(), 0, "");
    String parity = Layout.parityOf(firstPack());
    corrupt(store().resolve(parity));
    corrupt(mirror().resolve(parity));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    try (Workspace workspace = new Workspace(store())) {
      new Mirror(workspace, remote(mirror(), ""), false, notes).updateAndVerify(100);
    }
    assertThat(notes.texts()).anyMatch(note -> note.contains(parity));
  }

  @Test
  void remembersDamageUntilItIsReplaced() throws IOException {
    assertThat(update(mirror(), 1e-6, "").verifiedFiles()).isEqualTo(1);
    String pack = firstPack();
    corrupt(mirror().resolve(pack));

    for (double percent : new double[] {100, 1e-6}) {
      assertThatThrownBy(() -> update(mirror(), percent, FAIL_UPLOADS))
          .hasMessageContainingAll(pack, "cannot write to");
      assertThat(status().lastCheck())
          .extracting(MirrorStatus.Run::result)
          .isEqualTo(Result.FAILED);
    }

    assertThat(update(mirror(), 0, "").repaired()).containsExactly(pack);
    assertThat(mirror().resolve(pack)).hasSameBinaryContentAs(store().resolve(pack));
    assertThat(status().damaged()).isEmpty();
  }

  @Test
  void refusesALinkedDirectoryForUpdateAndRestore() throws IOException {
    Path link = Files.createDirectory(mirror()).resolve("packs");
    Files.copy(store().resolve("store"), mirror().resolve("store"));
    Files.createSymbolicLink(link, store().resolve("packs"));
    Path restored = directory.resolve("restored");

    assertThatThrownBy(() -> update(mirror(), 0, ""))
        .hasMessageContainingAll(link + " is a symbolic link", "bind mount");
    assertThatThrownBy(
            () -> new MirrorRestore(remote(mirror(), ""), restored, Progress.none()).run())
        .hasMessageContaining(link + " is a symbolic link");
    assertThat(restored).doesNotExist();
  }

  @Test
  void failsIfUploadedFilesAreNotListed() {
    String hidePacks =
        "case \"$*\" in *--max-depth*) rclone \"$@\" | grep -v packs/; exit 0 ;; esac";

    assertThatThrownBy(() -> update(mirror(), 0, hidePacks))
        .hasMessageContaining("rclone does not list it");
  }

  @Test
  void refusesAPathThatRcloneWouldChange() throws IOException {
    Path parent = Files.createDirectory(mirror());

    assertThatThrownBy(() -> update(parent.resolve("a␊b"), 0, "")).hasMessageContaining("'␊'");
    assertThatThrownBy(() -> update(parent.resolve("a‛b"), 0, "")).hasMessageContaining("'‛'");
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void recommendsTheMirrorForDamagedRecords() throws IOException {
    Files.write(store().resolve(RecordFile.key(1)), new byte[10]);
    Files.write(store().resolve(RecordFile.copyKey(1)), new byte[10]);

    assertThatThrownBy(() -> update(mirror(), 0, "")).hasMessageContaining("repair --from");
  }

  /** The mirror's directory below crypt, whose files have the suffix {@code .bin}. */
  private Remote crypt(String password, String hook) {
    String path = ":crypt,remote='%s',filename_encryption=off,password=%s:";
    // Any Base64 text of this length is a valid obscured password.
    return remote(Path.of(path.formatted(mirror(), password.repeat(32))), hook);
  }

  /** Makes rclone describe its remote with these features. */
  private static String withFeatures(String features) {
    return "case \"$*\" in *' features '*) echo '{\"Features\":{%s}}'; exit ;; esac\n"
        .formatted(features.replaceAll("\\w+", "\"$0\":true"));
  }

  private MirrorResult restore(Remote remote, Progress progress) throws IOException {
    return new MirrorRestore(remote, directory.resolve("restored"), progress).run();
  }

  @Test
  void restoresAroundBlocksThatCryptRejects() throws IOException {
    byte[] bytes = new byte[8 << 20];
    new Random(2).nextBytes(bytes);
    try (Library library = Libraries.open(store())) {
      Path disk = Files.write(directory.resolve("large"), bytes);
      library.checkIn(CheckInRequest.of(disk, "large"), Progress.none());
    }
    Remote remote = crypt("A", "");
    Map<String, Long> sizes = remote(store(), "").list(3);
    List<String> files = Layout.select(sizes.keySet(), Layout::isMirrored);
    remote.transfer("copy", List.of(), files, Progress.none(), store().toString(), remote.path());
    String pack = Layout.select(files, file -> sizes.getOrDefault(file, 0L) > 4 << 20).getFirst();
    corrupt(mirror().resolve(pack + ".bin"));
    corrupt(mirror().resolve(RecordFile.key(2) + ".bin"));
    Notes notes = new Notes(new CopyOnWriteArrayList<>());

    assertThatThrownBy(() -> restore(crypt("B", ""), notes)).hasMessageContaining("cannot read");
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
    String refusePacks =
        """
        export RCLONE_CONFIG_FAR_TYPE=local
        for word; do case $word in --files-from-raw=*)
          pack=$(grep -m1 ^packs/ "${word#*=}") || break
          echo '{"level":"error","msg":"cap exceeded","objectType":"Object","object":"'$pack'"}' >&2
          exit 1
        esac; done
        """;
    Remote remote = remote(Path.of("far:" + store()), withFeatures(features) + refusePacks);

    assertThatThrownBy(() -> restore(remote, Progress.none()))
        .hasMessageContainingAll("cannot read", "packs/", "cap exceeded");
    assertThat(directory.resolve("restored/store")).doesNotExist();
  }

  @Test
  void doesNotMistakeALocalWriteErrorForDamage() {
    String smallDisk = "trap '' XFSZ; ulimit -f 4";

    assertThatThrownBy(() -> restore(remote(store(), smallDisk), Progress.none()))
        .hasMessageContaining("cannot download from");
    assertThat(directory.resolve("restored/store")).doesNotExist();
  }
}
