package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.Run;
import io.intarsia.cli.SimulatedMount;
import io.intarsia.command.ExitStatus;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A name in the live directory leads to its own bytes or to an error, and no data is dropped. */
@Tag("slow")
class DirectoryRecoveryTest {
  private static final Duration QUIET = Duration.ofSeconds(10);
  private static final String REPAIRED = "all damage was repaired";

  private final Random random = new Random(1);
  private final Map<String, byte[]> expected = new TreeMap<>();

  @TempDir private Path home;
  private Path store;
  private Path database;
  private SimulatedMount mount;

  /** Leaves a checkpoint with a stored file and a small one. */
  @BeforeEach
  void create() throws IOException {
    Run.good(home, "init");
    store = home.resolve(".intarsia");
    database = store.resolve("directory/names.db");
    mount = new SimulatedMount(store).mount();
    write("vm.raw", 0, 2 << 20);
    write("small", 0, 5000);
    mount.pass(QUIET);
    mount.close();
  }

  @AfterEach
  void unmount() throws IOException {
    mount.close();
  }

  private void write(String name, int offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    mount.write(name, offset, bytes);
    byte[] old = expected.getOrDefault(name, new byte[0]);
    byte[] all = Arrays.copyOf(old, Math.max(old.length, offset + length));
    System.arraycopy(bytes, 0, all, offset, length);
    expected.put(name, all);
  }

  private Map<String, String> digests() {
    Map<String, String> digests = new TreeMap<>();
    expected.forEach((name, bytes) -> digests.put(name, SimulatedMount.digest(bytes)));
    return digests;
  }

  private String damage(String... command) {
    Run run = Run.at(home, command);
    assertThat(run.status()).as(run.text() + run.err()).isEqualTo(ExitStatus.DAMAGE_FOUND);
    return run.text();
  }

  @Test
  void acknowledgedWritesSurviveAKill() throws IOException {
    mount.mount().hold("vm.raw");
    write("vm.raw", 2 << 20, 70_001);
    write("new", 0, 3);
    mount.with("new", file -> file.snapshots().freeze());
    mount.hold("new");
    write("new", 3, 4);
    mount.delete("small");
    expected.remove("small");
    mount.kill();

    assertThat(mount.mount().digests()).isEqualTo(digests());
    assertThat(mount.notes).isEmpty();
  }

  private enum Loss {
    EMPTY,
    DAMAGED,
    DELETED,
    OUTDATED,
    FOREIGN
  }

  @ParameterizedTest
  @EnumSource
  void repairRecoversFromTheLossOfTheDatabase(Loss loss) throws IOException {
    byte[] old = Files.readAllBytes(database);
    mount.mount().create("lost+found", Node.DIRECTORY | 0777, 1234);
    write("saved", 0, 100);
    mount.close();
    mount.mount().hold("vm.raw");
    write("vm.raw", 2 << 20, 5000);
    write("later", 0, 100);
    write("later.raw", 0, 1 << 20);
    mount.pass(QUIET);
    mount.kill();
    Files.delete(store.resolve("directory/names.db-wal"));
    switch (loss) {
      case EMPTY -> Files.write(database, new byte[0]);
      case DAMAGED -> Files.write(database, Arrays.copyOf(Arrays.copyOf(old, 8192), old.length));
      case DELETED -> Files.delete(database);
      case OUTDATED -> Files.write(database, old);
      case FOREIGN -> {
        Files.delete(database);
        Names.create(database, ".files-1", 0, 0).close();
      }
    }

    assertThatThrownBy(mount::mount).hasMessageContaining("run 'intarsia repair'");
    assertThat(damage("verify", "--quick")).contains("directory/names.db");
    assertThat(Run.good(home, "repair").text()).contains("lost+found.1").doesNotContain(REPAIRED);
    Run.good(home, "gc");

    Map<String, String> found = mount.mount().digests();
    assertThat(found.values()).containsExactlyInAnyOrderElementsOf(digests().values());
    found.keySet().removeIf(path -> path.startsWith("lost+found.1/"));
    assertThat(digests()).containsAllEntriesOf(found).hasSize(found.size() + 2);
    assertThat(Objects.requireNonNull(mount.find("lost+found.1")).mode())
        .isEqualTo(Node.DIRECTORY | 0700);
  }

  /** The database is as recent as the checkpoint, so only the data shows that it is behind. */
  @Test
  void anOlderDatabaseDeletesNothing() throws IOException {
    byte[] old = Files.readAllBytes(database);
    mount.mount();
    write("vm.raw", 0, 1 << 20);
    write("later.raw", 0, 1 << 20);
    write("later", 0, 100);
    mount.pass(QUIET);
    write("vm.raw", 0, 100);
    mount.kill();
    Files.delete(store.resolve("directory/names.db-wal"));
    Files.write(database, old);

    mount.mount().pass(Duration.ofDays(2));
    Run.good(home, "gc");
    assertThat(mount.notes).singleElement().asString().contains("/lost+found");
    assertThat(mount.digests()).containsEntry("vm.raw", digests().get("vm.raw"));
    assertThat(mount.digests().values()).containsAll(digests().values());
  }

  /**
   * As in a copy of the store that has the records from before a write, and the rest from after.
   */
  @Test
  void aVersionNumberNeverLeadsToOtherData() throws IOException {
    byte[] before = expected.get("vm.raw");
    SimulatedMount.copy(store.resolve("records"), home.resolve("records"));
    mount.mount();
    write("vm.raw", 0, 4096);
    mount.pass(QUIET);
    mount.close();
    SimulatedMount.copy(home.resolve("records"), store.resolve("records"));
    Files.delete(store.resolve("catalog.db"));

    assertThat(damage("verify", "--quick")).contains("lacks the data of live-directory/vm.raw");
    mount.mount();
    write("other.raw", 0, 2 << 20);
    mount.pass(QUIET);
    assertThatThrownBy(() -> mount.read("vm.raw")).hasMessageContaining("the store lacks");
    mount.delete("vm.raw");
    Run.good(home, "gc");
    assertThat(mount.read("other.raw")).isEqualTo(expected.get("other.raw"));
    assertThat(mount.read("lost+found/version-1")).isEqualTo(before);
  }

  @Test
  void onlyRepairRollsBackAFileWhoseWritesAreLost() throws IOException {
    Map<String, String> saved = digests();
    mount.mount().hold("vm.raw");
    write("vm.raw", 2 << 20, 100);
    mount.close();
    FileTrees.delete(store.resolve("directory/written"));

    mount.mount();
    assertThatThrownBy(() -> mount.read("small")).hasMessageContaining("is missing");
    assertThatThrownBy(() -> mount.read("vm.raw")).hasMessageContaining("is missing");
    mount.create("folder", Node.DIRECTORY, 0); // the next checkpoint must keep the small file
    assertThat(damage("repair")).contains("live-directory/small", "unmount");
    mount.close();
    assertThat(Run.json(home, "repair").get("lostFiles").toString())
        .isEqualTo("[\"live-directory/vm.raw\"]");
    assertThat(mount.mount().digests()).isEqualTo(saved);
  }

  @Test
  void repairFindsWhatWasStoredAfterTheCheckpoint() throws IOException {
    mount.mount();
    write("vm.raw", 0, 1 << 20);
    mount.pass(QUIET);
    mount.kill();
    Files.delete(database);

    Run.good(home, "repair");
    assertThat(mount.mount().digests()).containsAllEntriesOf(digests());
  }

  @Test
  void aCheckpointKeepsTheEarlierDataOfAFileThatIsNotStoredYet() throws IOException {
    Map<String, String> saved = digests();
    mount.mount();
    write("new", 0, 1 << 20);
    mount.rename("new", "vm.raw");
    Run.good(home, "gc");
    mount.close();
    Run.good(home, "gc");

    FileTrees.delete(store.resolve("directory"));
    assertThat(mount.mount().digests()).isEqualTo(saved);
  }

  @Test
  void aCheckpointHasAFileThatIsReplacedConstantly() throws Exception {
    byte[] bytes = Objects.requireNonNull(expected.get("vm.raw"));
    mount.mount();
    AtomicBoolean isDone = new AtomicBoolean();
    FutureTask<Boolean> writer =
        new FutureTask<>(() -> {
          while (!isDone.get()) {
            mount.write("new", 0, Arrays.copyOf(bytes, 1 << 20));
            mount.rename("new", "replaced");
            mount.directory().background().tidy();
          }
          return true;
        });
    mount.write("replaced", 0, Arrays.copyOf(bytes, 1 << 20));
    Thread.ofPlatform().start(writer);
    try {
      Run.good(home, "commit", store.resolve("directory").toString());
    } finally {
      isDone.set(true);
      writer.get();
    }
    mount.kill();

    FileTrees.delete(store.resolve("directory"));
    assertThat(mount.mount().read("replaced")).isEqualTo(Arrays.copyOf(bytes, 1 << 20));
  }

  @Test
  void verifyNamesTheFilesThatDamageAffects() throws IOException {
    StoreBackend location = StoreBackend.of(store);
    for (String pack : location.blobs().list("packs/")) {
      if (location.blobs().size(pack) > 1 << 20) {
        try (FileChannel file = FileChannel.open(store.resolve(pack), StandardOpenOption.WRITE)) {
          file.write(ByteBuffer.allocate(1 << 20), 4096);
        }
      }
    }
    assertThat(damage("verify"))
        .contains("affects live-directory/vm.raw")
        .doesNotContain(".files-");
    mount.mount();
    assertThat(damage("verify"))
        .contains("affects live-directory/vm.raw")
        .doesNotContain(".files-");
  }

  @Test
  void aCheckpointReadsOnlyTheSmallFilesThatChanged() throws IOException {
    mount.mount();
    for (int i = 0; i < 20; i++) {
      write("file-" + i, 0, 100_000 + i);
    }
    mount.close();
    List<Path> hostFiles;
    try (Stream<Path> all = Files.list(store.resolve("directory/written"))) {
      hostFiles = all.toList();
    }
    for (Path file : hostFiles) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }
    mount.mount().delete("file-0");
    expected.remove("file-0");
    mount.close();
    for (Path file : hostFiles) { // a checkpoint that read them again would have these zeros
      if (Files.exists(file) && Files.size(file) > 100_000) {
        Files.setLastModifiedTime(
            Files.write(file, new byte[(int) Files.size(file)]), FileTime.fromMillis(0));
      }
    }
    mount.mount();
    write("small", 10, 10);
    mount.close();

    FileTrees.delete(store.resolve("directory"));
    assertThat(mount.mount().digests()).isEqualTo(digests());
    assertThat(mount.notes).isEmpty();
  }
}
