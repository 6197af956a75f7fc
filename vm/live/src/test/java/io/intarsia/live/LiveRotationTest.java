package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayEpochs;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.session.StoreNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class LiveRotationTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int BLOCK = 4096;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path home;

  private final Random random = new Random(SEED);
  private final byte[] model = new byte[64 * BLOCK];
  private SharedStore store;
  private LibraryServices here;
  private LibraryServices elsewhere;
  private LiveImages images;
  private LiveRecord live;
  private Path layers;

  @BeforeEach
  void create() throws IOException {
    System.out.println("seed " + SEED);
    Path file = Files.write(home.resolve("disk"), model);
    store = new SharedStore(home, CheckInRequest.of(file, "web"));
    here = LibraryServices.of(store.open("here"));
    elsewhere = LibraryServices.of(store.open("elsewhere"));
    images = new LiveImages(here);
    images.create("vm", new ImageReference("web", 1), null, null);
    live = here.liveRecords().find("vm");
    layers = new LiveDirectory(here.directory()).layers(live);
  }

  @AfterEach
  void close() throws IOException {
    images.close();
    here.close();
    elsewhere.close();
  }

  private void write(WritableDisk disk) throws IOException {
    byte[] bytes = new byte[1 + random.nextInt(2 * BLOCK)];
    random.nextBytes(bytes);
    int offset = random.nextInt(model.length - bytes.length);
    disk.write(offset, bytes, 0, bytes.length);
    System.arraycopy(bytes, 0, model, offset, bytes.length);
  }

  private void assertContent() throws IOException {
    try (WritableDisk disk = images.open("vm")) {
      assertThat(disk.read(0, model.length)).isEqualTo(model);
    }
  }

  @Test
  void aRunningDiskFollowsTheRotationsOfAnotherHost() throws IOException {
    try (WritableDisk disk = images.open("vm")) {
      for (int epoch = 2; epoch <= 3; epoch++) {
        assertThat(elsewhere.rotateKey()).isEqualTo(epoch);
        while (!new LiveRotation(elsewhere, epoch).awaitWriters(Duration.ZERO).isEmpty()) {
          write(disk);
        }
        assertThat(OverlayEpochs.of(layers).newest()).isEqualTo(epoch);
        write(disk);
      }
      assertThat(new LiveRotation(here, 3).awaitWriters(PATIENCE)).isEmpty();
      assertThat(new LiveRotation(here, 3).commitOldWrites()).isEmpty();
      assertThat(OverlayEpochs.of(layers)).isEqualTo(new OverlayEpochs(3, 3));
      write(disk);
    }
    assertContent();
  }

  @Test
  void anEmptyLayerChangesItsKeyWhenItIsOpened() throws IOException {
    byte[] leaked = here.liveRecords().key(live);
    here.rotateKey();
    try (WritableDisk disk = images.open("vm")) {
      write(disk);
    }
    assertThat(OverlayEpochs.of(layers)).isEqualTo(new OverlayEpochs(2, 2));
    assertContent();

    byte[] wrong = Arrays.copyOf(leaked, leaked.length);
    wrong[0] ^= 1;
    MemorySource base = new MemorySource("base", new byte[0]);
    LayerKeys others = new LayerKeys(wrong, here.liveRecords().storeKeys());
    assertThatIOException()
        .isThrownBy(() -> LayeredDisk.open(layers, 0, base, others, false))
        .withMessageContaining("data key that the store has lost");

    // The same layer, relabeled as one from before the rotation.
    Path relabeled = Files.createDirectory(home.resolve("relabeled"));
    LayeredDisk.create(relabeled, model.length, leaked);
    byte[] bitmap = Files.readAllBytes(layers.resolve("0/blocks"));
    System.arraycopy(Files.readAllBytes(relabeled.resolve("0/blocks")), 0, bitmap, 0, BLOCK);
    Files.write(relabeled.resolve("0/blocks"), bitmap);
    Files.write(relabeled.resolve("0/data-0"), Files.readAllBytes(layers.resolve("0/data-0")));
    try (LayeredDisk disk = LayeredDisk.open(relabeled, 0, base, leaked)) {
      assertThat(disk.hasWrites()).isTrue();
      assertThat(disk.read(0, model.length)).isNotEqualTo(model);
    }
  }

  @Test
  void anIdleDiskKeepsItsWritesAndCanStillGrow() throws IOException {
    try (WritableDisk disk = images.open("vm")) {
      write(disk);
    }
    here.rotateKey();
    assertContent();
    assertThat(OverlayEpochs.of(layers)).isEqualTo(new OverlayEpochs(1, 2));
    images.resize("vm", 2L * model.length);
    assertThat(OverlayFiles.of(layers).hasWrites()).isFalse();
    assertThat(OverlayEpochs.of(layers)).isEqualTo(new OverlayEpochs(2, 2));
    assertContent();
  }

  @Test
  void aWriterThatStaysBehindIsNamedOnEveryHost() throws IOException {
    int epoch = here.rotateKey();
    try (LiveLock _ = LiveLock.take(new LiveDirectory(here.directory()).of(live), "vm");
        Closeable _ = here.liveRecords().use(live)) {
      for (LibraryServices host : new LibraryServices[] {here, elsewhere}) {
        assertThat(new LiveRotation(host, epoch).awaitWriters(Duration.ZERO))
            .singleElement()
            .asString()
            .contains("live/vm", "still writes with an old key");
      }
    }
    assertThat(new LiveRotation(here, epoch).awaitWriters(Duration.ZERO)).isEmpty();
    assertThat(new LiveRotation(elsewhere, epoch).awaitWriters(Duration.ZERO)).isEmpty();
  }

  @Test
  void aNodeThatStillCountsAsPresentNeedsAHeartbeatAfterTheRotation() throws IOException {
    LiveRotation rotation = new LiveRotation(elsewhere, elsewhere.rotateKey());
    store.nodes = List.of(node("active", 25));
    assertThat(rotation.awaitWriters(Duration.ZERO))
        .singleElement()
        .asString()
        .contains("live/vm", "does not respond");
    store.nodes = List.of(node("stopped", 25));
    assertThat(rotation.awaitWriters(Duration.ZERO)).isEmpty();
    store.nodes = List.of(node("active", 0));
    assertThat(rotation.awaitWriters(PATIENCE)).isEmpty();
  }

  private static StoreNode node(String state, int silenceSeconds) {
    Duration silence = Duration.ofSeconds(silenceSeconds);
    return new StoreNode("id of here", "node", "here", state, 0, silence, null, null, null, null);
  }

  @Test
  void optionsOutlastAReencryptionAndAreRewrittenUnderTheNewKey() throws IOException {
    Path directory = new LiveDirectory(here.directory()).of(live);
    LiveSeal seal = LiveSeal.of(here);
    VmOptionsFile options = new VmOptionsFile(List.of("memory=1"));
    options.write(directory, seal);
    elsewhere.removeKey(2);
    assertThat(elsewhere.reencrypt(Progress.none()).dataKey()).isEqualTo(2);
    assertThat(VmOptionsFile.read(directory, LiveSeal.of(elsewhere))).isEqualTo(options);
    options.write(directory, seal);
    assertThat(directory.resolve(VmOptionsFile.NAME)).content().startsWith("intarsia-sealed 2 ");
    assertThat(VmOptionsFile.read(directory, LiveSeal.of(elsewhere))).isEqualTo(options);
  }

  @Test
  void anotherHostDropsItsDownloadsOnceAfterAReencryption() throws IOException {
    Path cached = elsewhere.directory().resolve("cache/0a/slice-packs-1");
    Files.createDirectories(cached.getParent());
    Files.createFile(cached);
    here.rotateKey();
    useAnew("elsewhere");
    assertThat(cached).exists();
    here.reencrypt(Progress.none());
    useAnew("elsewhere");
    assertThat(cached).doesNotExist();
    Files.createFile(cached);
    useAnew("elsewhere");
    assertThat(cached).exists();
  }

  private void useAnew(String host) throws IOException {
    try (Library library = store.open(host)) {
      assertThat(library.list()).hasSize(1);
    }
  }
}
