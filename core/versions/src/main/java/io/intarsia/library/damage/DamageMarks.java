package io.intarsia.library.damage;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.VersionId;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The damage found by the last verification or repair, stored in the file {@code damage}
 * (docs/internals/formats/damage.md). Every verification recreates it.
 *
 * @param packs the damaged packs
 * @param versions the versions that cannot be read in full, each with its number of lost chunks and
 *     objects
 */
public record DamageMarks(Set<PackId> packs, Map<VersionId, Long> versions) {
  public static final String KEY = "damage";

  public static final DamageMarks NONE = new DamageMarks(Set.of(), Map.of());

  private static final String MAGIC = "INTDAMG\n";
  private static final int FORMAT_VERSION = 1;
  private static final int HEADER_LENGTH = 24;
  private static final int PACK_LENGTH = 12;
  private static final int VERSION_LENGTH = 24;
  private static final int MAX_BYTES = 1 << 28;

  public DamageMarks {
    packs = Set.copyOf(packs);
    versions = Map.copyOf(versions);
  }

  /** How much of a version is known to be lost: chunks and objects. */
  public long lost(VersionId version) {
    return versions.getOrDefault(version, 0L);
  }

  /** Reads what is known of a store; nothing where the file is missing or damaged. */
  public static DamageMarks read(StoreBackend location, StoreKeys keys) throws IOException {
    try {
      BlobStore blobs = keys.blobs(location.blobs());
      return decode(Blobs.readAll(blobs, KEY, MAX_BYTES));
    } catch (NoSuchFileException | StoreException e) {
      return NONE;
    }
  }

  /** Saves these marks if the store is writable. */
  public void write(StoreBackend location, StoreKeys keys) throws IOException {
    if (equals(read(location, keys)) && !(equals(NONE) && exists(location))) {
      return;
    }
    try (Session session = location.coordination().begin()) {
      BlobStore blobs = keys.blobs(location.blobs(session.name()));
      if (equals(NONE)) {
        blobs.delete(KEY);
      } else {
        Blobs.write(blobs, KEY, encode());
      }
    } catch (FileSystemException | StoreException | ClusterException e) {
      DebugLog.ignored("cannot save the list of damaged versions", e);
      // the marks are not saved on a read-only or full file system
      return;
    }
  }

  private static boolean exists(StoreBackend location) throws IOException {
    return location.blobs().exists(KEY);
  }

  byte[] encode() {
    int end = HEADER_LENGTH + packs.size() * PACK_LENGTH + versions.size() * VERSION_LENGTH;
    byte[] bytes = new byte[end + 8];
    Magic.put(bytes, MAGIC, FORMAT_VERSION);
    LittleEndian.put32(bytes, 12, packs.size());
    LittleEndian.put32(bytes, 16, versions.size());
    int at = HEADER_LENGTH;
    for (PackId pack : packs) {
      LittleEndian.put64(bytes, at, pack.session());
      LittleEndian.put32(bytes, at + 8, pack.number());
      at += PACK_LENGTH;
    }
    for (Map.Entry<VersionId, Long> version : versions.entrySet()) {
      LittleEndian.put64(bytes, at, version.getKey().imageId());
      LittleEndian.put64(bytes, at + 8, version.getKey().number());
      LittleEndian.put64(bytes, at + 16, version.getValue());
      at += VERSION_LENGTH;
    }
    LittleEndian.put64(bytes, end, TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  static DamageMarks decode(byte[] bytes) throws StoreException {
    if (bytes.length < HEADER_LENGTH + 8) {
      throw new DamagedException(KEY, "the file is truncated");
    }
    int end = bytes.length - 8;
    Magic.check(KEY, bytes, MAGIC, FORMAT_VERSION, end);
    long packCount = LittleEndian.u32(bytes, 12);
    long versionCount = LittleEndian.u32(bytes, 16);
    if (HEADER_LENGTH + packCount * PACK_LENGTH + versionCount * VERSION_LENGTH != end) {
      throw new DamagedException(KEY, "invalid count");
    }
    Set<PackId> packs = new HashSet<>();
    int at = HEADER_LENGTH;
    for (long i = 0; i < packCount; i++, at += PACK_LENGTH) {
      packs.add(new PackId(LittleEndian.i64(bytes, at), LittleEndian.i32(bytes, at + 8)));
    }
    Map<VersionId, Long> versions = new HashMap<>();
    for (; at < end; at += VERSION_LENGTH) {
      long image = LittleEndian.i64(bytes, at);
      long number = LittleEndian.i64(bytes, at + 8);
      if (image < 1 || number < 1) {
        throw new DamagedException(KEY, "invalid version " + image + ", " + number);
      }
      versions.put(new VersionId(image, number), LittleEndian.i64(bytes, at + 16));
    }
    return new DamageMarks(packs, versions);
  }
}
