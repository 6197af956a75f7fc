package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code LiveImagesTest} checks the content of these commits against a model. */
@Tag("slow")
class PrivateCommitTest {
  private static final ImageReference WEB = new ImageReference("web", 1);

  @TempDir Path home = Path.of("");

  private CheckInRequest template() throws IOException {
    byte[] disk = new byte[100_000];
    new Random(1).nextBytes(disk);
    return CheckInRequest.of(Files.write(home.resolve("disk"), disk), "web");
  }

  private Library library() throws IOException {
    Library library = Libraries.create(home.resolve("store"), 4096);
    library.checkIn(template(), Progress.none());
    return library;
  }

  private static void write(WritableDisk disk, long offset, long value) throws IOException {
    disk.write(offset, ByteBuffer.allocate(8).putLong(0, value));
  }

  private static void writeAndCommit(LiveImages images, String name, long offset, long value)
      throws IOException {
    try (WritableDisk disk = images.open(name)) {
      write(disk, offset, value);
    }
    images.commitPrivately(List.of(name));
  }

  private static long stored(LiveImages images, String name, long offset) throws IOException {
    try (ByteSource base = images.openBase(name)) {
      return ByteBuffer.wrap(base.read(offset, 8)).getLong();
    }
  }

  @Test
  void doesNotCountAsNamingTheClonedImage() throws IOException {
    try (Library library = library();
        LiveImages images = new LiveImages(library)) {
      images.create("vm", WEB, null, null);
      writeAndCommit(images, "vm", 0, 1);
      writeAndCommit(images, "vm", 0, 2);
      CheckInResult version = images.commit("vm", null, null, Progress.none());
      assertThat(Objects.requireNonNull(version).image()).isEqualTo("vm");
    }
  }

  @Test
  void cutsTheDisksOfOverlappingGroupsAtOneInstant() throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    try (Library library = library();
        LiveImages images = new LiveImages(library);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      images.createEmpty("log", 50_000);
      images.createEmpty("data", 50_000);
      try (WritableDisk log = images.open("log");
          WritableDisk data = images.open("data")) {
        Callable<Long> guest =
            () -> {
              long count = 0;
              while (!isDone.get()) {
                write(log, 0, ++count);
                write(data, 0, count);
              }
              return count;
            };
        Future<Long> written = threads.submit(guest);
        try {
          for (int round = 0; round < 5; round++) {
            Future<?> other =
                threads.submit(() -> {
                  images.commitPrivately(List.of("data", "log"));
                  return true;
                });
            images.commitPrivately(List.of("log", "data"));
            other.get();
            assertThat(stored(images, "log", 0) - stored(images, "data", 0)).isBetween(0L, 1L);
          }
        } finally {
          isDone.set(true);
        }
        long last = written.get();
        images.commitPrivately(List.of("log", "data"));
        assertThat(stored(images, "data", 0)).isEqualTo(last);
      }
    }
  }

  @Test
  void keepsTheUntouchedPartsOfALargeDisk() throws IOException {
    try (Library library = library();
        LiveImages images = new LiveImages(library)) {
      images.createEmpty("vm", (1L << 40) + 5000);
      List<Long> offsets = List.of(5L << 30, 1L << 40, 0L, (8L << 30) - 4, 4L << 30, 700L << 30);
      for (long offset : offsets) {
        writeAndCommit(images, "vm", offset, ~offset);
      }
      for (long offset : offsets) {
        assertThat(stored(images, "vm", offset)).isEqualTo(~offset);
      }
      assertThat(images.find("vm").base()).isNull();
    }
  }

  @Test
  void isHiddenFromThoseWhoCanReadTheTemplate() throws IOException {
    try (Library library = library();
        LiveImages images = new LiveImages(library);
        Library other = Libraries.forUser(library, new Principal("anna.test", Set.of(), false))) {
      library.changeAccess("web", List.of(new AccessGrant("anna.test", AccessRight.READ)));
      images.create("vm", WEB, null, null);
      List<LogEntry> log = library.log(null, null);
      writeAndCommit(images, "vm", 0, 1);
      writeAndCommit(images, "vm", 0, 2);

      assertThat(library.log(null, null)).isEqualTo(log);
      assertThat(library.list()).extracting(ImageSummary::name).containsExactly("web");
      assertThat(library.versions("web")).hasSize(1);
      other.openDisk(WEB, 0).close();
      String id = Objects.requireNonNull(images.baseOf("vm")).id();
      assertThatThrownBy(() -> other.openDisk(id, 0)).isInstanceOf(LibraryException.class);
    }
  }

  @Test
  void namesTheLiveImageOfLostDataAndKeepsCommitting() throws IOException {
    List<Path> lost;
    try (Library library = library();
        LiveImages images = new LiveImages(library)) {
      images.create("vm", WEB, null, null);
      List<Path> earlier = packs();
      writeAndCommit(images, "vm", 0, 1);
      lost = packs().stream().filter(pack -> !earlier.contains(pack)).toList();
      writeAndCommit(images, "vm", 50_000, 2);
    }
    for (Path pack : lost) {
      Files.delete(pack);
    }
    try (Library library = Libraries.open(home.resolve("store"));
        LiveImages images = new LiveImages(library)) {
      assertThat(library.verify(new VerifyRequest(100, false), Progress.none()).damaged())
          .flatMap(VerifyResult.Damage::versions)
          .containsOnly("live/vm");
      writeAndCommit(images, "vm", 90_000, 3);
      assertThat(stored(images, "vm", 90_000)).isEqualTo(3);
    }
  }

  private List<Path> packs() throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("store/packs"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void resumesOnAnotherHostAndStillBecomesAVersion() throws IOException {
    SharedStore store = new SharedStore(home, template());
    try (Library first = store.open("first");
        Library second = store.open("second");
        LiveImages onFirst = new LiveImages(first);
        LiveImages onSecond = new LiveImages(second)) {
      onFirst.create("vm", WEB, null, null);
      writeAndCommit(onFirst, "vm", 0, 1);
      Instant between = Instant.now().minusMillis(2);
      writeAndCommit(onFirst, "vm", 50_000, 2);
      store.loseHosts();
      assertThat(onSecond.find("vm").base()).isEqualTo("web@1");
      assertThat(onSecond.find("vm").committedAt()).isBetween(between, Instant.now());

      onSecond.takeOver("vm");
      Instant resumed = onSecond.find("vm").committedAt();
      writeAndCommit(onFirst, "vm-first", 0, 3);
      assertThat(onSecond.find("vm").committedAt()).isEqualTo(resumed);
      writeAndCommit(onSecond, "vm", 90_000, 4);
      assertThat(stored(onFirst, "vm-first", 0)).isEqualTo(3);

      CheckInResult version =
          Objects.requireNonNull(onSecond.commit("vm", "web", null, Progress.none()));
      assertThat(version.image() + "@" + version.version()).isEqualTo("web@2");
      assertThat(second.versions("web").getLast().isDefault()).isTrue();
      assertThat(second.versions("web").getLast().derivedFrom()).isEqualTo("web@1");
      assertThat(onSecond.find("vm").committedAt()).isNull();
      assertThat(stored(onSecond, "vm", 0)).isEqualTo(1);
      assertThat(stored(onSecond, "vm", 50_000)).isEqualTo(2);
      assertThat(stored(onSecond, "vm", 90_000)).isEqualTo(4);
    }
  }
}
