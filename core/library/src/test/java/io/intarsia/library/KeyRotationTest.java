package io.intarsia.library;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A library that stays open follows another one's key rotation. */
class KeyRotationTest {
  private static final KeySource FIRST = () -> Secret.of("01".repeat(32).getBytes(US_ASCII));
  private static final KeySource SECOND = () -> Secret.of("02".repeat(32).getBytes(US_ASCII));

  @TempDir Path temporary;
  private Path store = Path.of("");

  @BeforeEach
  void create() throws IOException {
    store = temporary.resolve("store");
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    Libraries.createEncrypted(store, options, FIRST.secret()).library().close();
  }

  private void checkIn(Library library, String name) throws IOException {
    Path disk = Files.writeString(temporary.resolve("disk"), name);
    library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  private void replaceFirstKey() throws IOException {
    try (Library other = Libraries.open(store, FIRST)) {
      other.addKey(SECOND.secret());
    }
    try (Library other = Libraries.open(store, SECOND)) {
      other.removeKey(1);
      other.rotateKey();
      checkIn(other, "after");
    }
  }

  @Test
  void anOpenLibraryDoesNotRecreateTheCatalogUnderTheOldKey() throws IOException {
    try (Library server = Libraries.open(store, FIRST)) {
      assertThat(server.keys()).hasSize(2); // unlocks the store before the rotation
      try (Library other = Libraries.open(store, FIRST)) {
        other.rotateKey();
      }
      checkIn(server, "after");
      assertThat(server.list()).hasSize(1);
    }
    assertThat(store.resolve("catalog.db")).doesNotExist();
    assertThat(store.resolve("catalog-2.db")).exists();
  }

  @Test
  void seesChangesAfterRotation() throws IOException {
    try (Library server = Libraries.open(store, FIRST);
        Library other = Libraries.open(store, FIRST)) {
      assertThat(server.list()).isEmpty();
      other.rotateKey();
      checkIn(other, "after");
      assertThat(server.list()).hasSize(1);
    }
  }

  @Test
  void othersSeeTheCommitOfACallThatBeganBeforeTheRotation() throws IOException {
    try (Workspace call = new Workspace(store, FIRST);
        Library other = Libraries.open(store, FIRST)) {
      checkIn(other, "web");
      Catalog before = call.catalog();
      other.rotateKey();
      assertThat(other.list()).hasSize(1);
      long id = before.images().getFirst().id();
      call.commit(null, _ -> VersionRecord.of(new CatalogChange.OwnerChanged(id, "anna.test")));
      assertThat(LocalServices.of(other).images().values())
          .extracting(image -> image.owner())
          .containsExactly("anna.test");
      assertThat(before.images()).as("the call may still read its catalog").hasSize(1);
    }
  }

  @Test
  void deletesTheCatalogThatAKilledRotationLeft() throws IOException {
    try (Library server = Libraries.open(store, FIRST);
        Store killed = Store.open(StoreBackend.of(store), Access.WRITE, FIRST)) {
      checkIn(server, "web");
      killed.keyChanges().rotate();
      assertThat(store.resolve("catalog.db")).exists();
      assertThat(server.list()).hasSize(1);
      assertThat(store.resolve("catalog.db")).doesNotExist();
    }
  }

  @Test
  void obtainsTheKeyAgainOnlyIfItWasRemoved() throws IOException {
    AtomicReference<KeySource> file = new AtomicReference<>(FIRST);
    AtomicInteger reads = new AtomicInteger();
    KeySource source =
        () -> {
          reads.incrementAndGet();
          return Objects.requireNonNull(file.get()).secret();
        };
    try (Library server = Libraries.open(store, source)) {
      server.rotateKey();
      assertThat(server.list()).isEmpty();
      assertThat(reads).hasValue(1);
      file.set(SECOND);
      replaceFirstKey();
      assertThat(server.list()).hasSize(1);
      assertThat(server.rotateKey()).isEqualTo(4);
      checkIn(server, "later");
      assertThat(reads).hasValue(2);
    }
    try (Library other = Libraries.open(store, SECOND)) {
      assertThat(other.list()).hasSize(2);
    }
  }

  @Test
  void failsInsteadOfAnsweringFromTheOldCatalog() throws IOException {
    try (Library server = Libraries.open(store, FIRST)) {
      assertThat(server.list()).isEmpty();
      replaceFirstKey();
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(server::list)
            .isInstanceOf(KeyException.class)
            .hasMessageContaining("it was removed")
            .hasMessageContaining("wrong passphrase or key");
      }
    }
  }
}
