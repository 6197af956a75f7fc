package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexMergingTest {
  private static final int MERGE_THRESHOLD = 6;

  @TempDir private Path temporary;

  /** Creates a store and adds two index segments per round. */
  private Path store(String name, ModelLibrary library, int rounds) throws IOException {
    Path directory = temporary.resolve(name);
    Store.create(directory, Samples.SMALL).close();
    Random random = new Random(5);
    for (int i = 0; i < rounds; i++) {
      try (Store store = Store.open(directory, Access.WRITE);
          Inserter inserter = store.inserter()) {
        library.checkIn(store, random);
        byte[] chunk = new byte[50];
        random.nextBytes(chunk);
        inserter.putChunk(Samples.fingerprint(chunk), chunk, 0, chunk.length);
        inserter.seal();
      }
    }
    return directory;
  }

  private static long segments(Path directory) throws IOException {
    try (var files = Files.list(directory.resolve("index"))) {
      return files.count();
    }
  }

  @Test
  void mergesSegmentsDuringCheckIns() throws IOException {
    ModelLibrary library = new ModelLibrary(3);
    Path directory = store("store", library, 30);
    assertThat(segments(directory)).isLessThan(2 * MERGE_THRESHOLD);
    try (Store store = Store.open(directory, Access.WRITE)) {
      store.inserter().close();
      library.check(store);
    }
    assertThat(segments(directory)).isLessThan(MERGE_THRESHOLD);
    assertThat(
            Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (done, of) -> {})
                .damaged())
        .isEmpty();
  }

  @Test
  void mergeKilledAtAnyOperationLosesNothing() throws IOException {
    boolean failed = true;
    for (int crashAfter = 0; failed; crashAfter++) {
      ModelLibrary library = new ModelLibrary(3);
      Path directory = store("store" + crashAfter, library, MERGE_THRESHOLD / 2);
      assertThat(segments(directory)).isEqualTo(MERGE_THRESHOLD);
      FailingLocation backend = new FailingLocation(directory, crashAfter, crashAfter % 2 == 0);
      try (Store store = Store.open(backend, Access.WRITE, StoreKeys.none())) {
        store.inserter().close();
      } catch (IOException e) {
        assertThat(e).hasMessageMatching("killed|dead");
      }
      failed = backend.hasFailed();
      if (!failed) {
        assertThat(segments(directory))
            .as("segments after a whole merge")
            .isLessThan(MERGE_THRESHOLD);
        assertThat(crashAfter).as("merges that were killed").isPositive();
      }
      try (Store store = Store.open(directory, Access.WRITE)) {
        store.inserter().close();
        library.check(store);
      }
      assertThat(segments(directory)).isLessThan(MERGE_THRESHOLD);
      assertThat(
              Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (done, of) -> {})
                  .damaged())
          .isEmpty();
    }
  }
}
