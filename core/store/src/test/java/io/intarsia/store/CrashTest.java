package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a process at each of its operations in turn. */
@Tag("variants")
class CrashTest {
  @TempDir Path temporary;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void committedVersionsSurviveCrashAtAnyOperation(boolean completesLastOperation)
      throws IOException {
    for (int crashAfter = 0; ; crashAfter++) {
      Path directory = temporary.resolve("store" + crashAfter);
      ModelLibrary library = new ModelLibrary(crashAfter % 3);
      try (Store store = Store.create(directory, Samples.SMALL)) {
        library.checkIn(store);
        library.checkIn(store);
        library.checkIn(store);
      }
      FailingLocation backend = new FailingLocation(directory, crashAfter, completesLastOperation);
      runUntilCrash(backend, library);
      recover(directory, library);
      if (!backend.hasFailed()) {
        assertThat(crashAfter).isGreaterThan(40);
        return;
      }
    }
  }

  private static void runUntilCrash(StoreBackend backend, ModelLibrary library) {
    try (Store store = Store.open(backend, Access.WRITE, StoreKeys.none())) {
      library.checkIn(store, new Random(1));
      library.removeOne();
      library.removeOne();
      Gc.run(store, library);
      library.checkIn(store, new Random(2));
    } catch (IOException e) {
      assertThat(e).hasMessageMatching("killed|dead");
    }
  }

  private static void recover(Path directory, ModelLibrary library) throws IOException {
    try (Store store = Store.open(directory, Access.WRITE)) {
      library.recover(store);
      library.check(store);
      library.checkIn(store, new Random(1));
      library.checkIn(store, new Random(3));
      library.check(store);
    }
    for (int round = 0; round < 2; round++) {
      try (Store store = Store.open(directory, Access.WRITE)) {
        Gc.run(store, library);
        library.check(store);
        library.checkIn(store, new Random(round));
      }
    }
    library.removeAll();
    try (Store store = Store.open(directory, Access.WRITE)) {
      Gc.run(store, library);
      library.checkIn(store, new Random(1));
      library.check(store);
    }
    assertThat(
            Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (done, of) -> {})
                .damaged())
        .isEmpty();
    try (var left = Files.list(directory.resolve("tmp"))) {
      assertThat(left).isEmpty();
    }
  }
}
