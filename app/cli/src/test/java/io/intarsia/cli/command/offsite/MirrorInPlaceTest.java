package io.intarsia.cli.command.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.BaseCopyFiles;
import io.intarsia.live.LiveImages;
import io.intarsia.live.MirrorDirectories;
import io.intarsia.mirror.Rclone;
import io.intarsia.mirror.RcloneReader;
import io.intarsia.mirror.read.DirectorySource;
import io.intarsia.mirror.read.MirrorLocation;
import io.intarsia.mirror.read.Patience;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and open disks read an encrypted mirror where it is, and never change it. */
@Tag("slow")
class MirrorInPlaceTest {
  private static final int MIB = 1 << 20;

  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void createStore() throws IOException {
    environment.put("HOME", home.toString());
    environment.put("INTARSIA_KEY_COMMAND", "echo " + "01".repeat(32));
    environment.put("AWS_CA_BUNDLE", "");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    // Any Base64 text of more than 16 bytes is an obscured password.
    String config =
        "[vault]\ntype=crypt\npassword=%s\nremote=%s\n".formatted("A".repeat(30), mirror());
    environment.put(
        "RCLONE_CONFIG", Files.writeString(home.resolve("rclone.conf"), config).toString());
    run(0, "init --encrypt");
  }

  private Path mirror() {
    return home.resolve("mirror");
  }

  private Run run(int status, String line) {
    Run run = Run.in(environment, false, line.replace("~", home.toString()).split(" ", -1));
    assertThat(run.status()).as(line + ": " + run.err()).isEqualTo(status);
    return run;
  }

  private static byte[] random(int seed, int length) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private byte[] checkIn(String name, byte[] disk) throws IOException {
    run(0, "checkin " + Files.write(home.resolve("disk"), disk) + " " + name);
    return disk;
  }

  private Run assertHolds(Object store, String version, byte[] disk) throws IOException {
    Files.deleteIfExists(home.resolve("out"));
    Run run = run(0, "checkout " + version + " ~/out --store " + store);
    assertThat(Arrays.mismatch(Files.readAllBytes(home.resolve("out")), disk)).isEqualTo(-1);
    return run;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.sorted().toList();
    }
  }

  private Map<Path, FileTime> mirrorTimes() throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (Path file : files(mirror())) {
      times.put(file, Files.getLastModifiedTime(file));
    }
    return times;
  }

  private static Path largest(Path directory) throws IOException {
    return Collections.max(
        files(directory), Comparator.comparingLong(file -> file.toFile().length()));
  }

  private static void flip(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] ^= 1;
    Files.write(file, bytes);
  }

  private MirrorLocation open(String remote, Duration timeout, Consumer<String> warnings)
      throws IOException {
    return MirrorLocation.open(
        new RcloneReader(new Rclone(environment, Rclone.STALL), remote, _ -> {}),
        home::resolve,
        new Patience(timeout, false),
        warnings);
  }

  private static Library library(MirrorLocation location) throws IOException {
    return Libraries.open(
        location,
        () -> Secret.of("01".repeat(32).getBytes(StandardCharsets.US_ASCII)),
        Principal.ofProcess());
  }

  private static void assertReads(ByteSource disk, byte[] expected, int from, int to)
      throws IOException {
    assertThat(Arrays.mismatch(disk.read(from, to - from), Arrays.copyOfRange(expected, from, to)))
        .isEqualTo(-1);
  }

  @Test
  void commandsReadOrAreRefusedButWriteNothing() throws IOException {
    byte[] disk = checkIn("web", random(1, MIB));
    run(0, "mirror ~/mirror");
    Map<Path, FileTime> before = mirrorTimes();

    assertHolds(mirror(), "web", disk);
    for (String command :
        List.of(
            "list",
            "log",
            "show web",
            "digest web",
            "stats",
            "verify web",
            "verify",
            "clone web vm",
            "discard vm",
            "where")) {
      assertThat(run(0, "--store ~/mirror " + command).err()).as(command).doesNotContain("warning");
    }
    for (String command :
        List.of(
            "gc",
            "init",
            "repair",
            "remove web@1",
            "checkin ~/disk new",
            "config gc.slack 5%",
            "backups --forget a:b",
            "mirror ~/second")) {
      assertThat(run(1, "--store ~/mirror " + command).err()).as(command).contains("read-only");
    }
    assertThat(run(1, "push web ~/mirror").err()).contains("read-only");
    run(0, "--store ~/new init --encrypt");
    run(0, "--store ~/new pull --all :local:~/mirror");
    assertHolds("~/new", "web", disk);
    Files.delete(largest(home.resolve(".intarsia/packs")));
    run(0, "repair --from :local:~/mirror");
    assertHolds("~/.intarsia", "web", disk);

    assertThat(mirrorTimes()).isEqualTo(before);
  }

  @Test
  void aMistypedAddressFailsWithoutRetries() {
    assertThat(run(1, "--store valut: nbd").err())
        .contains("valut:", "rclone listremotes")
        .doesNotContain("retrying");
    assertThat(run(1, "--store :local:~/nowhere nbd").err())
        .contains("there is no mirror")
        .doesNotContain("retrying");
  }

  @Test
  void ignoresVariablesMeantForOtherUsesOfRclone() throws IOException {
    environment.putAll(
        Map.of(
            "RCLONE_CSV", "true",
            "RCLONE_METADATA_EXCLUDE", "mode=*",
            "RCLONE_NAME_TRANSFORM", "uppercase",
            "RCLONE_METRICS_ADDR", "127.0.0.1:-1",
            "RCLONE_CERT", "/missing",
            "RCLONE_USER", "someone",
            "RCLONE_PRIVATE_REPOS", "true"));
    byte[] disk = checkIn("web", random(1, 8192));
    run(0, "mirror vault:");
    assertHolds("vault:", "web", disk);
  }

  @Test
  void downloadsWhatAVersionNeedsOnce() throws IOException {
    byte[] disk = checkIn("web", random(1, 6 * MIB));
    checkIn("other", random(2, 3 * MIB));
    run(0, "mirror ~/mirror");
    try (ReadOnlyBucket bucket = new ReadOnlyBucket(mirror())) {
      assertThat(run(0, "-v --store " + bucket.remote() + " list").err())
          .contains("using store :s3,...:bucket");
      assertThat(bucket.requests).noneMatch(request -> request.contains("packs/"));
      assertHolds(bucket.remote(), "web", disk);
      assertThat(bucket.sentBytes.get()).isBetween(6L * MIB, 7L * MIB);
      assertThat(bucket.requests).allMatch(request -> request.matches("(GET|HEAD) .*"));

      bucket.requests.clear();
      assertHolds(bucket.remote(), "web", disk);
      assertThat(bucket.requests)
          .noneMatch(request -> request.matches(".* (packs|index|records)/.*"));

      bucket.packError = "InvalidObjectState";
      bucket.packClass = "DEEP_ARCHIVE";
      // Verification does not trust the cache.
      assertThat(run(1, "verify web --store " + bucket.remote()).err())
          .contains("thaw packs/ and heal/")
          .doesNotContain("damaged", "hunter2");
    }
  }

  @Test
  void openDiskWaitsOutARefusalAndADeadRclone() throws IOException {
    byte[] bytes = checkIn("web", random(1, 4 * MIB));
    run(0, "mirror ~/mirror");
    List<String> warnings = new CopyOnWriteArrayList<>();
    try (ReadOnlyBucket bucket = new ReadOnlyBucket(mirror())) {
      bucket.packError = "CapExceeded";
      try (MirrorLocation location = open(bucket.remote(), Duration.ZERO, warnings::add);
          Library library = library(location)) {
        assertThatThrownBy(() -> library.openDisk(ImageReference.parse("web"), 0))
            .isExactlyInstanceOf(LibraryException.class)
            .hasMessageContaining("CapExceeded");
      }
      Consumer<String> liftCap = _ -> bucket.packError = "";
      try (MirrorLocation location =
              open(bucket.remote(), Duration.ofHours(1), liftCap.andThen(warnings::add));
          Library library = library(location);
          ByteSource disk = library.openDisk(ImageReference.parse("web"), 0)) {
        assertThat(warnings.getFirst()).contains("CapExceeded", "retrying");
        List<ProcessHandle> servers =
            ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("--stdio"))
                .toList();
        assertThat(servers).hasSize(1);
        assertThat(servers.getFirst().info().commandLine().orElseThrow()).doesNotContain("hunter2");
        servers.getFirst().destroyForcibly();
        assertReads(disk, bytes, 0, bytes.length);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gc", "key rotate --reencrypt"})
  void openDiskFollowsPacksThatAnUpdateReplaces(String change) throws IOException {
    byte[] bytes = Arrays.copyOf(checkIn("web", random(1, 10 * MIB)), 4 * MIB);
    checkIn("web", bytes);
    run(0, "mirror ~/mirror");
    Path pack = largest(mirror());
    try (MirrorLocation location = open(":local:" + mirror(), Duration.ZERO, _ -> {});
        Library library = library(location);
        ByteSource disk = library.openDisk(ImageReference.parse("web@2"), 0)) {
      assertReads(disk, bytes, 0, 4096);
      run(0, "remove web@1 --purge");
      run(0, change);
      run(0, "mirror ~/mirror");
      assertThat(pack).doesNotExist();
      assertReads(disk, bytes, 0, bytes.length);
    }
  }

  @Test
  void aReaderThatMissesNoFileStillFollowsARotation() throws IOException {
    checkIn("web", random(1, 4096));
    run(0, "mirror ~/mirror");
    try (MirrorLocation location = open(":local:" + mirror(), Duration.ZERO, _ -> {});
        Library library = library(location)) {
      KeyRing keys = (KeyRing) LibraryServices.of(library).liveRecords().storeKeys();
      run(0, "key rotate");
      run(0, "mirror ~/mirror");
      location.followKeys();
      assertThat(keys.epochToWrite()).isEqualTo(2);
      assertThat(library.list()).hasSize(1);
    }
  }

  /** Below crypt, one bit makes 64 KiB unreadable, which only a larger pack's parity covers. */
  @ParameterizedTest
  @ValueSource(strings = {"~/mirror", "vault:"})
  void parityRepairsWhatIsRead(String remote) throws IOException {
    byte[] disk = checkIn("web", random(1, 4 * MIB));
    run(0, "mirror " + remote);
    flip(largest(mirror()), 50);
    flip(largest(mirror()), 3 * MIB);

    assertThat(assertHolds(remote, "web", disk).err()).contains("damage in the mirror", "parity");
    Files.delete(largest(mirror()));
    assertThat(run(3, "verify web --store " + remote).text())
        .contains("packs/", "web@1", "from another copy");
  }

  @Test
  void sparesReplaceDamagedSmallFilesAndLostRecordsAreReported() throws IOException {
    byte[] disk = checkIn("web", random(1, 8192));
    run(0, "describe web newest");
    run(0, "mirror ~/mirror");
    for (String file : List.of("store", "keys", RecordFile.key(1))) {
      flip(mirror().resolve(file), 30);
    }
    assertThat(assertHolds(mirror(), "web", disk).err()).doesNotContain("incomplete");
    run(0, "--store ~/mirror clone web vm");

    Files.delete(mirror().resolve(RecordFile.key(2)));
    Files.delete(mirror().resolve(RecordFile.copyKey(2)));
    assertThat(assertHolds(mirror(), "web", disk).err()).contains("incomplete");
  }

  @Test
  void liveImagesSurviveANewerAnOlderAndAForeignMirror() throws IOException {
    checkIn("web", random(1, MIB));
    run(0, "clone web lost");
    run(0, "mirror ~/mirror");
    run(0, "--store ~/mirror clone web vm");
    qemuIo("write -P 7 4k 4k");
    assertThat(run(0, "--store ~/mirror live").text()).contains("vm").doesNotContain("lost");

    Files.move(mirror(), home.resolve("older"));
    byte[] newer = checkIn("web", random(2, 8192));
    run(0, "mirror --new ~/mirror");
    assertHolds(mirror(), "web", newer);
    qemuIo("read -P 7 4k 4k");

    FileTrees.delete(mirror());
    run(0, "--store ~/foreign init --encrypt");
    run(0, "--store ~/foreign mirror ~/mirror");
    assertThat(run(0, "--store ~/mirror list").text()).doesNotContain("web");

    FileTrees.delete(mirror());
    Files.move(home.resolve("older"), mirror());
    assertHolds(mirror(), "web", random(1, MIB));
    qemuIo("read -P 7 4k 4k");
  }

  @Test
  void openAndClosedLiveImagesFollowAReindexAndARename() throws IOException {
    Path tree = Files.createDirectory(home.resolve("tree"));
    for (int i = 0; i < 8; i++) {
      Files.write(tree.resolve("file" + i), random(i, 900_000));
    }
    Path raw = home.resolve("raw");
    HostProgram.run(
        List.of("/sbin/mke2fs", "-q", "-t", "ext4", "-d", tree.toString(), raw.toString(), "16M"));
    byte[] bytes = Files.readAllBytes(raw);
    run(0, "checkin ~/raw web --no-index");
    run(0, "mirror ~/mirror");
    run(0, "--store ~/mirror clone web vm");
    qemuIo("write -P 7 4k 4k");
    Arrays.fill(bytes, 4096, 8192, (byte) 7);
    Path state =
        MirrorDirectories.find(environment, home).keySet().stream()
            .filter(each -> each.startsWith(home))
            .findFirst()
            .orElseThrow();

    try (MirrorLocation location =
            MirrorLocation.open(
                new DirectorySource(mirror()), _ -> state, Patience.INTERACTIVE, _ -> {});
        Library library = library(location);
        LiveImages live = new LiveImages(library);
        ByteSource disk = live.open("vm")) {
      for (String command : List.of("reindex web", "rename web old", "gc", "mirror ~/mirror")) {
        run(0, command);
      }
      assertReads(disk, bytes, 0, bytes.length);
      try (ByteSource base = live.openBase("vm")) {
        assertReads(base, bytes, 8192, bytes.length);
      }
    }
    qemuIo("read -P 7 4k 4k");
    assertThat(run(0, "--store ~/mirror live").text()).contains("old@1");
    run(0, "unprotect old@1"); // gc has protected it
    assertThat(run(0, "live").err()).contains("intarsia protect old@1");
  }

  @Test
  @Timeout(300)
  void aCopiedBaseOutlivesItsVersion() throws Exception {
    byte[] bytes = new byte[(3 << 20) + 512];
    System.arraycopy(random(1, 300_000), 0, bytes, 1_000_001, 300_000);
    bytes[bytes.length - 1] = 1;
    checkIn("web", bytes);
    run(0, "mirror ~/mirror");
    run(0, "--store ~/mirror clone web vm");
    Path state =
        MirrorDirectories.find(environment, home).keySet().stream()
            .filter(each -> each.startsWith(home))
            .findFirst()
            .orElseThrow();
    Path hidden = home.resolve("hidden");

    for (boolean isRemoved : List.of(false, true)) {
      try (MirrorLocation location =
              MirrorLocation.open(
                  new DirectorySource(mirror()), _ -> state, Patience.INTERACTIVE, _ -> {});
          Library library = library(location);
          LiveImages live = new LiveImages(library)) {
        LibraryServices services = LibraryServices.of(library);
        if (!isRemoved) {
          BaseCopyFiles.request(services, "vm").close();
        }
        try (ByteSource disk = live.open("vm")) {
          long id = services.liveRecords().find("vm").id();
          while (!Files.exists(state.resolve("live/" + id + "/base/complete"))) {
            Thread.sleep(20);
          }
          assertReads(disk, bytes, 0, bytes.length);
        }
      }
      if (!isRemoved) {
        Files.move(state, hidden); // the store is on another host
        checkIn("other", random(2, 8192));
        for (String command : List.of("remove web --all --purge", "gc", "mirror ~/mirror")) {
          run(0, command);
        }
        Files.move(hidden, state);
      }
    }
    assertThat(run(0, "--store ~/mirror live").err()).doesNotContain("needs its base");
  }

  private void qemuIo(String request) {
    Run run =
        Run.in(
            environment,
            false,
            "--store",
            mirror().toString(),
            "nbd",
            "live/vm",
            "--run",
            "qemu-io -f raw -c '" + request + "' \"$uri\" >/dev/null");
    assertThat(run.status()).as(run.err()).isZero();
  }

  @Test
  void downloadsRecordsInParallel() throws IOException {
    checkIn("web", random(1, 8192));
    for (int i = 0; i < 7; i++) {
      run(0, "describe web text" + i);
    }
    run(0, "mirror ~/mirror");
    try (ReadOnlyBucket bucket = new ReadOnlyBucket(mirror())) {
      bucket.recordReads = new CountDownLatch(8);
      assertThat(run(0, "list --store " + bucket.remote()).text()).contains("text6");
      assertThat(bucket.hasWaitedInVain).isFalse();
      assertThat(bucket.requests)
          .filteredOn(request -> request.startsWith("GET records/"))
          .hasSize(8);
    }
  }

  @Test
  void readsAMirrorOfRelease030() throws IOException {
    Path zip = Path.of("../../core/mirror/src/test/resources/io/intarsia/mirror/mirror-0.3.0.zip");
    try (var archive = FileSystems.newFileSystem(zip)) {
      for (Path file : files(archive.getPath("mirror"))) {
        Files.copy(file, home.resolve(file.toString()));
      }
      for (String version : List.of("a@2", "b@1")) {
        assertHolds(
            ":local:~/mirror", version, Files.readAllBytes(archive.getPath("disks", version)));
      }
    }
  }
}
