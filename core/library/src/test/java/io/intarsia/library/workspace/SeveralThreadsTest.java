package io.intarsia.library.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedding program uses one library from several threads. */
class SeveralThreadsTest {
  private static final int WRITERS = 3;
  private static final int ROUNDS = 4;
  private static final int DISK_BYTES = 4 << 20;

  @TempDir private Path temporary;

  @Test
  void concurrentCallsDoNotInterfere() throws Exception {
    Shell.run(
        temporary,
        "mkdir tree; echo content > tree/file; truncate -s 4M disk; mke2fs -q -t ext4 -d tree"
            + " disk");
    byte[] disk = Files.readAllBytes(temporary.resolve("disk"));
    long seed = Seeded.fixed().nextLong();
    AtomicBoolean done = new AtomicBoolean();
    try (Library library = Libraries.create(temporary.resolve("store"), 16 << 10);
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS + 1)) {
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      Future<?> collector =
          threads.submit(() -> {
            while (!done.get()) {
              library.gc(false, Progress.none());
            }
            return null;
          });
      List<Future<?>> writers = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        String name = "image-" + i;
        Random random = new Random(seed + i);
        writers.add(
            threads.submit(() -> {
              runWorkload(library, name, disk.clone(), random);
              return null;
            }));
      }
      try {
        for (Future<?> writer : writers) {
          writer.get();
        }
      } finally {
        done.set(true);
      }
      collector.get();
      assertThat(library.list()).hasSize(WRITERS);
      assertThat(library.verify(new VerifyRequest(100, false), Progress.none()).damaged())
          .isEmpty();
    }
  }

  private void runWorkload(Library library, String name, byte[] disk, Random random)
      throws IOException {
    Path file = temporary.resolve(name);
    for (int version = 1; version <= ROUNDS; version++) {
      byte[] change = Seeded.bytes(random, 100_000);
      System.arraycopy(change, 0, disk, DISK_BYTES - change.length, change.length);
      library.checkIn(CheckInRequest.of(Files.write(file, disk), name), Progress.none());
      assertThat(library.list()).extracting(ImageSummary::name).contains(name);
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      library.cat(PathReference.parse(name + ":/file"), content);
      assertThat(content.toString(StandardCharsets.UTF_8)).isEqualTo("content\n");
      try (ByteSource opened = library.openDisk(new ImageReference(name, version), 0)) {
        if (version > 1) {
          library.remove(new ImageReference(name, version - 1), false);
        }
        assertThat(opened.read(0, DISK_BYTES)).isEqualTo(disk);
      }
    }
  }
}
