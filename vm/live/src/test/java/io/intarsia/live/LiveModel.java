package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/**
 * Applies random operations to a store with live images, and checks its disks against byte arrays.
 */
final class LiveModel implements AutoCloseable {
  private static final int MAX_DISK_BYTES = 600_000;

  private final Path home;
  private final Random random;
  private final Map<ImageReference, byte[]> versions = new HashMap<>();
  private final Map<String, Live> live = new HashMap<>();
  private Library library;
  private LiveImages images;
  private int nameCounter;

  /** The expected state of a live image. */
  private static final class Live {
    private byte[] bytes;

    /**
     * Whether a commit would create a version, as it also does for a new empty or enlarged disk.
     */
    private boolean changed;

    Live(byte[] bytes, boolean changed) {
      this.bytes = bytes;
      this.changed = changed;
    }
  }

  LiveModel(Path home, Random random) throws IOException {
    this.home = home;
    this.random = random;
    this.library = Libraries.create(home.resolve("store"), 4096);
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    this.images = new LiveImages(library);
    checkIn();
  }

  void step() throws IOException {
    switch (random.nextInt(15)) {
      case 0 -> checkIn();
      case 1, 2 -> create();
      case 3, 4, 5 -> write();
      case 6, 7 -> commit();
      case 8 -> remove();
      case 9 -> discard();
      case 10 -> collectGarbage();
      case 11, 12, 13 -> commitPrivately();
      default -> checkAll();
    }
  }

  private <T> T pickRandom(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void checkIn() throws IOException {
    byte[] bytes = randomBytes(1 + random.nextInt(MAX_DISK_BYTES));
    Path file = Files.write(home.resolve("disk"), bytes);
    recordVersion(
        library.checkIn(CheckInRequest.of(file, "image" + nameCounter++ % 3), Progress.none()),
        bytes);
  }

  private void recordVersion(CheckInResult version, byte[] bytes) {
    versions.put(new ImageReference(version.image(), version.version()), bytes);
  }

  private void create() throws IOException {
    String name = "live" + nameCounter++;
    if (versions.isEmpty() || random.nextInt(5) == 0) {
      int size = 1 + random.nextInt(MAX_DISK_BYTES);
      images.createEmpty(name, size);
      live.put(name, new Live(new byte[size], true));
      return;
    }
    ImageReference base = pickRandom(List.copyOf(versions.keySet()));
    byte[] bytes = Objects.requireNonNull(versions.get(base));
    int size = bytes.length + (random.nextInt(3) == 0 ? random.nextInt(9000) : 0);
    images.create(name, base, null, (long) size);
    live.put(name, new Live(Arrays.copyOf(bytes, size), size > bytes.length));
  }

  private void write() throws IOException {
    if (live.isEmpty()) {
      return;
    }
    String name = pickRandom(List.copyOf(live.keySet()));
    Live model = Objects.requireNonNull(live.get(name));
    int offset = random.nextInt(model.bytes.length);
    int length = 1 + random.nextInt(Math.min(50_000, model.bytes.length - offset));
    byte[] bytes = random.nextInt(4) == 0 ? new byte[length] : randomBytes(length);
    try (WritableDisk disk = images.open(name)) {
      disk.write(offset, bytes, 0, length);
    }
    model.bytes = model.bytes.clone();
    System.arraycopy(bytes, 0, model.bytes, offset, length);
    model.changed = true;
  }

  private void commit() throws IOException {
    if (live.isEmpty()) {
      return;
    }
    String name = pickRandom(List.copyOf(live.keySet()));
    Live model = Objects.requireNonNull(live.get(name));
    CheckInResult version = images.commit(name, "image" + nameCounter++ % 3, null, Progress.none());
    assertThat(version != null).as(name).isEqualTo(model.changed);
    if (version != null) {
      recordVersion(version, model.bytes);
      model.changed = false;
    }
  }

  private void commitPrivately() throws IOException {
    List<String> names = live.keySet().stream().filter(_ -> random.nextBoolean()).toList();
    images.commitPrivately(names);
    for (String name : names) {
      assertThat(images.find(name).writtenBytes()).isZero();
      assertThat(images.find(name).committedAt() != null)
          .isEqualTo(Objects.requireNonNull(live.get(name)).changed);
    }
    assertThat(library.list())
        .extracting(ImageSummary::name)
        .hasSameElementsAs(versions.keySet().stream().map(ImageReference::name).toList());
  }

  private void remove() throws IOException {
    if (!versions.isEmpty()) {
      ImageReference version = pickRandom(List.copyOf(versions.keySet()));
      library.remove(version, false);
      versions.remove(version);
    }
  }

  private void discard() throws IOException {
    if (!live.isEmpty()) {
      String name = pickRandom(List.copyOf(live.keySet()));
      images.discard(name);
      live.remove(name);
    }
  }

  /** Reopens the store first, since gc would keep the data of open disks in any case. */
  private void collectGarbage() throws IOException {
    reopen();
    library.gc(false, Progress.none());
  }

  private void reopen() throws IOException {
    close();
    library = Libraries.open(home.resolve("store"));
    images = new LiveImages(library);
  }

  void checkAll() throws IOException {
    assertThat(images.list()).extracting(LiveImage::name).hasSameElementsAs(live.keySet());
    for (Map.Entry<String, Live> each : live.entrySet()) {
      try (WritableDisk disk = images.open(each.getKey())) {
        check(disk, each.getValue().bytes);
      }
    }
    for (Map.Entry<ImageReference, byte[]> each : versions.entrySet()) {
      try (ByteSource disk = library.openDisk(each.getKey(), 0)) {
        check(disk, each.getValue());
      }
    }
  }

  private static void check(ByteSource disk, byte[] bytes) throws IOException {
    assertThat(disk.size()).isEqualTo(bytes.length);
    assertThat(disk.read(0, bytes.length)).as(disk.description()).isEqualTo(bytes);
  }

  /** Removes everything, and checks that no data is left in the store. */
  void removeAll() throws IOException {
    reopen();
    assertThat(library.verify(new VerifyRequest(100, false), Progress.none()).damaged()).isEmpty();
    for (String name : new ArrayList<>(live.keySet())) {
      images.discard(name);
    }
    for (ImageReference version : versions.keySet()) {
      library.remove(version, false);
    }
    reopen();
    library.gc(false, Progress.none());
    assertThat(home.resolve("store/packs")).isDirectoryNotContaining("glob:**.pack");
    assertThat(home.resolve("store/live")).isEmptyDirectory();
  }

  @Override
  public void close() throws IOException {
    images.close();
    library.close();
  }
}
