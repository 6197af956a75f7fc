package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRotationTest {
  @TempDir Path temporary;

  @Test
  void anOpenLibraryDoesNotRecreateTheCatalogUnderTheOldKey() throws IOException {
    KeySource key = () -> Secret.of(new byte[40]);
    Path store = temporary.resolve("store");
    Path disk = Files.writeString(temporary.resolve("disk"), "data");
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    Libraries.createEncrypted(store, options, key.secret()).library().close();
    try (Library server = Libraries.open(store, key)) {
      assertThat(server.keys()).hasSize(2); // unlocks the store before the rotation
      try (Library other = Libraries.open(store, key)) {
        other.rotateKey();
      }
      server.checkIn(CheckInRequest.of(disk, "after"), Progress.none());
      assertThat(server.list()).hasSize(1);
    }
    assertThat(store.resolve("catalog.db")).doesNotExist();
    assertThat(store.resolve("catalog-2.db")).exists();
  }
}
