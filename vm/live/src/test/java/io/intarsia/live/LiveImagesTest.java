package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LiveImagesTest {
  private static final int STORES =
      Integer.getInteger("intarsia.stores", Boolean.getBoolean("intarsia.long") ? 10 : 2);
  private static final int STEPS = 60;

  private static OtherProcess other;

  @TempDir Path home = Path.of("");

  @BeforeAll
  static void start() throws IOException {
    other = new OtherProcess();
  }

  @AfterAll
  static void stop() throws Exception {
    other.stop();
  }

  /** Clones, writes, commits, removes, collects garbage and discards, in any order. */
  @Test
  void matchesTheModelUnderRandomOperations() throws IOException {
    long first = Long.getLong("intarsia.seed", 1);
    for (long seed = first; seed < first + STORES; seed++) {
      System.out.println("intarsia.seed=" + seed);
      Path directory = Files.createDirectory(home.resolve(Long.toString(seed)));
      try (LiveModel model = new LiveModel(directory, new Random(seed))) {
        for (int i = 0; i < STEPS; i++) {
          model.step();
        }
        model.checkAll();
        model.removeAll();
      }
    }
  }

  private Library store(Path store) throws IOException {
    Library library = Libraries.create(store, 4096);
    byte[] disk = new byte[100_000];
    new Random(1).nextBytes(disk);
    Path file = Files.write(home.resolve("disk"), disk);
    library.checkIn(CheckInRequest.of(file, "web"), Progress.none());
    new LiveImages(library).create("vm", new ImageReference("web", 1), null, null);
    return library;
  }

  private static byte[] read(ByteSource disk) throws IOException {
    return disk.read(0, (int) disk.size());
  }

  private static void write(WritableDisk disk, int offset, int value) throws IOException {
    byte[] bytes = new byte[5000];
    Arrays.fill(bytes, (byte) value);
    disk.write(offset, bytes, 0, bytes.length);
  }

  @Test
  void syncsATemporaryImageOnlyOnceItMatters() throws IOException {
    try (Library library = store(home.resolve("store"));
        LiveImages images = new LiveImages(library);
        TemporaryImage temporary =
            images.createTemporary("edit", new ImageReference("web", 1), null);
        WritableDisk disk = images.open(temporary.name())) {
      long before = WorkCounter.SPARSE_FILE_SYNCS.total();
      write(disk, 0, 1);
      disk.flush();
      assertThat(WorkCounter.SPARSE_FILE_SYNCS.total()).isEqualTo(before);
      temporary.keep();
      assertThat(WorkCounter.SPARSE_FILE_SYNCS.total()).isGreaterThan(before);
    }
  }

  @Test
  void losesNothingIfACommitCrashesAtAnyStep() throws IOException {
    try (Library library = store(home.resolve("store"))) {
      DyingLibrary faults;
      int crashPoint = 0;
      do {
        byte[] expected;
        faults = new DyingLibrary(crashPoint++);
        try (LiveImages images = new LiveImages(library);
            WritableDisk disk = images.open("vm")) {
          write(disk, crashPoint * 100, crashPoint);
          expected = read(disk);
        }
        try (LiveImages images = new LiveImages(faults.of(library))) {
          images.commit("vm", "web", null, Progress.none());
        } catch (IOException e) {
          assertThat(e).hasMessageContaining("died");
        }
        try (LiveImages images = new LiveImages(library)) {
          try (WritableDisk disk = images.open("vm")) {
            assertThat(read(disk)).as("crash point %d", crashPoint).isEqualTo(expected);
          }
          images.commit("vm", "web", null, Progress.none());
          assertThat(images.commit("vm", "web", null, Progress.none())).isNull();
        }
        try (ByteSource version = library.openDisk(new ImageReference("web", null), 0)) {
          assertThat(read(version)).as("crash point %d", crashPoint).isEqualTo(expected);
        }
      } while (faults.hasDied());
      assertThat(crashPoint).isGreaterThan(10);
    }
  }

  /** One process may edit or serve any number of images in turn. */
  @Test
  void aClosedImageReleasesTheMemoryOfItsBackingDisk() throws Exception {
    try (Library library = store(home.resolve("store"))) {
      List<WeakReference<Object>> disks = new ArrayList<>();
      InvocationHandler recording =
          (_, method, arguments) -> {
            Object result = method.invoke(library, arguments);
            if (result instanceof ByteSource) {
              disks.add(new WeakReference<>(result));
            }
            return result;
          };
      Class<?>[] types = {LibraryServices.class};
      Object recorded = Proxy.newProxyInstance(Library.class.getClassLoader(), types, recording);
      try (LiveImages images = new LiveImages((Library) recorded)) {
        images.create("next", new ImageReference("web", 1), null, null);
        images.open("vm").close();
        images.open("next").close();
        WeakReference<Object> first = disks.getFirst();
        // The thread of the commit socket may take a moment to exit.
        for (int i = 0; i < 200 && !first.refersTo(null); i++) {
          Thread.sleep(100);
          System.gc();
        }
        assertThat(first.get()).isNull();
      }
    }
  }

  /** The store's owner may have written a dead process's owner file, and root may read it next. */
  @Test
  void deletesAStaleSocketPathOnlyIfItIsASocket() throws IOException {
    Path store = home.resolve("store");
    Path file = Files.writeString(home.resolve("file"), "stays");
    try (Library library = store(store);
        LiveImages images = new LiveImages(library);
        DirectoryStream<Path> live = Files.newDirectoryStream(store.resolve("live"))) {
      Files.write(live.iterator().next().resolve("owner"), List.of("1", "dead", file.toString()));
      images.open("vm").close();
    }
    assertThat(file).hasContent("stays");
  }

  /** The store's path is too long for a socket address, so the socket is created elsewhere. */
  @Test
  void anotherProcessCanCommitAnOpenImage() throws Exception {
    Path store = home.resolve("a-rather-long-name-".repeat(6));
    try (Library library = store(store);
        LiveImages images = new LiveImages(library)) {
      byte[] expected;
      try (WritableDisk disk = images.open("vm")) {
        write(disk, 3, 1);
        expected = read(disk);
        assertThat(other.run(store, "open"))
            .contains("'vm' is open in process " + ProcessHandle.current().pid());
        assertThat(other.run(store, "commit")).isEqualTo("web@2");
        assertThat(images.list().getFirst().base()).isEqualTo("web@2");
        write(disk, 9000, 2);
        assertThatThrownBy(() -> images.discard("vm")).isInstanceOf(LibraryException.class);
        assertThat(other.run(store, "commit")).isEqualTo("web@3");
        assertThat(other.run(store, "commit")).isEqualTo("nothing");
      }
      try (ByteSource version = library.openDisk(new ImageReference("web", 2), 0)) {
        assertThat(read(version)).isEqualTo(expected);
      }
      assertThat(other.run(store, "open")).isEqualTo("opened");
    }
  }

  /** Other processes fail if a live image is in use, but wait for any other lock holder. */
  @Test
  void commitDoesNotMarkTheImageAsInUse() throws IOException {
    try (Library library = store(home.resolve("store"));
        LiveImages images = new LiveImages(library)) {
      try (WritableDisk disk = images.open("vm")) {
        write(disk, 0, 1);
        assertThat(images.find("vm").usedBy()).isNotNull();
      }
      InvocationHandler watch =
          (_, method, arguments) -> {
            assertThat(images.find("vm").usedBy()).as(method.getName()).isNull();
            assertThat(method.getName())
                .as("a commit must not read all images")
                .isNotEqualTo("list");
            return method.invoke(library, arguments);
          };
      Object watched =
          Proxy.newProxyInstance(
              Library.class.getClassLoader(), new Class<?>[] {LibraryServices.class}, watch);
      try (LiveImages committing = new LiveImages((Library) watched)) {
        assertThat(committing.commit("vm", "web", null, Progress.none())).isNotNull();
      }
    }
  }

  @Test
  void resizeGrowsAClosedImageAndKeepsItsData() throws IOException {
    try (Library library = store(home.resolve("store"));
        LiveImages images = new LiveImages(library)) {
      byte[] expected;
      int before;
      try (WritableDisk disk = images.open("vm")) {
        before = (int) disk.size();
        write(disk, before - 5000, 1);
        expected = Arrays.copyOf(read(disk), before + 200_001);
        assertThatThrownBy(() -> images.resize("vm", before + 1)).hasMessageContaining("open in");
      }
      assertThatThrownBy(() -> images.resize("vm", before)).hasMessageContaining("cannot shrink");
      images.resize("vm", expected.length);
      try (WritableDisk disk = images.open("vm")) {
        assertThat(read(disk)).isEqualTo(expected);
        write(disk, expected.length - 5000, 2);
        expected = read(disk);
      }
      assertThat(images.find("vm").virtualBytes()).isEqualTo(expected.length);
      images.commit("vm", "web", null, Progress.none());
      try (ByteSource version = library.openDisk(new ImageReference("web", null), 0)) {
        assertThat(read(version)).isEqualTo(expected);
      }
      images.resize("vm", expected.length + 1L);
      assertThat(images.find("vm").virtualBytes()).isEqualTo(expected.length + 1L);
    }
  }

  /** A VM may start while its disk is being committed. */
  @Test
  void aLiveImageCanBeOpenedDuringItsCommit() throws Exception {
    Path store = home.resolve("store");
    try (Library library = store(store);
        LiveImages images = new LiveImages(library)) {
      try (WritableDisk disk = images.open("vm")) {
        write(disk, 3, 1);
      }
      byte[] expected;
      WritableDisk[] vm = new WritableDisk[1];
      images.commit(
          "vm",
          new CommitRequest("web", null, null, false),
          Progress.none(),
          () -> {
            vm[0] = images.open("vm");
            write(vm[0], 9000, 2);
          });
      try (WritableDisk disk = vm[0]) {
        expected = read(disk);
        assertThat(expected[3]).isEqualTo((byte) 1);
        assertThat(images.list().getFirst().base()).isEqualTo("web@2");
      }
      assertThat(other.run(store, "commit")).isEqualTo("web@3");
      try (ByteSource version = library.openDisk(new ImageReference("web", 3), 0)) {
        assertThat(read(version)).isEqualTo(expected);
      }
      assertThat(images.list().getFirst().writtenBytes()).isZero();
    }
  }

  @Test
  void anotherProcessOpensALiveImageDuringItsCommit() throws Exception {
    Path store = home.resolve("store");
    try (Library library = store(store);
        LiveImages images = new LiveImages(library)) {
      try (WritableDisk disk = images.open("vm")) {
        write(disk, 3, 1);
      }

      images.commit(
          "vm",
          new CommitRequest("web", null, null, false),
          Progress.none(),
          () -> assertThat(other.run(store, "hold")).isEqualTo("opened"));
      assertThat(images.list().getFirst().usedBy()).contains("" + other.pid());
      assertThat(images.list().getFirst().base()).isEqualTo("web@2");
      assertThat(other.run(store, "release")).isEqualTo("closed");
      assertThat(images.commit("vm", "web", null, Progress.none())).isNull();
    }
  }

  @Test
  void commitsOnCloseIfRequested() throws IOException {
    try (Library library = store(home.resolve("store"))) {
      CheckInResult[] committed = new CheckInResult[1];
      try (LiveImages images = new LiveImages(library)) {
        images.commitOnClose(version -> committed[0] = version);
        try (WritableDisk disk = images.open("vm")) {
          write(disk, 0, 1);
        }
      }
      assertThat(Objects.requireNonNull(committed[0]).image()).isEqualTo("vm");
    }
  }

  private static String writeAndCommit(LiveImages images, String live, @Nullable String image)
      throws IOException {
    try (WritableDisk disk = images.open(live)) {
      write(disk, 0, disk.read(0, 1)[0] + 1);
    }
    CheckInResult result =
        Objects.requireNonNull(images.commit(live, image, null, Progress.none()));
    return result.image() + "@" + result.version();
  }

  @Test
  void commitsToAnExistingImageOnlyAfterItWasNamed() throws IOException {
    try (Library library = store(home.resolve("store"));
        LiveImages images = new LiveImages(library)) {
      assertThat(writeAndCommit(images, "vm", null)).isEqualTo("vm@1");
      assertThat(writeAndCommit(images, "vm", null)).isEqualTo("vm@2");
      images.discard("vm");
      for (String taken : new String[] {"vm", "web"}) {
        images.create(taken, new ImageReference("web", 1), null, null);
        assertThatThrownBy(() -> writeAndCommit(images, taken, null))
            .hasMessageContaining("name the image");
      }
      assertThat(writeAndCommit(images, "web", "web")).isEqualTo("web@2");
      assertThat(writeAndCommit(images, "web", null)).isEqualTo("web@3");
    }
  }
}
