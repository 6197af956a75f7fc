package io.intarsia.store.session;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.ChangedException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The packs that gc has retired (marked for repacking) or condemned (pending deletion). Immutable.
 * Specified in docs/internals/formats/session.md.
 *
 * @param epoch grows with each change of a state
 * @param packs state of each pack that is not live
 */
public record Condemned(long epoch, Map<PackId, State> packs) {
  /** Key of the blob. */
  public static final String KEY = "condemned";

  /**
   * Marked for repacking: readers still use the pack, but inserters do not deduplicate against it.
   */
  public static final byte RETIRED = 1;

  /** Pending deletion: nothing in the pack is needed. */
  public static final byte CONDEMNED = 2;

  /** No pack, epoch 0: what an absent file means. */
  public static final Condemned NONE = new Condemned(0, Map.of());

  private static final String MAGIC = "INTCOND\n";
  private static final int VERSION = 1;
  private static final int HEADER_LENGTH = 24;
  private static final int ENTRY_LENGTH = 24;
  private static final int MAX_COUNT = 1 << 24;

  /** A pack's state, {@link #RETIRED} or {@link #CONDEMNED}, and the epoch when it was set. */
  public record State(byte state, long epoch) {}

  public Condemned {
    packs = Collections.unmodifiableMap(new HashMap<>(packs));
  }

  /** 0 for a live pack, else {@link #RETIRED} or {@link #CONDEMNED}. */
  public byte state(PackId pack) {
    State state = packs.get(pack);
    return state == null ? 0 : state.state();
  }

  public boolean isLive(PackId pack) {
    return state(pack) == 0;
  }

  public boolean isCondemned(PackId pack) {
    return state(pack) == CONDEMNED;
  }

  /** A copy with the next epoch and these state changes. */
  public Condemned next(Map<PackId, Byte> changes) {
    Map<PackId, State> changed = new HashMap<>(packs);
    changes.forEach((pack, state) -> changed.put(pack, new State(state, epoch + 1)));
    return new Condemned(epoch + 1, changed);
  }

  /**
   * Applies any changes and returns the current list, which is durable. Requires the commit lock.
   */
  public Condemned change(Map<PackId, Byte> changes, BlobStore blobs) throws IOException {
    if (changes.isEmpty()) {
      blobs.sync(""); // a dead process may have made the same changes without syncing them
      return this;
    }
    Condemned next = next(changes);
    replaceBy(next, blobs);
    return next;
  }

  /** Like {@link #change}, retiring those of the packs that are live. */
  public Condemned retire(Set<PackId> chosen, BlobStore blobs) throws IOException {
    Map<PackId, Byte> changes = new HashMap<>();
    chosen.stream().filter(this::isLive).forEach(pack -> changes.put(pack, RETIRED));
    return change(changes, blobs);
  }

  /** A copy with the same epoch, without packs that were deleted or revived. */
  public Condemned without(Iterable<PackId> forgotten) {
    Map<PackId, State> rest = new HashMap<>(packs);
    forgotten.forEach(rest::remove);
    return new Condemned(epoch, rest);
  }

  /** Reads the current list of a store. */
  public static Condemned read(BlobStore blobs) throws IOException {
    byte[] bytes;
    try {
      bytes = Blobs.readAll(blobs, KEY, HEADER_LENGTH + MAX_COUNT * ENTRY_LENGTH + 8);
    } catch (NoSuchFileException e) {
      return NONE;
    }
    return decode(bytes);
  }

  /**
   * Replaces this list by compare-and-set. Requires the commit lock.
   *
   * @throws ChangedException if another process has replaced it
   */
  public void replaceBy(Condemned next, BlobStore blobs) throws IOException {
    Replacement replacement = Replacement.begin(blobs, KEY);
    if (!equals(read(blobs))) {
      throw new ChangedException(KEY);
    }
    replacement.with(next.encode());
  }

  /** Overwrites the stored list unconditionally. Requires the commit lock. */
  public void write(BlobStore blobs) throws IOException {
    Blobs.write(blobs, KEY, encode());
  }

  byte[] encode() {
    int end = HEADER_LENGTH + packs.size() * ENTRY_LENGTH;
    byte[] bytes = new byte[end + 8];
    Magic.put(bytes, MAGIC, VERSION);
    LittleEndian.put32(bytes, 12, packs.size());
    LittleEndian.put64(bytes, 16, epoch);
    int at = HEADER_LENGTH;
    for (Map.Entry<PackId, State> entry : packs.entrySet()) {
      LittleEndian.put64(bytes, at, entry.getKey().session());
      LittleEndian.put32(bytes, at + 8, entry.getKey().number());
      bytes[at + 12] = entry.getValue().state();
      LittleEndian.put64(bytes, at + 16, entry.getValue().epoch());
      at += ENTRY_LENGTH;
    }
    LittleEndian.put64(bytes, end, TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  static Condemned decode(byte[] bytes) throws StoreException {
    if (bytes.length < HEADER_LENGTH + 8) {
      throw damaged("the file is truncated");
    }
    int end = bytes.length - 8;
    Magic.check(KEY, bytes, MAGIC, VERSION, end);
    long count = LittleEndian.u32(bytes, 12);
    if (HEADER_LENGTH + count * ENTRY_LENGTH != end) {
      throw damaged("the file size does not match the pack count of " + count);
    }
    long epoch = LittleEndian.i64(bytes, 16);
    if (epoch < 0 || epoch >= Session.ALL_SEEN) {
      throw damaged("invalid epoch " + epoch);
    }
    Map<PackId, State> packs = HashMap.newHashMap((int) count);
    for (int at = HEADER_LENGTH; at < end; at += ENTRY_LENGTH) {
      byte state = bytes[at + 12];
      if (state != RETIRED && state != CONDEMNED) {
        throw damaged("invalid pack state " + state);
      }
      PackId id = new PackId(LittleEndian.i64(bytes, at), LittleEndian.i32(bytes, at + 8));
      packs.put(id, new State(state, LittleEndian.i64(bytes, at + 16)));
    }
    return new Condemned(epoch, packs);
  }

  private static DamagedException damaged(String what) {
    return new DamagedException(KEY, what);
  }
}
