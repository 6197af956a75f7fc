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
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.KeyException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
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
  void aRunningCheckInAddsNothingToAPackUnderTheOldKey() throws IOException {
    Random random = new Random(1);
    try (Store writing = Store.open(StoreBackend.of(store), Access.WRITE, FIRST);
        Inserter inserter = writing.inserter(Runnable::run);
        Library other = Libraries.open(store, FIRST)) {
      addMebibyte(inserter, random);
      other.rotateKey();
      other.reencrypt(Progress.none());
      assertThat(bytesUnderFirstKey()).as("the unfinished pack").isPositive();
      addMebibyte(inserter, random);
      addMebibyte(inserter, random);
      assertThat(bytesUnderFirstKey()).isLessThan(5 << 18);
      inserter.seal();
      assertThat(bytesUnderFirstKey()).isZero();
    }
  }

  private static void addMebibyte(Inserter inserter, Random random) throws IOException {
    byte[] chunk = new byte[4096];
    for (int i = 0; i < 256; i++) {
      random.nextBytes(chunk);
      inserter.putChunk(
          inserter.fingerprints().ofChunk(chunk, 0, chunk.length), chunk, 0, chunk.length);
    }
  }

  /** The size of the largest pack under the first data key, whether finished or not. */
  private long bytesUnderFirstKey() throws IOException {
    byte[] header = "INTSEAL\n\1\0\0\0\1\0\0\0".getBytes(US_ASCII);
    long largest = 0;
    for (File file : files(store.toFile()).toList()) {
      try (InputStream in = Files.newInputStream(file.toPath())) {
        if (Arrays.equals(in.readNBytes(header.length), header)) {
          largest = Math.max(largest, file.length());
        }
      } catch (NoSuchFileException e) {
        // a pack that is being finished
      }
    }
    return largest;
  }

  /** Skips the files whose locks this process would lose by closing them. */
  private static Stream<File> files(File directory) {
    return Stream.of(Objects.requireNonNull(directory.listFiles()))
        .filter(file -> !file.getName().matches("locks|sessions|catalog.*"))
        .flatMap(file -> file.isDirectory() ? files(file) : Stream.of(file));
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
