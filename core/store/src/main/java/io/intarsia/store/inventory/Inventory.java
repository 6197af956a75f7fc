package io.intarsia.store.inventory;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Distinguishes a lost file from a deleted one, and a current copy from an outdated one. Changes
 * need the commit lock. Specified in docs/internals/formats/service.md.
 *
 * @param blobs the decrypted files
 */
public record Inventory(BlobStore blobs) {
  public static final String FOLDER = "inventory/";

  /** An empty file, written after the first complete update. */
  public static final String COMPLETE = FOLDER + "complete";

  public static final String OUTDATED = "the file has been replaced by an outdated copy";

  public static String digest(String text) {
    return digest(text.getBytes(StandardCharsets.UTF_8));
  }

  public static String digest(byte[] bytes) {
    return Fingerprint.ofChunk(bytes, 0, bytes.length).toHex();
  }

  /** One of 256 files, so that a change rewrites few entries. */
  public static String shardOf(String file) {
    return FOLDER + digest(file).substring(0, 2) + ".list";
  }

  /** False if an earlier release may have changed files without their entries. */
  public boolean isTrusted() throws IOException {
    return blobs.exists(LocalCoordination.INVENTORY_MARKER);
  }

  /** Values that almost certainly change when an entry does. */
  public Map<String, Long> stamps() throws IOException {
    Map<String, Long> stamps = new TreeMap<>();
    for (String shard : blobs.list(FOLDER)) {
      stamps.put(shard, Blobs.stampIfPresent(blobs, shard));
    }
    return stamps;
  }

  public InventoryEntry entry(String file) throws IOException {
    return parse(StoredText.read(blobs, shardOf(file))).getOrDefault(file, InventoryEntry.NONE);
  }

  /** All entries, sorted by path. Adds the damage of unreadable shards to a list. */
  public Map<String, InventoryEntry> entries(List<DamagedException> damages) throws IOException {
    Map<String, InventoryEntry> entries = new TreeMap<>();
    for (String shard : blobs.list(FOLDER)) {
      if (shard.matches(FOLDER + "[0-9a-f]{2}\\.list")) {
        StoredText stored = StoredText.read(blobs, shard);
        if (stored.damage() != null) {
          damages.add(stored.damage());
        }
        entries.putAll(parse(stored));
      }
    }
    return entries;
  }

  private static Map<String, InventoryEntry> parse(StoredText shard) {
    Map<String, InventoryEntry> entries = new TreeMap<>();
    for (String line : Objects.requireNonNullElse(shard.text(), "").lines().toList()) {
      String[] fields = line.split(" ", -1);
      if (fields.length >= 2) {
        entries.put(fields[0], new InventoryEntry(fields[1], fields.length > 2 ? fields[2] : null));
      }
    }
    return entries;
  }

  public void put(String file, InventoryEntry entry) throws IOException {
    change(shardOf(file), entries -> entries.put(file, entry));
  }

  public void change(String shard, IoConsumer<Map<String, InventoryEntry>> change)
      throws IOException {
    Map<String, InventoryEntry> before = parse(StoredText.read(blobs, shard));
    Map<String, InventoryEntry> after = new TreeMap<>(before);
    change.accept(after);
    after.values().removeIf(InventoryEntry.NONE::equals);
    if (after.equals(before)) {
      return;
    }
    StringBuilder text = new StringBuilder();
    after.forEach((file, entry) -> {
      text.append(file).append(' ').append(entry.digest());
      text.append(entry.lostDigest() == null ? "" : " " + entry.lostDigest()).append('\n');
    });
    try {
      Blobs.write(blobs, shard, ServiceText.encode(shard, text.toString()));
    } catch (StoreFullException e) {
      // A full disk must not prevent a revocation, and verification rebuilds the shard.
      blobs.delete(shard);
      blobs.sync(FOLDER);
    }
  }
}
