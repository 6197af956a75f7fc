package io.intarsia.store.crypt;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.ForwardingBlobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.LocalCoordination;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adding, removing and rotating keys keeps the data readable with the remaining keys. */
@Tag("slow")
class KeyChangesTest {
  @TempDir Path directory;

  private final MemoryBlobs raw = new MemoryBlobs();
  private Coordination coordination;
  private String recoveryKey;

  @BeforeEach
  void create() throws IOException {
    Files.createDirectories(directory.resolve("locks"));
    coordination = new LocalCoordination(directory);
    recoveryKey =
        KeyChanges.create(raw, FileSystems.getDefault(), new byte[16], random(1)).recoveryKey();
  }

  private static Secret random(int number) throws KeyException {
    return Secret.of(TestKeys.hexadecimal(number));
  }

  private static Secret passphrase(String words) throws KeyException {
    return Secret.of(words.getBytes(UTF_8));
  }

  private static Secret rawSecret(String words) {
    return new Secret(words.getBytes(UTF_8), false, null);
  }

  private KeyRing open(Secret secret) throws IOException {
    return (KeyRing) StoreKeys.open(raw, () -> secret);
  }

  private KeyChanges changes(KeyRing keys) {
    return new KeyChanges(keys, raw, coordination);
  }

  private void write(KeyRing keys, String name, String text) throws IOException {
    Blobs.write(keys.blobs(raw), name, text.getBytes(UTF_8));
  }

  private String read(KeyRing keys, String name) throws IOException {
    return new String(Blobs.readAll(keys.blobs(raw), name, 1000), UTF_8);
  }

  @Test
  void opensWithAnyOfItsKeysAndNoOther() throws IOException {
    KeyRing first = open(random(1));
    write(first, "records/1.rec", "old");
    assertThat(changes(first).add(passphrase("correct horse"))).isEqualTo(3);
    assertThat(read(open(passphrase("correct horse\n")), "records/1.rec")).isEqualTo("old");
    assertThat(read(open(passphrase(recoveryKey + "\r\n")), "records/1.rec")).isEqualTo("old");
    assertThatThrownBy(() -> open(random(2)))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("wrong");
    assertThatThrownBy(() -> open(passphrase("correct horsf"))).isInstanceOf(KeyException.class);
    assertThatThrownBy(() -> StoreKeys.open(raw, KeySource.NONE)).isInstanceOf(KeyException.class);
    assertThat(changes(first).list())
        .extracting(key -> key.id() + " " + key.kind() + " " + key.isOpening())
        .containsExactly("1 random true", "2 recovery false", "3 passphrase false");
  }

  @Test
  void acceptsTheRecoveryKeyInAnyGrouping() throws IOException {
    String digits = recoveryKey.replace("-", "");
    for (String separator :
        List.of(" ", "-\r\n", " \u2013 ", "\u2212", "\u00A0", "\u00AD", "\u200B", ":")) {
      for (int group : new int[] {2, 5, 8}) {
        String typed = digits.replaceAll(".{" + group + "}", "$0" + separator);
        assertThat(open(passphrase(typed)).slotId()).isEqualTo(2);
        assertThat(open(Secret.of(("\uFEFF" + typed).getBytes(UTF_16LE))).slotId()).isEqualTo(2);
      }
    }
    assertThatThrownBy(() -> open(passphrase(recoveryKey.substring(1))))
        .hasMessageEndingWith("has 64 digits, but this one has 63");
    assertThatThrownBy(() -> open(passphrase("O" + recoveryKey.substring(1))))
        .hasMessageContaining("only the digits 0-9 and a-f");
  }

  @Test
  void aPassphraseThatResemblesAKeyStaysAPassphrase() throws IOException {
    assertThat(passphrase("0123abcd ".repeat(8)).isRandom()).isFalse();
    assertThat(new TypedKey(recoveryKey.substring(0, 36)).isUnfinished()).isTrue();
    assertThat(List.of(recoveryKey, "0123abcd".repeat(4), "11111111-2222-3333-4444-555555555555"))
        .noneMatch(text -> new TypedKey(text).isUnfinished());
  }

  /** Older releases treated a file's byte order mark and whitespace as part of the key. */
  @Test
  void opensLegacySlotWithRawFileOrPassphrase() throws IOException {
    KeyChanges changes = changes(open(random(1)));
    for (var typed :
        List.of(Map.entry(UTF_8, "correct horse"), Map.entry(UTF_16LE, "a battery staple"))) {
      byte[] file = ("\uFEFF" + typed.getValue() + "\r\n").getBytes(typed.getKey());
      Secret older =
          typed.getKey().equals(UTF_8)
              ? rawSecret("\uFEFF" + typed.getValue())
              : new Secret(file, true, null);
      assertThat(older).isNotEqualTo(Secret.of(file));
      int slot = changes.add(older);
      assertThat(open(Secret.of(file)).slotId()).isEqualTo(slot);
      assertThat(open(passphrase(typed.getValue())).slotId()).isEqualTo(slot);
      changes.remove(slot); // each further slot costs every attempt an Argon2 run
    }
    int spaces = changes.add(rawSecret(" words  "));
    assertThat(open(passphrase(" words  ")).slotId()).isEqualTo(spaces);
    assertThatThrownBy(() -> open(passphrase("words"))).isInstanceOf(KeyException.class);
  }

  @Test
  void stretchesANewBinaryKey() throws IOException {
    KeyChanges changes = changes(open(random(1)));
    int slot = changes.add(Secret.of(new byte[32]));
    assertThat(changes.list().getLast().kind()).isEqualTo("passphrase");
    assertThat(open(Secret.of(new byte[32])).slotId()).isEqualTo(slot);
  }

  @Test
  void rejectsDuplicateKey() throws IOException {
    KeyChanges changes = changes(open(random(1)));
    changes.add(passphrase("correct horse"));
    for (Secret known :
        new Secret[] {random(1), passphrase(recoveryKey), passphrase("correct horse\n")}) {
      assertThatThrownBy(() -> changes.add(known))
          .isInstanceOf(KeyException.class)
          .hasMessageContaining("the store already has this key (ID ");
    }
    assertThat(changes.list()).hasSize(3);
  }

  @Test
  void rejectsRemovedKeyAndNeverReusesItsId() throws IOException {
    KeyRing first = open(random(1));
    changes(first).add(random(2));
    changes(first).remove(3);
    assertThatThrownBy(() -> open(random(2))).isInstanceOf(KeyException.class);
    assertThat(changes(first).add(random(2))).isEqualTo(4);
    assertThatThrownBy(() -> changes(first).remove(3))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("no key 3");
    changes(first).remove(2);
    changes(first).remove(4);
    assertThatThrownBy(() -> changes(first).remove(1))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining("last");
    assertThat(open(random(1)).isEncrypted()).isTrue();
  }

  @Test
  void allKeysReadOldAndNewFilesAfterRotation() throws IOException {
    KeyRing first = open(random(1));
    KeyRing before = open(passphrase(recoveryKey));
    write(first, "records/1.rec", "old");
    assertThat(changes(first).rotate()).isEqualTo(2);
    write(first, "records/2.rec", "new");
    assertThat(new SealedBlobs(raw, first).epoch("records/1.rec")).isEqualTo(1);
    assertThat(new SealedBlobs(raw, first).epoch("records/2.rec")).isEqualTo(2);
    for (KeyRing keys :
        new KeyRing[] {before, open(random(1)), open(passphrase(recoveryKey)), first}) {
      assertThat(read(keys, "records/1.rec")).isEqualTo("old");
      assertThat(read(keys, "records/2.rec")).isEqualTo("new");
    }
    KeyRing recovered = open(passphrase(recoveryKey));
    assertThat(changes(recovered).rotate()).isEqualTo(3);
    assertThat(open(random(1)).epoch()).isEqualTo(3);
  }

  @Test
  void rotationPreservesFingerprints() throws IOException {
    KeyRing keys = open(random(1));
    byte[] chunk = new byte[5000];
    chunk[1] = 1;
    var before = keys.fingerprints().ofChunk(chunk, 0, chunk.length);
    long anchor = keys.fingerprints().anchor(chunk, 0, chunk.length);
    changes(keys).rotate();
    KeyRing after = open(random(1));
    assertThat(after.fingerprints().ofChunk(chunk, 0, chunk.length)).isEqualTo(before);
    assertThat(after.fingerprints().anchor(chunk, 0, chunk.length)).isEqualTo(anchor);
  }

  /** A removed key and a copy of the old key file do not reveal the new master key. */
  @Test
  void removedKeyCannotReadDataWrittenAfterRotation() throws IOException {
    KeyRing first = open(random(1));
    changes(first).add(random(2));
    KeyRing removed = open(random(2));
    KeyRing.Opened known = removed.reload();
    changes(first).remove(3);
    changes(first).rotate();
    write(first, "records/2.rec", "new");
    assertThatThrownBy(() -> read(removed, "records/2.rec")).isInstanceOf(KeyException.class);
    KeyFile now = KeyFile.read(raw, KeyFile.KEY);
    for (KeySlot slot : now.slots()) {
      assertThat(removed.slotKey().unwrap(slot, now.storeId())).isNull();
    }
    assertThatThrownBy(
            () -> Primitives.open(known.master(), now.nonce(), now.associated(), now.sealed()))
        .isInstanceOf(java.security.GeneralSecurityException.class);
  }

  @Test
  void reencryptionLeavesNothingUnderOldKeys() throws IOException {
    KeyRing keys = open(random(1));
    write(keys, "records/1.rec", "one");
    write(keys, "packs/ab/1.pack", "two");
    write(keys, "index/1.idx", "three");
    write(keys, "condemned", "four");
    write(keys, "search/text-1/words", "five");
    changes(keys).rotate();
    List<Long> progress = new ArrayList<>();
    ReencryptResult done =
        changes(keys).reencrypt((bytes, ofBytes) -> progress.addAll(List.of(bytes, ofBytes)));
    assertThat(done.bytes()).isEqualTo(15 + keys.blobs(raw).size(LastRotation.KEY));
    assertThat(progress).containsExactly(3L, 3L);
    SealedBlobs blobs = new SealedBlobs(raw, keys);
    for (String name : new String[] {"records/1.rec", "packs/ab/1.pack", "index/1.idx"}) {
      assertThat(blobs.epoch(name)).isEqualTo(2);
    }
    assertThat(read(keys, "condemned")).isEqualTo("four");
    assertThat(blobs.list("search/")).isEmpty();
    write(keys, "search/text-1/words", "six");
    assertThat(changes(keys).reencrypt((_, _) -> {}).bytes()).isZero();
    assertThat(read(keys, "search/text-1/words")).isEqualTo("six");
  }

  @Test
  void aPackThatOutlastsAReencryptionGetsTheNewKey() throws IOException {
    KeyRing writing = open(random(1));
    KeyChanges other = changes(open(random(1)));
    try (BlobWriter pack = writing.blobs(raw).create("packs/ab/1.pack")) {
      other.rotate();
      other.reencrypt((_, _) -> {});
      pack.write(new byte[] {'x'}, 0, 1);
      pack.commit();
    }
    assertThat(raw.list("packs/")).containsExactly("packs/ab/1.2.pack");
    assertThat(EncryptedFiles.epoch(raw, "packs/ab/1.2.pack")).isEqualTo(2);
    assertThat(read(writing, "packs/ab/1.pack")).isEqualTo("x");
  }

  @Test
  void onlyARotationAfterTheLastRemovalIsSufficient() throws IOException {
    KeyChanges keys = changes(open(random(1)));
    Blobs.write(raw, LastRotation.KEY, new byte[3]);
    assertThat(keys.needsRotation()).as("with a damaged file").isTrue();
    keys.rotate();
    for (int i = 2; i <= 3; i++) {
      int slot = keys.add(random(i));
      assertThat(keys.needsRotation()).isFalse();
      keys.remove(slot);
      assertThat(keys.needsRotation()).isTrue();
      LastRotation.begin(keys.keys().blobs(raw), keys.keys().reload(), keys.list().size());
      assertThat(keys.needsRotation()).as("after a rotation that made no key").isTrue();
      keys.rotate();
      assertThat(keys.needsRotation()).isFalse();
    }
    raw.delete(LastRotation.KEY);
    assertThat(keys.needsRotation()).isTrue();
  }

  @Test
  void openStoresNeverWriteWithARotatedKey() throws IOException {
    KeyChanges other = changes(open(random(1)));
    int slot = other.add(random(2));
    KeyRing kept = open(random(1));
    KeyRing removed = open(random(2));
    other.remove(slot);
    write(removed, "records/1.rec", "before the rotation");
    other.rotate();
    write(kept, "records/2.rec", "new");
    assertThat(new SealedBlobs(raw, kept).epoch("records/2.rec")).isEqualTo(2);
    assertThatThrownBy(() -> write(removed, "records/3.rec", "new"))
        .isInstanceOf(KeyException.class);
  }

  /** Otherwise an index merge would list, merge and fail to delete the same segments forever. */
  @Test
  void deletesFilesThatAnotherProcessReencrypted() throws IOException {
    KeyRing stale = open(random(1));
    write(stale, "index/1.idx", "one");
    KeyChanges other = changes(open(random(1)));
    other.rotate();
    other.reencrypt((_, _) -> {});
    SealedBlobs blobs = new SealedBlobs(raw, stale);
    assertThat(blobs.list("index/")).containsExactly("index/1.idx");
    blobs.delete("index/1.idx");
    assertThat(raw.list("index/")).isEmpty();
  }

  @Test
  void detectsCorruptKeyFileAndUsesCopy() throws IOException {
    byte[] good = Blobs.readAll(raw, KeyFile.KEY, 1 << 20);
    for (int at = 0; at < good.length; at += at < 16 ? 1 : 7) {
      byte[] bad = good.clone();
      bad[at] ^= 16;
      Blobs.write(raw, KeyFile.KEY, bad);
      assertThat(open(random(1)).check())
          .extracting(DamagedException::file)
          .containsExactly(KeyFile.KEY);
    }
    raw.delete(KeyFile.KEY);
    assertThat(open(random(1)).check()).hasSize(1);
    raw.delete(KeyFile.COPY);
    assertThat(StoreKeys.open(raw, () -> random(1)).isEncrypted()).isFalse();
    Blobs.write(raw, KeyFile.KEY, new byte[100]);
    assertThatThrownBy(() -> open(random(1))).isInstanceOf(DamagedException.class);
  }

  /** An attacker with write access but no key cannot alter the slots. */
  @Test
  void slotsAreAuthenticated() throws IOException {
    KeyFile file = KeyFile.read(raw, KeyFile.KEY);
    KeyFile changed =
        new KeyFile(
            file.storeId(),
            file.generation() + 1,
            file.nextSlotId(),
            file.slots().subList(0, 1),
            file.nonce(),
            file.sealed());
    changed.write(raw);
    assertThatThrownBy(() -> open(random(1))).isInstanceOf(DamagedException.class);
  }

  /** Fails the n-th write, for n = 1, 2, ... until the changes complete. */
  @Test
  void storeOpensAfterKeyChangeFailsAtAnyWrite() throws IOException {
    KeyRing keys = open(random(1));
    write(keys, "records/1.rec", "old");
    for (int failing = 1; ; failing++) {
      FailingWrites blobs = new FailingWrites(raw, failing);
      KeyChanges changes = new KeyChanges(open(random(1)), blobs, coordination);
      boolean failed = false;
      try {
        changes.add(random(1 + failing)); // earlier attempts may have added their keys
        changes.rotate();
        changes.remove(changes.list().getLast().id());
      } catch (IOException e) {
        assertThat(e).hasMessage("made to fail");
        failed = true;
      }
      KeyRing after = open(random(1));
      assertThat(read(after, "records/1.rec")).isEqualTo("old");
      if (!failed) {
        break;
      }
    }
  }

  /** A blob store whose n-th {@code replace} fails. */
  private static final class FailingWrites extends ForwardingBlobs {
    private int left;

    FailingWrites(BlobStore blobs, int left) {
      super(blobs);
      this.left = left;
    }

    @Override
    public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
      if (--left == 0) {
        throw new IOException("made to fail");
      }
      return super.replace(key, before, bytes);
    }
  }
}
