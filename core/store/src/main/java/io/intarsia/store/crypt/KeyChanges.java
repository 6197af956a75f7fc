package io.intarsia.store.crypt;

import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Changes the keys of a store. Each change atomically replaces the key file under the commit lock,
 * so a crash leaves either the old keys or the new ones. No data is rewritten.
 *
 * @param raw the files of the store, which need a session to be written
 */
public record KeyChanges(KeyRing keys, BlobStore raw, Coordination coordination) {
  /** The keys of a new store and its recovery key. */
  public record Created(KeyRing keys, String recoveryKey) {}

  /** Generates and writes the keys of a new store, whose id has 16 bytes. */
  public static Created create(BlobStore raw, FileSystem system, byte[] storeId, Secret first)
      throws IOException {
    byte[] master = RandomKeys.bytes(Primitives.KEY_LENGTH);
    byte[] recovery = RandomKeys.bytes(Primitives.KEY_LENGTH);
    String formatted = Secret.format(recovery);
    Instant now = Instant.now();
    KeySlot firstSlot = SlotKey.newSlot(1, kind(first), first, master, storeId, now);
    KeySlot recoverySlot =
        SlotKey.newSlot(
            2,
            KeySlot.Kind.RECOVERY,
            Secret.of(formatted.getBytes(StandardCharsets.US_ASCII)),
            master,
            storeId,
            now);
    KeyFile empty =
        new KeyFile(storeId, 1, 3, List.of(firstSlot, recoverySlot), new byte[0], new byte[0]);
    KeyRing.Opened opened = seal(empty, master, KeySet.random(system));
    opened.file().write(raw);
    return new Created(
        new KeyRing(raw, storeId, 1, SlotKey.of(first, firstSlot), opened), formatted);
  }

  private static KeySlot.Kind kind(Secret secret) {
    return secret.isRandom() ? KeySlot.Kind.RANDOM : KeySlot.Kind.PASSPHRASE;
  }

  public List<KeyInfo> list() throws IOException {
    return list(keys);
  }

  /** Lists the current keys without writing anything. */
  public static List<KeyInfo> list(KeyRing keys) throws IOException {
    List<KeyInfo> list = new ArrayList<>();
    for (KeySlot slot : keys.reload().file().slots()) {
      String kind = slot.kind().name().toLowerCase(Locale.ROOT);
      list.add(new KeyInfo(slot.id(), kind, slot.created(), slot.id() == keys.slotId()));
    }
    return list;
  }

  /**
   * Adds a key slot and returns its id.
   *
   * @throws KeyException if the secret already has a slot, or all slots are in use
   */
  public int add(Secret secret) throws IOException {
    secret.requireSound();
    requireNew(secret, keys.reload().file()); // takes too long to be done under the lock
    try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(raw, KeyFile.KEY);
      KeyRing.Opened now = keys.reloadForUpdate();
      KeyFile file = now.file();
      if (file.slots().size() == KeyFile.MAX_SLOTS) {
        throw new KeyException(
            "a store can have at most "
                + KeyFile.MAX_SLOTS
                + " keys: remove one with 'intarsia key remove'");
      }
      List<KeySlot> slots = new ArrayList<>(file.slots());
      int id = file.nextSlotId();
      slots.add(
          SlotKey.newSlot(
              id, kind(secret), secret, now.master(), file.storeId(), coordination.now()));
      replace(replacement, now, slots, id + 1, now.master(), now.set());
      return id;
    }
  }

  /** A slot with a flawed form of the secret does not count, so that it can be replaced. */
  private static void requireNew(Secret secret, KeyFile file) throws KeyException {
    for (Secret form : secret.variants()) {
      for (KeySlot slot : file.slots()) {
        if (form.flaw() == null
            && slot.isFor(form)
            && SlotKey.of(form, slot).unwrap(slot, file.storeId()) != null) {
          throw new KeyException(
              "the store already has this key (ID " + slot.id() + "): specify a different one");
        }
      }
    }
  }

  /** Removes a key slot; throws {@link KeyException} if it does not exist or is the last one. */
  public void remove(int id) throws IOException {
    try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(raw, KeyFile.KEY);
      KeyRing.Opened now = keys.reloadForUpdate();
      replace(
          replacement,
          now,
          without(now.file(), id),
          now.file().nextSlotId(),
          now.master(),
          now.set());
    }
  }

  private static List<KeySlot> without(KeyFile file, int id) throws KeyException {
    if (file.slot(id) == null) {
      throw new KeyException(
          "the store has no key " + id + "; run 'intarsia key list' to list the keys");
    }
    if (file.slots().size() == 1) {
      throw new KeyException("cannot remove key " + id + ": it is the last key of the store");
    }
    return file.slots().stream().filter(slot -> slot.id() != id).toList();
  }

  /**
   * Generates a new data key and master key, which holders of removed keys cannot know.
   *
   * @return the epoch of the new data key
   * @throws KeyException if the limit of epochs is reached
   */
  public int rotate() throws IOException {
    return rotateWithout(null);
  }

  /** Removes a slot, unless null, and rotates in one step, so it may be the slot in use. */
  public int rotateWithout(@Nullable Integer removed) throws IOException {
    try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(raw, KeyFile.KEY);
      KeyRing.Opened now = keys.reloadForUpdate();
      if (now.set().epoch() == KeySet.MAX_EPOCHS) {
        throw new KeyException(
            "the key has already been rotated " + KeySet.MAX_EPOCHS + " times, which is the limit");
      }
      List<KeySlot> kept = removed == null ? now.file().slots() : without(now.file(), removed);
      LastRotation.begin(keys.blobs(raw), now, kept.size());
      byte[] master = RandomKeys.bytes(Primitives.KEY_LENGTH);
      List<KeySlot> slots = new ArrayList<>();
      for (KeySlot slot : kept) {
        slots.add(
            slot.id() == keys.slotId()
                ? keys.slotKey().rewrap(slot, master, now.file().storeId())
                : SlotKey.rewrapForPublicKey(slot, master, now.file().storeId()));
      }
      replace(replacement, now, slots, now.file().nextSlotId(), master, now.set().rotated());
      return keys.epoch();
    }
  }

  /** Whether a key may have been removed since the last rotation, or that rotation failed. */
  public boolean needsRotation() throws IOException {
    return !LastRotation.isSufficient(keys.blobs(raw), keys.reload());
  }

  /**
   * Re-encrypts all files with the current data key. Resumable; as slow as copying the store.
   *
   * @throws KeyException if the key in use is removed meanwhile
   */
  public ReencryptResult reencrypt(StoreProgress progress) throws IOException {
    keys.reload();
    return new Reencryption(new SealedBlobs(raw, keys), keys.epoch(), coordination).run(progress);
  }

  private void replace(
      Replacement replacement,
      KeyRing.Opened before,
      List<KeySlot> slots,
      int nextSlotId,
      byte[] master,
      KeySet set)
      throws IOException {
    KeyFile file = before.file();
    KeyFile empty =
        new KeyFile(
            file.storeId(), file.generation() + 1, nextSlotId, slots, new byte[0], new byte[0]);
    KeyRing.Opened now = seal(empty, master, set);
    now.file().write(replacement, raw);
    keys.replaced(now);
  }

  private static KeyRing.Opened seal(KeyFile file, byte[] master, KeySet set) {
    byte[] nonce = RandomKeys.bytes(Primitives.NONCE_LENGTH);
    byte[] sealed = Primitives.seal(master, nonce, file.associated(), set.encode());
    KeyFile complete =
        new KeyFile(
            file.storeId(), file.generation(), file.nextSlotId(), file.slots(), nonce, sealed);
    return new KeyRing.Opened(complete, master, set);
  }
}
