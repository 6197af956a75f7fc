package io.intarsia.mirror;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.read.DirectorySource;
import io.intarsia.mirror.read.MirrorLocation;
import io.intarsia.mirror.read.MirrorSource;
import io.intarsia.mirror.read.Patience;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new host gets the store's records whatever the checkpoint's state; only the cost differs. */
@Tag("slow")
class MirrorCheckpointTest {
  private static final String ROOT = SimulatedRclone.ROOT;
  private static final String HEAD = ROOT + Checkpoint.HEAD;
  private static final String PART = ROOT + "checkpoint/1.ckpt";
  private static final String IMAGE = "confidential";
  private static final String LISTING = "listRecords";
  private static final KeySource KEY = MirrorCheckpointTest::secret;

  @TempDir private Path directory;
  private final NavigableMap<String, byte[]> files = new TreeMap<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean mayDelete = true;
  private Path store;

  private static Secret secret() throws IOException {
    return Secret.of("01".repeat(32).getBytes(ISO_8859_1));
  }

  @BeforeEach
  void createMirror() throws IOException {
    store = directory.resolve("store");
    Path disk = Files.writeString(directory.resolve("disk"), "data".repeat(1024));
    try (Library library =
        Libraries.createEncrypted(store, StoreOptions.ofChunkSize(4096), secret()).library()) {
      library.checkIn(CheckInRequest.of(disk, IMAGE), Progress.none());
    }
    addRecords(store, KEY, IMAGE, 39);
    update(0);
  }

  static void addRecords(Path store, KeySource key, String image, int count) throws IOException {
    try (Library library = Libraries.open(store, key)) {
      for (int i = 0; i < count; i++) {
        library.describe(image, i + " of " + count);
      }
    }
  }

  @Test
  void aCurrentCheckpointSavesTheListingAndTheDownloads() throws IOException {
    assertThat(open()).containsExactly(RecordFile.key(40));
    assertThat(open(new RcloneReader(new Rclone(Map.of(), Rclone.STALL), export() + "/", _ -> {})))
        .containsExactly(RecordFile.key(40));
    assertThat(warnings).isEmpty();
    assertThat(new String(files.get(HEAD), ISO_8859_1)).doesNotContain(IMAGE);
    assertThat(update(0)).isEmpty();
  }

  @Test
  void laterRecordsAreFoundAfterAKilledUpdate() throws IOException {
    addRecords(store, KEY, IMAGE, 3);
    killBefore("write last-record");
    assertThat(open()).contains(LISTING).hasSize(5);
    killBefore("write checkpoint/");
    assertThat(open()).contains(LISTING).hasSize(5);
    assertThat(warnings).isEmpty();

    files.remove(ROOT + RecordFile.key(41));
    files.remove(ROOT + RecordFile.copyKey(41));
    assertThatThrownBy(this::open).isInstanceOf(DamagedException.class);
  }

  @Test
  void anUnusableHeadIsIgnoredAndReplaced() throws IOException {
    byte[] outdated = requireNonNull(files.get(HEAD));
    reencrypt();
    update(0);
    for (byte[] head : List.of(outdated, flipped(HEAD), new byte[0])) {
      files.put(HEAD, head);
      assertThat(open()).hasSize(41);
      assertThat(warnings).singleElement().asString().contains("cannot use the checkpoint");
      assertThat(update(0)).containsExactly(HEAD);
      assertThat(open()).hasSize(1);
    }
  }

  @Test
  void partsAreUploadedOnlyWhenTheyChangeOrAreDamaged() throws IOException {
    mayDelete = false;
    addRecords(store, KEY, IMAGE, 480);
    assertThat(update(0)).containsExactly(PART, HEAD);
    addRecords(store, KEY, IMAGE, 2);
    assertThat(update(0)).containsExactly(HEAD);
    assertThat(open()).hasSize(1);

    files.put(PART, flipped(PART));
    assertThat(open()).hasSize(512 + 2);
    assertThat(warnings).hasSize(1);
    assertThat(update(1)).containsExactly(PART);
    files.remove(PART);
    assertThat(open()).hasSize(512 + 2);
    assertThat(update(0)).containsExactly(PART);

    // The stamp does not show a change in the middle of a part.
    files.remove(ROOT + RecordFile.key(100));
    killBefore("write records/");
    assertThat(update(0)).containsExactly(PART, HEAD);
  }

  @Test
  void verificationSeesTheRecordsThemselves() throws IOException {
    String lost = RecordFile.key(7);
    files.remove(ROOT + lost);
    try (MirrorLocation mirror = locate(new DirectorySource(export()))) {
      assertThat(mirror.blobs().exists(lost)).isTrue();
      assertThat(mirror.originals().list(RecordFile.PREFIX)).hasSize(79).doesNotContain(lost);
    }
  }

  private byte[] flipped(String file) {
    byte[] bytes = requireNonNull(files.get(file)).clone();
    bytes[bytes.length / 2] ^= 1;
    return bytes;
  }

  private void reencrypt() throws IOException {
    try (Workspace workspace = new Workspace(store, KEY)) {
      workspace.store().keyChanges().rotate();
      workspace.store().keyChanges().reencrypt((_, _) -> {});
    }
  }

  /** Returns the files of the checkpoint that it has written. */
  private List<String> update(double verifiedPercent) throws IOException {
    List<String> requests = new ArrayList<>();
    update(verifiedPercent, requests::add);
    return requests.stream()
        .filter(request -> request.startsWith("write checkpoint/"))
        .map(request -> request.replace("write ", ROOT))
        .toList();
  }

  private void update(double verifiedPercent, Consumer<String> request) throws IOException {
    Remote remote = new SimulatedRclone(files, true, mayDelete, new Random(1), request).remote();
    try (Workspace workspace = new Workspace(store, KEY)) {
      new Mirror(workspace, remote, false, Progress.none()).updateAndVerify(verifiedPercent);
    }
  }

  private void killBefore(String fatal) {
    Consumer<String> kill =
        request -> {
          if (request.startsWith(fatal)) {
            throw new IllegalStateException("killed");
          }
        };
    assertThatThrownBy(() -> update(0, kill)).hasMessage("killed");
  }

  private Path export() throws IOException {
    Path mirror = directory.resolve("mirror");
    FileTrees.delete(mirror);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = mirror.resolve(file.getKey().substring(ROOT.length()));
      Files.createDirectories(requireNonNull(path.getParent()));
      Files.write(path, file.getValue());
    }
    return mirror;
  }

  private MirrorLocation locate(MirrorSource source) throws IOException {
    warnings.clear();
    Path state = Files.createTempDirectory(directory, "state");
    return MirrorLocation.open(source, _ -> state, Patience.INTERACTIVE, warnings::add);
  }

  private Set<String> open() throws IOException {
    return open(new DirectorySource(export()));
  }

  /** Compares a new host's catalog with the store, and returns its requests to records/. */
  private Set<String> open(MirrorSource source) throws IOException {
    Set<String> requests = ConcurrentHashMap.newKeySet();
    InvocationHandler recorder =
        (_, method, arguments) -> {
          requests.add(arguments == null ? method.getName() : arguments[0].toString());
          try {
            return method.invoke(source, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    Class<?>[] types = {MirrorSource.class};
    Object recorded = Proxy.newProxyInstance(getClass().getClassLoader(), types, recorder);
    try (MirrorLocation mirror = locate((MirrorSource) recorded);
        Workspace host = new Workspace(mirror, KEY);
        Workspace own = new Workspace(store, KEY)) {
      long last = own.records().last();
      assertThat(host.catalog().lastRecord()).isEqualTo(last);
      for (long number = 1; number <= last; number++) {
        assertThat(host.catalog().record(number)).isEqualTo(own.records().read(number));
      }
    }
    requests.removeIf(each -> !each.equals(LISTING) && !each.startsWith(RecordFile.PREFIX));
    return requests;
  }
}
