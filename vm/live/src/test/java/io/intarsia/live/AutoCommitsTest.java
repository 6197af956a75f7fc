package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives the schedule with its own clock. */
class AutoCommitsTest {
  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final List<Set<String>> VMS = List.of(Set.of("root", "data"), Set.of("other"));

  @TempDir Path home = Path.of("");

  private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger calls = new AtomicInteger();
  private volatile boolean isDown;
  private LibraryServices library;
  private LiveImages images;
  private CommitJobs jobs;
  private CommitSchedule schedule;

  @BeforeEach
  void start() throws IOException {
    library =
        watched(
            LibraryServices.class,
            LibraryServices.of(Libraries.create(home.resolve("store"), 4096)));
    images = new LiveImages(library);
    for (String name : List.of("root", "data", "other")) {
      images.createEmpty(name, 50_000);
    }
    jobs = new CommitJobs(library, images, warnings::add);
    schedule =
        new CommitSchedule(
            images, new LiveDirectory(library.directory()), jobs, INTERVAL, () -> VMS);
  }

  @AfterEach
  void stop() throws IOException {
    images.close();
    library.close();
  }

  /** Counts the calls, and fails automatic commits while the store is down. */
  private <T> T watched(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              calls.incrementAndGet();
              if (isDown && method.getName().equals("commitPrivately")) {
                throw new IOException("the bucket is not responding");
              }
              try {
                Object result = method.invoke(target, arguments);
                return result instanceof LiveRecords records
                    ? watched(LiveRecords.class, records)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  private void poll(Duration later) throws Exception {
    schedule.observe();
    schedule.startDue(System.nanoTime() + later.toNanos());
    jobs.await(System.nanoTime() + Duration.ofMinutes(5).toNanos());
  }

  private WritableDisk written(String name) throws IOException {
    WritableDisk disk = images.open(name);
    disk.write(0, new byte[] {1}, 0, 1);
    return disk;
  }

  private List<String> committed() throws IOException {
    return images.list().stream()
        .filter(image -> image.committedAt() != null && image.writtenBytes() == 0)
        .map(LiveImage::name)
        .toList();
  }

  @Test
  void commitsAllDisksOfAVmOnceAWriteIsOld() throws Exception {
    try (WritableDisk _ = written("root");
        WritableDisk _ = images.open("data");
        WritableDisk _ = images.open("other")) {
      calls.set(0);
      poll(INTERVAL.dividedBy(2));
      assertThat(calls).hasValue(0);

      poll(INTERVAL);
      assertThat(committed()).containsExactly("data", "root");

      calls.set(0);
      poll(INTERVAL.multipliedBy(10));
      assertThat(calls).hasValue(0);
    }
  }

  @Test
  void commitsAVmWhoseDiskWasClosed() throws Exception {
    try (WritableDisk _ = written("root");
        WritableDisk _ = written("other")) {
      try (WritableDisk _ = written("data")) {
        poll(Duration.ZERO);
      }
      poll(Duration.ZERO);
      poll(Duration.ZERO);
      assertThat(committed()).containsExactly("data", "root");
    }
  }

  @Test
  void noticesAClientThatCameAndWentBetweenPolls() throws Exception {
    poll(Duration.ZERO);
    written("other").close();
    poll(Duration.ZERO);
    poll(Duration.ZERO);
    assertThat(committed()).containsExactly("other");
  }

  @Test
  void commitsEarlierWritesButNoTemporaryImage() throws Exception {
    images.commit("other", "web", null, Progress.none());
    written("root").close();
    written("data").close();
    images.takeOpened(); // as if an earlier process had written them
    try (TemporaryImage temporary =
            images.createTemporary("edit", new ImageReference("web", 1), null);
        WritableDisk _ = written(temporary.name());
        WritableDisk _ = images.open("data")) {
      poll(Duration.ZERO);
      assertThat(committed()).containsExactly("data", "root");
      poll(INTERVAL);
      assertThat(committed()).containsExactly("data", "root");
    }
  }

  @Test
  void outlastsAnOutageWithOneWarningAndOneMoreLayer() throws Exception {
    try (WritableDisk disk = written("other")) {
      isDown = true;
      for (int hours = 1; hours <= 4; hours++) {
        poll(INTERVAL.multipliedBy(hours));
        disk.write(0, new byte[] {(byte) hours}, 0, 1);
      }
      assertThat(warnings).singleElement().asString().contains("'other'", "not responding");
      assertThat(jobs.delay()).isPositive();
      long id = library.liveRecords().find("other").id();
      try (Stream<Path> layers = Files.list(home.resolve("store/live/" + id + "/layers"))) {
        assertThat(layers).hasSize(2);
      }

      isDown = false;
      poll(INTERVAL.multipliedBy(5));
      poll(INTERVAL.multipliedBy(6));
      assertThat(jobs.delay()).isZero();
      assertThat(committed()).containsExactly("other");
    }
  }

  @Test
  void commitsAVmThatShutDownJustBeforeTheNode() throws Exception {
    try (AutoCommits commits = AutoCommits.start(library, images, INTERVAL, () -> VMS, _ -> {})) {
      written("other").close();
      commits.stopping();
    }
    assertThat(committed()).containsExactly("other");
  }

  @Test
  void leavesAVmThatWaitsForTheRestart() throws Exception {
    WritableDisk disk = written("other");
    try (AutoCommits commits = AutoCommits.start(library, images, INTERVAL, () -> VMS, _ -> {})) {
      commits.stopping();
      disk.close();
    }
    assertThat(committed()).isEmpty();
  }
}
