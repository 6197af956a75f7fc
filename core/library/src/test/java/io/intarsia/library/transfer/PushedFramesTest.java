package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transfer compresses far more data together than fits into a frame of the destination. */
class PushedFramesTest {
  private static final int FILE_BYTES = 512 << 10;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {64 << 10, 256 << 10})
  void changedFilesAmongNewOnesStayDeltas(int chunkSizeOfSource) throws IOException {
    makeDisks();
    Path store = directory.resolve("to");
    try (Library from = Libraries.create(directory.resolve("from"), chunkSizeOfSource);
        Library to = Libraries.create(store, 64 << 10)) {
      for (int version = 1; version <= 2; version++) {
        Stores.checkIn(from, directory.resolve("v" + version), "web", null, "update");
        Stores.push(from, "web@" + version, to);
      }
      assertThat(StoreBackend.of(store).storedBytes(PackLayout.PREFIX))
          .isBetween(3L * FILE_BYTES, 3L * FILE_BYTES + 50_000);

      to.optimize(List.of(), false, Progress.none());
      assertThat(to.optimize(List.of(), false, Progress.none()).gc().rewrittenPacks()).isZero();
    }
  }

  private void makeDisks() throws IOException {
    Random random = new Random(1);
    byte[] bytes = new byte[FILE_BYTES];
    for (String name : List.of("a", "b", "c")) {
      random.nextBytes(bytes);
      Files.write(directory.resolve(name), bytes);
    }
    Shell.run(
        directory,
        """
        mkdir 1 2; cp a c 1; cp b 2
        for file in a c; do { echo shifted; cat $file; } >2/$file; done
        for v in 1 2; do mke2fs -q -t ext4 -b 4096 -O ^has_journal -d $v v$v 4m; done
        """);
  }
}
