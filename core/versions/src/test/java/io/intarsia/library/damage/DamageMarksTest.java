package io.intarsia.library.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.VersionId;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreException;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamageMarksTest {
  private static final StoreOptions OPTIONS = new StoreOptions(4 << 10, 16 << 10, 64 << 10, 3);
  private static final DamageMarks MARKS =
      new DamageMarks(
          Set.of(new PackId(5, 1), new PackId(-9, 70_000)),
          Map.of(new VersionId(1, 3), 12L, new VersionId(2, 1), 1L));

  @TempDir Path temporary;

  @Test
  void persistsMarksAndDeletesTheFileWhenEmpty() throws IOException {
    Path directory = temporary.resolve("store");
    Store.create(directory, OPTIONS).close();
    StoreKeys keys = StoreKeys.none();
    assertThat(DamageMarks.read(StoreBackend.of(directory), keys)).isEqualTo(DamageMarks.NONE);
    MARKS.write(StoreBackend.of(directory), keys);
    assertThat(DamageMarks.read(StoreBackend.of(directory), keys)).isEqualTo(MARKS);
    assertThat(MARKS.lost(new VersionId(1, 3))).isEqualTo(12);
    assertThat(MARKS.lost(new VersionId(1, 4))).isZero();
    DamageMarks.NONE.write(StoreBackend.of(directory), keys);
    assertThat(directory.resolve(DamageMarks.KEY)).doesNotExist();
  }

  @Test
  void encryptsMarksInAnEncryptedStore() throws IOException {
    Path directory = temporary.resolve("store");
    StoreKeys keys;
    try (Store store =
        Store.createEncrypted(
                StoreBackend.of(directory), OPTIONS, Secret.of(TestKeys.hexadecimal(1)))
            .store()) {
      keys = store.parts().keys();
    }
    MARKS.write(StoreBackend.of(directory), keys);
    assertThat(DamageMarks.read(StoreBackend.of(directory), keys)).isEqualTo(MARKS);
    byte[] stored = Files.readAllBytes(directory.resolve(DamageMarks.KEY));
    assertThat(new String(stored, StandardCharsets.ISO_8859_1)).doesNotContain("INTDAMG");
    // Marks written without the key are ignored.
    Files.write(directory.resolve(DamageMarks.KEY), MARKS.encode());
    assertThat(DamageMarks.read(StoreBackend.of(directory), keys)).isEqualTo(DamageMarks.NONE);
  }

  @Test
  void rejectsCorruptOrTruncatedMarks() {
    byte[] intact = MARKS.encode();
    for (int at = 0; at < intact.length; at++) {
      byte[] damaged = intact.clone();
      damaged[at] ^= 1;
      assertThatThrownBy(() -> DamageMarks.decode(damaged)).isInstanceOf(StoreException.class);
      byte[] truncated = Arrays.copyOf(intact, at);
      assertThatThrownBy(() -> DamageMarks.decode(truncated)).isInstanceOf(StoreException.class);
    }
  }
}
