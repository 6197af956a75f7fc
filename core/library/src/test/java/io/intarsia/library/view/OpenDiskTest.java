package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenDiskTest {
  private static final int SIZE = 6_000_000;

  @TempDir private Path temporary;
  private final Random random = Seeded.fixed();
  private final byte[] disk = Seeded.disk(random, SIZE);
  private Path store;

  @BeforeEach
  void storeOneDisk() throws IOException {
    store = temporary.resolve("store");
    Path file = Files.write(temporary.resolve("disk"), disk);
    try (Library library = Libraries.create(store, 16 << 10)) {
      library.checkIn(CheckInRequest.of(file, "image"), Progress.none());
    }
  }

  private static ByteSource open(Library library) throws IOException {
    return library.openDisk(new ImageReference("image", 1), 0);
  }

  private void removeAndCollect() throws IOException {
    try (Library other = Libraries.open(store)) {
      other.changeSettings(settings -> settings.withUndeleteDays(0));
      other.remove(new ImageReference("image", 1), false);
      other.gc(false, Progress.none());
      other.gc(false, Progress.none());
    }
  }

  private boolean hasPacks() throws IOException {
    try (var files = Files.walk(store.resolve("packs"))) {
      return files.anyMatch(file -> file.toString().endsWith(".pack"));
    }
  }

  @Test
  void gcDeletesNothingThatAnOpenDiskNeeds() throws IOException {
    try (Library library = Libraries.open(store)) {
      ByteSource first = open(library);
      ByteSource second = open(library);
      library.close();
      first.close();
      removeAndCollect();
      assertThat(second.read(0, SIZE)).isEqualTo(disk);
      second.close();
    }
    try (Library library = Libraries.open(store)) {
      library.gc(false, Progress.none());
    }
    assertThat(hasPacks()).isFalse();
  }

  @Test
  void severalThreadsReadAtRandomOffsets() throws Exception {
    try (Library library = Libraries.open(store);
        ByteSource opened = open(library);
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      assertThat(opened.size()).isEqualTo(SIZE);
      List<Future<?>> reads = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        int from = random.nextInt(SIZE);
        int length = random.nextInt(Math.min(100_000, SIZE - from));
        reads.add(
            threads.submit(() -> {
              assertThat(opened.read(from, length))
                  .isEqualTo(Arrays.copyOfRange(disk, from, from + length));
              return null;
            }));
      }
      for (Future<?> read : reads) {
        read.get();
      }
    }
  }

  @Test
  void rejectsReadsAfterClose() throws IOException {
    try (Library library = Libraries.open(store)) {
      ByteSource closed = open(library);
      closed.close();
      closed.close();
      assertThatThrownBy(() -> closed.read(0, 1)).isInstanceOf(ClosedChannelException.class);
      assertThatThrownBy(() -> closed.nextData(0)).isInstanceOf(ClosedChannelException.class);
      try (ByteSource again = open(library)) {
        assertThat(again.read(0, 100)).isEqualTo(Arrays.copyOf(disk, 100));
      }
    }
  }

  @Test
  void rejectsMissingDisksWithoutLeakingASession() throws IOException {
    try (Library library = Libraries.open(store)) {
      assertThatThrownBy(() -> library.openDisk(new ImageReference("image", 1), 1))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("it has 1, numbered from d0");
      assertThatThrownBy(() -> library.openDisk(new ImageReference("other", null), 0))
          .isInstanceOf(NoSuchVersionException.class);
    }
    removeAndCollect();
    assertThat(hasPacks()).as("a failed open must not leak a session").isFalse();
  }

  @Test
  void opensARemovedVersionByIdUntilGc() throws IOException {
    try (Library library = Libraries.open(store)) {
      String id = library.versions("image").getFirst().id();
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      library.remove(new ImageReference("image", 1), false);
      try (ByteSource opened = library.openDisk(id, 0)) {
        assertThat(opened.read(0, SIZE)).isEqualTo(disk);
      }
      library.gc(false, Progress.none());
      assertThatThrownBy(() -> library.openDisk(id, 0))
          .isInstanceOf(NoSuchVersionException.class)
          .hasMessageContaining(id);
      assertThatThrownBy(() -> library.openDisk("image@1", 0))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("64 hexadecimal digits");
    }
  }
}
