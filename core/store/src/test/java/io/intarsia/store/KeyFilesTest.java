package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.TooNewException;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.session.LocalCoordination;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Choosing between the key file and its copy, and repairing one from the other. */
class KeyFilesTest {
  private static final KeySource KEY = () -> Secret.of(TestKeys.hexadecimal(1));

  @TempDir Path temporary;
  private Path directory = Path.of("");
  private Path keys = Path.of("");
  private Path copy = Path.of("");
  private byte[] beforeRotation = new byte[0];
  private byte[] afterRotation = new byte[0];

  /** Creates a store with a record encrypted under its second data key. */
  @BeforeEach
  void makeStore() throws IOException {
    directory = create("store");
    keys = directory.resolve("keys");
    copy = directory.resolve("keys.copy");
    beforeRotation = Files.readAllBytes(keys);
    rotate();
    afterRotation = Files.readAllBytes(keys);
    try (Store store = open(Access.WRITE)) {
      store.commit(null, records -> records.append(new byte[] {1, 2, 3}));
    }
  }

  private Path create(String name) throws IOException {
    Path created = temporary.resolve(name);
    Store.createEncrypted(StoreBackend.of(created), Samples.SMALL, KEY.secret()).store().close();
    return created;
  }

  private Store open(Access access) throws IOException {
    return Store.open(StoreBackend.of(directory), access, KEY);
  }

  private void rotate() throws IOException {
    try (Store store = open(Access.WRITE)) {
      store.keyChanges().rotate();
    }
  }

  private void assertReadable() throws IOException {
    for (Access access : List.of(Access.READ, Access.WRITE)) {
      try (Store store = open(access)) {
        assertThat(store.records().read(1)).containsExactly(1, 2, 3);
      }
    }
  }

  private List<String> damaged() throws IOException {
    return StoreKeys.open(StoreBackend.of(directory), KEY).check().stream()
        .map(DamagedException::file)
        .toList();
  }

  private List<String> repair() throws IOException {
    return StoreKeys.open(StoreBackend.of(directory), KEY)
        .repair(new DirectoryBlobs(directory, "test"), new LocalCoordination(directory));
  }

  private void assertBothAre(byte[] expected) {
    assertThat(keys).hasBinaryContent(expected);
    assertThat(copy).hasBinaryContent(expected);
  }

  @Test
  void repairsForeignKeyFileFromOtherCopy() throws IOException {
    Path other = create("other");
    for (Path file : List.of(keys, copy)) {
      Files.copy(other.resolve("keys"), file, StandardCopyOption.REPLACE_EXISTING);
      assertReadable();
      assertThat(damaged()).containsExactly(String.valueOf(file.getFileName()));
      assertThat(repair()).containsExactly(String.valueOf(file.getFileName()));
      assertBothAre(afterRotation);
    }
  }

  @Test
  void refusesToOpenIfBothKeyFilesAreForeign() throws IOException {
    Path other = create("other");
    for (Path file : List.of(keys, copy)) {
      Files.copy(other.resolve("keys"), file, StandardCopyOption.REPLACE_EXISTING);
    }
    assertThatThrownBy(() -> open(Access.READ))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("keys is damaged")
        .hasMessageContaining("belongs to a different store");
  }

  @Test
  void repairsOutdatedKeyFileFromNewerCopy() throws IOException {
    Files.write(keys, beforeRotation);
    assertReadable();
    assertThat(keys).hasBinaryContent(beforeRotation);
    assertThat(copy).hasBinaryContent(afterRotation);
    assertThat(StoreKeys.open(StoreBackend.of(directory), KEY).check())
        .singleElement()
        .satisfies(damage -> assertThat(damage).hasMessageContaining("older than its copy"));
    assertThat(repair()).containsExactly("keys");
    assertBothAre(afterRotation);
    assertThat(damaged()).isEmpty();
  }

  /** Starting from the older file would lose the newer data key. */
  @Test
  void rotationStartsFromNewerKeyFile() throws IOException {
    Files.write(keys, beforeRotation);
    rotate();
    assertReadable();
    assertThat(((KeyRing) StoreKeys.open(StoreBackend.of(directory), KEY)).epoch()).isEqualTo(3);
    assertThat(copy).hasSameBinaryContentAs(keys);
  }

  /** Two changes started from the same file, and each result ended up in one of the copies. */
  @Test
  void neverOverwritesDivergedKeyFilesOfSameGeneration() throws IOException {
    Files.write(keys, beforeRotation);
    Files.write(copy, beforeRotation);
    rotate();
    byte[] fork = Files.readAllBytes(keys);
    Files.write(keys, afterRotation);
    assertReadable();
    assertThat(damaged()).containsExactly("keys.copy");
    assertThat(repair()).isEmpty();
    assertThatThrownBy(this::rotate).isInstanceOf(DamagedException.class);
    assertThat(keys).hasBinaryContent(afterRotation);
    assertThat(copy).hasBinaryContent(fork);
  }

  /** An attacker with write access but no key raises the generation number. */
  @Test
  void rejectsForgedGeneration() throws IOException {
    byte[] forged = beforeRotation.clone();
    LittleEndian.put64(forged, 32, 1000);
    LittleEndian.put64(forged, 56, TwinCrc.of(forged, 0, 56));
    LittleEndian.put64(forged, forged.length - 8, TwinCrc.of(forged, 0, forged.length - 8));
    for (Path file : List.of(keys, copy)) {
      Files.write(file, forged);
      assertReadable();
      assertThat(damaged()).containsExactly(String.valueOf(file.getFileName()));
      assertThat(repair()).containsExactly(String.valueOf(file.getFileName()));
      assertBothAre(afterRotation);
    }
  }

  @Test
  void preservesKeyFileOfNewerFormatAndUsesOtherCopy() throws IOException {
    byte[] newer = afterRotation.clone();
    newer[8] = 2;
    LittleEndian.put64(newer, 56, TwinCrc.of(newer, 0, 56));
    for (Path file : List.of(keys, copy)) {
      Files.write(file, newer);
      assertReadable();
      assertThat(damaged()).containsExactly(String.valueOf(file.getFileName()));
      assertThat(repair()).isEmpty();
      assertThatThrownBy(this::rotate).isInstanceOf(TooNewException.class);
      assertThat(file).hasBinaryContent(newer);
      Files.write(file, afterRotation);
    }
  }

  @Test
  void repairsKeyFileWithCorruptVersionField() throws IOException {
    for (Path file : List.of(keys, copy)) {
      byte[] flipped = afterRotation.clone();
      flipped[8] ^= 2;
      Files.write(file, flipped);
      assertReadable();
      assertThat(repair()).containsExactly(String.valueOf(file.getFileName()));
      assertBothAre(afterRotation);
    }
  }

  /** Without a header, the store ID is unknown, and there are no other keys to try. */
  @Test
  void acceptsKeyFilesIfStoreHeaderIsTruncated() throws IOException {
    byte[] header = Files.readAllBytes(directory.resolve("store"));
    Files.write(directory.resolve("store"), Arrays.copyOf(header, 10));
    assertThat(damaged()).isEmpty();
  }
}
