package io.intarsia.store.crypt;

import io.intarsia.bytes.work.Waits;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The unlocked keys of an encrypted store. It follows rotations by other processes, and asks its
 * source for another key if its own was removed. Thread-safe.
 */
public final class KeyRing implements StoreKeys {
  /** How long a writer adds to a pack without reading the keys, which in a cluster is a query. */
  static final Duration PACK_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final BlobStore raw;
  private final byte @Nullable [] storeId;
  private final Fingerprints fingerprints;
  private volatile Unlocked unlocked;
  private volatile Opened opened;
  private volatile KeyReplacement replacement = new KeyReplacement(KeySource.NONE);

  /** The generation of the newest key file known to be durable. */
  private volatile long durableGeneration;

  /** When this process learned of the newest data key. */
  private volatile long epochSeenNanos = System.nanoTime();

  record Opened(KeyFile file, byte[] master, KeySet set) {}

  private record Unlocked(int slotId, SlotKey slotKey) {}

  enum Trust {
    /** Authenticated and unmodified. */
    AUTHENTIC,
    /** Modified without the keys. */
    TAMPERED,
    /** Has no slot for the key in use. */
    UNKNOWN
  }

  /** The store id is null if the header is unreadable. */
  KeyRing(BlobStore raw, byte @Nullable [] storeId, int slotId, SlotKey slotKey, Opened opened) {
    this.raw = raw;
    this.storeId = storeId;
    this.unlocked = new Unlocked(slotId, slotKey);
    this.opened = opened;
    this.fingerprints =
        new KeyedFingerprints(opened.set().fingerprintKey(), opened.set().anchorKey());
  }

  static KeyRing open(BlobStore raw, KeySource source) throws IOException {
    StoreHeader header = StoreHeader.stored(raw);
    byte[] storeId = header == null ? null : header.idBytes();
    KeyCopies copies = KeyCopies.forOpening(raw, storeId);
    copies.requireUsable(); // before a key is asked for
    Secret given = source.secret();
    KeyRing keys = open(raw, storeId, copies, given, source);
    Secret other = keys == null ? source.alternative() : null;
    if (other != null) {
      given = other;
      keys = open(raw, storeId, copies, given, source);
    }
    if (keys == null) {
      throw new KeyException("wrong passphrase or key: " + given.mismatch());
    }
    return keys;
  }

  private static @Nullable KeyRing open(
      BlobStore raw, byte @Nullable [] storeId, KeyCopies copies, Secret given, KeySource source)
      throws IOException {
    for (Secret secret : given.variants()) {
      KeyRing keys = copies.open((name, file) -> open(raw, storeId, name, file, secret));
      if (keys != null) {
        keys.replacement = new KeyReplacement(source);
        Secret.Flaw flaw = secret.flaw();
        if (flaw != null) {
          source.warn(flaw.advice(keys.slotId()));
        }
        return keys;
      }
    }
    return null;
  }

  private static @Nullable KeyRing open(
      BlobStore raw, byte @Nullable [] storeId, String name, KeyFile file, Secret secret)
      throws DamagedException {
    for (KeySlot slot : file.slots()) {
      if (slot.isFor(secret)) {
        SlotKey slotKey = SlotKey.of(secret, slot);
        byte[] master = slotKey.unwrap(slot, file.storeId());
        if (master != null) {
          return new KeyRing(raw, storeId, slot.id(), slotKey, opened(name, file, master));
        }
      }
    }
    return null;
  }

  private static Opened opened(String name, KeyFile file, byte[] master) throws DamagedException {
    try {
      byte[] set = Primitives.open(master, file.nonce(), file.associated(), file.sealed());
      return new Opened(file, master, KeySet.decode(set));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      DamagedException damaged = tampered(name);
      damaged.initCause(e);
      throw damaged;
    }
  }

  static DamagedException tampered(String name) {
    return new DamagedException(name, "the stored keys failed authentication");
  }

  Trust trust(KeyFile file) {
    byte[] master = master(file);
    if (master == null) {
      return Trust.UNKNOWN;
    }
    try {
      opened(KeyFile.KEY, file, master);
      return Trust.AUTHENTIC;
    } catch (DamagedException e) {
      return Trust.TAMPERED;
    }
  }

  private byte @Nullable [] master(KeyFile file) {
    Unlocked own = unlocked;
    KeySlot slot = file.slot(own.slotId);
    return slot == null ? null : own.slotKey.unwrap(slot, file.storeId());
  }

  /**
   * Picks up changes by other processes.
   *
   * @throws KeyException if our key was removed, and its source has no valid one
   */
  Opened reload() throws IOException {
    return reload(KeyCopies.forOpening(raw, storeId));
  }

  /** Reloads the keys before replacing them. Requires the commit lock. */
  Opened reloadForUpdate() throws IOException {
    return reload(KeyCopies.forUpdate(raw, storeId));
  }

  private synchronized Opened reload(KeyCopies copies) throws IOException {
    Opened now =
        copies.open((name, file) -> {
          byte[] master = master(file);
          return master == null ? null : opened(name, file, master);
        });
    if (now == null) {
      KeyRing other = replacement.unlock(raw);
      unlocked = other.unlocked;
      now = other.opened;
    }
    adopt(now);
    return now;
  }

  private void adopt(Opened now) {
    if (now.set().epoch() != epoch()) {
      epochSeenNanos = System.nanoTime();
    }
    opened = now;
  }

  /** Waits until no process can add data to a pack under an older key than {@link #epoch}. */
  public void awaitPackWriters() throws IOException {
    Duration rest = PACK_CHECK_INTERVAL.minusNanos(System.nanoTime() - epochSeenNanos);
    Waits.await("the writers of packs", () -> Thread.sleep(rest));
  }

  /** Adopts a key file that was just written. */
  synchronized void replaced(Opened now) {
    adopt(now);
    durableGeneration = now.file().generation();
  }

  /** Null if the store header was unreadable. */
  byte @Nullable [] storeId() {
    return storeId;
  }

  public int slotId() {
    return unlocked.slotId;
  }

  SlotKey slotKey() {
    return unlocked.slotKey;
  }

  @Override
  public List<DamagedException> check() throws IOException {
    return KeyCopies.check(raw, this);
  }

  @Override
  public void completeChange(BlobStore files, Coordination coordination) throws IOException {
    KeyCopies.complete(files, coordination, this);
  }

  @Override
  public List<String> repair(BlobStore files, Coordination coordination) throws IOException {
    return KeyCopies.repair(files, coordination, this);
  }

  @Override
  public boolean isEncrypted() {
    return true;
  }

  @Override
  public Fingerprints fingerprints() {
    return fingerprints;
  }

  @Override
  public BlobStore blobs(BlobStore files) {
    return new SealedBlobs(files, this);
  }

  /** The epoch of the key for new files. */
  public int epoch() {
    return opened.set().epoch();
  }

  /** The epoch, including rotations by other processes. */
  public int epochNow() throws IOException {
    return current().set().epoch();
  }

  /**
   * Reloads the keys only after a rotation, which makes the sealed key set longer. A process whose
   * key was merely removed therefore keeps running.
   */
  private Opened current() throws IOException {
    Opened known = opened;
    try {
      if (KeyFile.read(raw, KeyFile.KEY).sealed().length <= known.file().sealed().length) {
        return known;
      }
    } catch (DamagedException e) {
      return known; // verify reports it, and a rotation rewrites the file
    }
    return reload();
  }

  /**
   * The epoch for a new file. Ensures that its key is durable, since the process that wrote the key
   * may have died before syncing it.
   */
  public int epochToWrite() throws IOException {
    Opened now = current();
    if (now.file().generation() > durableGeneration) {
      raw.sync("");
      durableGeneration = now.file().generation();
    }
    return now.set().epoch();
  }

  /**
   * Derives a 32-byte key for one purpose from the data key of an epoch (from 1).
   *
   * @throws KeyException if the epoch does not exist, even after reloading the key file
   */
  public byte[] derive(int epoch, byte[] salt, String purpose) throws IOException {
    return derive(epoch, salt, purpose.getBytes(StandardCharsets.UTF_8));
  }

  byte[] derive(int epoch, byte[] salt, byte[] info) throws IOException {
    Opened now = opened;
    if (epoch > now.set().epoch()) {
      now = reload();
    }
    if (epoch < 1 || epoch > now.set().epoch()) {
      throw new KeyException("a file in the store is encrypted with an unknown key");
    }
    byte[] storeId = now.file().storeId();
    byte[] all = new byte[info.length + storeId.length];
    System.arraycopy(storeId, 0, all, 0, storeId.length);
    System.arraycopy(info, 0, all, storeId.length, info.length);
    return Primitives.derive(now.set().dataKeys().get(epoch - 1), salt, all);
  }
}
