package io.intarsia.library.derived;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.fixture.Seeded;
import io.intarsia.store.Access;
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerivedFactsTest {
  private static final String KIND = "words-1";
  private static final StoreOptions OPTIONS = new StoreOptions(4 << 10, 16 << 10, 64 << 10, 3);

  @TempDir Path temporary;
  private final Random random = Seeded.random();

  /** Two instances of the store save alternately, which forces files to be merged. */
  @Test
  void mergesFactsOfSeveralWritersAndDropsOrphans() throws IOException {
    Path directory = temporary.resolve("store");
    Store.create(directory, OPTIONS).close();
    List<Fingerprint> contents = new ArrayList<>();
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      for (int i = 0; i < 30; i++) {
        contents.add(put(inserter, store));
      }
      inserter.seal();
    }
    Fingerprint orphan = Fingerprint.ofChunk(new byte[1], 0, 1);
    try (Store one = Store.open(directory, Access.WRITE);
        Store other = Store.open(directory, Access.WRITE)) {
      DerivedFacts[] facts = {new DerivedFacts(one, true), new DerivedFacts(other, true)};
      facts[0].put(orphan, KIND, new byte[] {1});
      for (int i = 0; i < contents.size(); i++) {
        DerivedFacts current = facts[i % 2];
        current.put(contents.get(i), KIND, fact(i));
        assertThat(current.find(contents.get(i), KIND)).isEqualTo(fact(i));
        current.save();
      }
    }
    assertThat(files(directory)).hasSizeBetween(1, 16);
    try (Store store = Store.open(directory, Access.READ)) {
      DerivedFacts facts = new DerivedFacts(store, false);
      for (int i = 0; i < contents.size(); i++) {
        assertThat(facts.find(contents.get(i), KIND)).isEqualTo(fact(i));
      }
      assertThat(facts.find(contents.getFirst(), "other")).isNull();
      assertThat(facts.find(orphan, KIND)).isNull();
    }
  }

  /** In a cluster, each read of the file would be a request to the bucket. */
  @Test
  void loadsAFileWhoseFactsAreReadOneAfterAnother() throws IOException {
    Path directory = temporary.resolve("store");
    try (Store store = Store.create(directory, OPTIONS)) {
      DerivedFacts facts = new DerivedFacts(store, true);
      List<Fingerprint> ids = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        ids.add(Fingerprint.ofChunk(new byte[] {(byte) i}, 0, 1));
        facts.put(ids.get(i), KIND, new byte[] {(byte) i});
      }
      facts.save();
      for (int i = 0; i < ids.size(); i++) {
        assertThat(facts.find(ids.get(i), KIND)).containsExactly(i);
        if (i == 1) {
          Files.delete(files(directory).getFirst());
        }
      }
    }
  }

  /** Saves facts one at a time, as check-ins do. */
  @Test
  void rewritesAFactAtMostOncePerDoubling() throws IOException {
    int doublings = 8;
    Path directory = temporary.resolve("store");
    try (Store store = Store.create(directory, OPTIONS)) {
      List<Fingerprint> contents = new ArrayList<>();
      try (Inserter inserter = store.inserter()) {
        while (contents.size() < 1 << doublings) {
          contents.add(put(inserter, store));
        }
        inserter.seal();
      }
      DerivedFacts facts = new DerivedFacts(store, true);
      Map<Path, Long> written = new HashMap<>();
      for (Fingerprint content : contents) {
        facts.put(content, KIND, new byte[1000]);
        facts.save();
        files(directory).forEach(file -> written.put(file, file.toFile().length()));
      }
      assertThat(written.values().stream().mapToLong(Long::longValue).sum())
          .isLessThan(contents.size() * 1000L * doublings);
      assertThat(files(directory)).hasSizeLessThanOrEqualTo(doublings + 1);
      for (Fingerprint content : contents) {
        assertThat(facts.find(content, KIND)).hasSize(1000);
      }
    }
  }

  @Test
  void treatsCorruptOrDeletedFilesAsCacheMisses() throws IOException {
    Path directory = temporary.resolve("store");
    try (Store store = Store.create(directory, OPTIONS)) {
      Fingerprint id = Fingerprint.ofChunk(new byte[1], 0, 1);
      DerivedFacts facts = new DerivedFacts(store, true);
      facts.put(id, KIND, fact(1));
      facts.save();
      Path file = files(directory).getFirst();
      byte[] bytes = Files.readAllBytes(file);
      for (int i = 0; i < bytes.length; i++) {
        byte[] changed = bytes.clone();
        changed[i] ^= 1;
        Files.write(file, changed);
        assertThat(new DerivedFacts(store, false).find(id, KIND)).as("byte " + i).isNull();
        Files.write(file, Arrays.copyOf(bytes, i));
        assertThat(new DerivedFacts(store, false).find(id, KIND)).isNull();
      }
      Files.delete(file);
      assertThat(facts.find(id, KIND)).isNull();
      facts.put(id, KIND, fact(2));
      facts.save();
      assertThat(new DerivedFacts(store, false).find(id, KIND)).isEqualTo(fact(2));
    }
  }

  @Test
  void encryptsFactsInAnEncryptedStore() throws IOException {
    Path directory = temporary.resolve("store");
    Secret secret = Secret.of(TestKeys.hexadecimal(1));
    Fingerprint id = Fingerprint.ofChunk(new byte[1], 0, 1);
    byte[] fact = "openssl".getBytes(StandardCharsets.UTF_8);
    try (Store store = Store.createEncrypted(StoreBackend.of(directory), OPTIONS, secret).store()) {
      DerivedFacts facts = new DerivedFacts(store, true);
      facts.put(id, KIND, fact);
      facts.save();
    }
    assertThat(files(directory))
        .hasSize(1)
        .allSatisfy(file ->
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .doesNotContain("openssl"));
    try (Store store =
        Store.open(StoreBackend.of(directory), Access.READ, (KeySource) () -> secret)) {
      assertThat(new DerivedFacts(store, false).find(id, KIND)).isEqualTo(fact);
    }
  }

  private Fingerprint put(Inserter inserter, Store store) throws IOException {
    byte[] chunk = Seeded.bytes(random, 4096);
    Fingerprint id = store.fingerprints().ofChunk(chunk, 0, chunk.length);
    inserter.putChunk(id, chunk, 0, chunk.length);
    return id;
  }

  private static byte[] fact(int number) {
    return ("fact " + number).getBytes(StandardCharsets.UTF_8);
  }

  private static List<Path> files(Path store) throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("search"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
