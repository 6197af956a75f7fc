package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted stores also send and receive only deltas, although their fingerprints are keyed. */
@Tag("slow")
class EncryptedPushTest {
  private static final long MAX_DELTA_BYTES = 160_000;

  @TempDir static Path disks = Path.of("");
  @TempDir Path directory = Path.of("");

  @BeforeAll
  static void makeDisks() throws IOException {
    Stores.makeDisks(disks);
  }

  private Library encrypted(String name) throws IOException {
    return Libraries.createEncrypted(
            directory.resolve(name),
            StoreOptions.ofChunkSize(1 << 16),
            Secret.of(TestKeys.hexadecimal(1)))
        .library();
  }

  private Library plain(String name) throws IOException {
    return Libraries.create(directory.resolve(name), 1 << 16);
  }

  @Test
  void pushesDeltasToAndFromAnEncryptedStore() throws IOException {
    try (Library plain = plain("plain");
        Library encrypted = encrypted("encrypted");
        Library back = plain("back")) {
      Stores.checkIn(plain, disks.resolve("v1"), "base", null, "first");
      Stores.checkIn(plain, disks.resolve("v2"), "base", null, "second");
      Stores.push(plain, "base@1", encrypted);
      assertThat(Stores.push(plain, "base@2", encrypted).sentBytes()).isLessThan(MAX_DELTA_BYTES);
      Stores.assertStored(encrypted, "base@2", disks.resolve("v2"));
      Stores.push(encrypted, "base@1", back);
      assertThat(Stores.push(encrypted, "base@2", back).sentBytes()).isLessThan(MAX_DELTA_BYTES);
      Stores.assertStored(back, "base@2", disks.resolve("v2"));
      assertThat(back.versions("base").getLast().id())
          .isEqualTo(plain.versions("base").getLast().id());
    }
  }

  @Test
  void otherStoresRecognizeVersionsOfAnEncryptedStore() throws IOException {
    try (Library plain = plain("plain");
        Library one = encrypted("one");
        Library two = encrypted("two")) {
      Stores.checkIn(plain, disks.resolve("v1"), "base", null, "first");
      Stores.checkIn(one, disks.resolve("v1"), "base", null, "first");
      Stores.checkIn(one, disks.resolve("v2"), "derived", new ImageReference("base", 1), "");
      assertThat(
              LibraryServices.of(one)
                  .transfer()
                  .offer(new ImageReference("base", 1))
                  .version()
                  .id())
          .isEqualTo(plain.versions("base").getFirst().id());
      Stores.push(one, "base", two);
      assertThat(Stores.push(one, "derived", two).sentBytes()).isLessThan(MAX_DELTA_BYTES);
      assertThat(Stores.push(one, "derived", plain).sentBytes()).isLessThan(MAX_DELTA_BYTES);
      Stores.assertStored(two, "derived", disks.resolve("v2"));
      Stores.assertStored(plain, "derived", disks.resolve("v2"));
    }
  }
}
