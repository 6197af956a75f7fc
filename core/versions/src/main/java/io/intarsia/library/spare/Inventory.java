package io.intarsia.library.spare;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.record.ServiceText;
import io.intarsia.store.FileTrait;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The digests of the essential service files. They tell a lost file from a deleted one, and a
 * current copy in a mirror from an outdated one. An intact file or spare copy always overrules its
 * entry. Changes need the commit lock.
 */
record Inventory(BlobStore blobs) {
  /** The entry of a permanent file that was deleted on purpose. Other deleted files have none. */
  static final String DELETED = "deleted";

  static String digest(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(bytes, 0, bytes.length).toHex();
  }

  /** The entry for a file with this text, or for its deletion. */
  static @Nullable String entryFor(String file, @Nullable String text) {
    if (text != null) {
      return digest(text);
    }
    return StoreFile.require(file).is(FileTrait.PERMANENT) ? DELETED : null;
  }

  /** Whether an entry says that its file should exist. */
  static boolean expects(@Nullable String entry) {
    return entry != null && !entry.equals(DELETED);
  }

  /** One of 256 files, so that a change rewrites few entries. */
  static String shardOf(String file) {
    return StoreFile.INVENTORY.folder() + digest(file).substring(0, 2) + ".list";
  }

  List<String> shards() throws IOException {
    return blobs.list(StoreFile.INVENTORY.folder()).stream()
        .filter(StoreFile.INVENTORY::matches)
        .toList();
  }

  @Nullable String entry(String file) throws IOException {
    return read(shardOf(file)).get(file);
  }

  /** The entries by path; none if the shard is damaged. */
  Map<String, String> read(String shard) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    Objects.requireNonNullElse(StoredText.read(blobs, shard).text(), "")
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields.length >= 2)
        .forEach(fields -> entries.put(fields[0], fields[1]));
    return entries;
  }

  /** Records a file's text, or its deletion. */
  void record(String file, @Nullable String text) throws IOException {
    change(shardOf(file), entries -> entries.compute(file, (_, _) -> entryFor(file, text)));
  }

  void change(String shard, IoConsumer<Map<String, String>> change) throws IOException {
    Map<String, String> before = read(shard);
    Map<String, String> after = new TreeMap<>(before);
    change.accept(after);
    if (after.equals(before)) {
      return;
    }
    StringBuilder text = new StringBuilder();
    after.forEach((file, entry) -> text.append(file).append(' ').append(entry).append('\n'));
    try {
      Blobs.write(blobs, shard, ServiceText.encode(shard, text.toString()));
    } catch (StoreFullException e) {
      blobs.delete(
          shard); // a full disk must not prevent a revocation, and verification rebuilds it
      blobs.sync(StoreFile.INVENTORY.folder());
    }
  }
}
