package io.intarsia.library.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies a store's directory during check-ins, in the order that docs/guides/backup-store.md
 * prescribes.
 */
class CopiedStoreTest {
  private static final int COPIES = 3;
  private static final String COPIED_FIRST = "records";
  private static final List<String> EXCLUDED = List.of("catalog", "sessions/", "tmp/");

  @TempDir Path directory = Path.of("");

  @Test
  void copyContainsAllVersionsThatExistedAtItsStart() throws Exception {
    Path store = directory.resolve("store");
    AtomicBoolean running = new AtomicBoolean(true);
    try (Library library = Libraries.create(store, 1 << 16);
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      checkIn(library, 0);
      Future<Integer> writing =
          threads.submit(() -> {
            int seed = 1;
            while (running.get()) {
              checkIn(library, seed++);
            }
            return seed;
          });
      try {
        for (int i = 0; i < COPIES; i++) {
          int versions = library.versions("disk").size();
          Path copy = directory.resolve("copy" + i);
          while (!tryCopy(store, copy.resolveSibling("copying"))) {
            delete(copy.resolveSibling("copying"));
          }
          Files.move(copy.resolveSibling("copying"), copy);
          assertIntact(copy, versions);
        }
      } finally {
        running.set(false);
      }
      assertThat(writing.get()).isPositive();
    }
  }

  private void checkIn(Library library, int seed) throws IOException {
    byte[] disk = new byte[1 << 18];
    new Random(seed).nextBytes(disk);
    Path file = Files.write(directory.resolve("disk"), disk);
    library.checkIn(CheckInRequest.of(file, "disk"), Progress.none());
  }

  /** Returns false if a file vanished, for example because index segments were merged. */
  private static boolean tryCopy(Path store, Path copy) throws IOException {
    try {
      copy(store, copy, name -> name.startsWith(COPIED_FIRST));
      copy(store, copy, name -> !name.startsWith(COPIED_FIRST));
      return true;
    } catch (NoSuchFileException e) {
      return false;
    } catch (UncheckedIOException e) {
      assertThat(e).hasCauseInstanceOf(NoSuchFileException.class);
      return false;
    }
  }

  private static void delete(Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(copy)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static void copy(Path store, Path copy, Predicate<String> wanted) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(store)) {
      files = all.toList();
    }
    for (Path file : files) {
      String name = store.relativize(file).toString();
      if (wanted.test(name) && EXCLUDED.stream().noneMatch(name::startsWith)) {
        Path to = copy.resolve(name);
        if (Files.isDirectory(file)) {
          Files.createDirectories(to);
        } else {
          Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private static void assertIntact(Path copy, int versions) throws IOException {
    try (Library library = Libraries.open(copy)) {
      assertThat(library.versions("disk")).hasSizeGreaterThanOrEqualTo(versions);
      assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
      library.gc(false, Progress.none());
      assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
    }
  }
}
