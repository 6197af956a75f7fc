package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.StoreGcResult;
import io.intarsia.store.repair.CondemnedReset;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gc still waits for readers after a corrupt {@code condemned} file was reset. */
class CondemnedResetTest {
  @TempDir Path directory;

  @Test
  void gcWaitsForReadersAfterResetDuringSpooling() throws IOException {
    ModelLibrary library = new ModelLibrary(1);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      library.checkIn(store);
    }
    try (Store reader = Store.open(directory, Access.READ)) {
      library.check(reader);
      resetWhileImageIsSpooled();
      library.removeAll();
      StoreGcResult whileReading = gc(library);
      assertThat(whileReading.freedBytes()).isZero();
      assertThat(whileReading.waitingBytes()).isPositive();
    }
    assertThat(gc(library).freedBytes()).isPositive();
  }

  private void resetWhileImageIsSpooled() throws IOException {
    try (Store store = Store.open(directory, Access.WRITE);
        TemporaryFile spooled = store.temporaryFile("image")) {
      assertThat(spooled.path()).doesNotExist();
      Files.write(directory.resolve(Condemned.KEY), new byte[5]);
      CondemnedReset.run(StoreBackend.of(directory), StoreKeys.none());
      RebuildIndex.run(StoreBackend.of(directory));
    }
  }

  /** Repairs by older releases wrote such epochs. */
  @ParameterizedTest
  @ValueSource(longs = {Long.MAX_VALUE, Long.MIN_VALUE, -1})
  void reportsAndResetsOutOfRangeEpoch(long epoch) throws IOException {
    Store.create(directory, Samples.SMALL).close();
    BlobStore blobs = new DirectoryBlobs(directory, "test");
    new Condemned(epoch, Map.of()).write(blobs);
    assertThatThrownBy(() -> Condemned.read(blobs)).isInstanceOf(DamagedException.class);
    CondemnedReset.run(StoreBackend.of(directory), StoreKeys.none());
    assertThat(Condemned.read(blobs).epoch()).isEqualTo(1);
  }

  private StoreGcResult gc(ModelLibrary library) throws IOException {
    try (Store store = Store.open(directory, Access.WRITE)) {
      return Gc.run(store, library);
    }
  }
}
