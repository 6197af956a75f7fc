package io.intarsia.store.blob;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Named byte strings, written atomically and durably. Keys are relative paths of letters, digits,
 * {@code /}, {@code .} and {@code -}. Thread-safe.
 *
 * <p><b>Blobs</b> are the large, immutable entries in {@link #BLOB_FOLDERS}. All other entries are
 * small <b>values</b>, replaced by compare-and-set. This lets an object store keep the blobs and a
 * database the values.
 */
public interface BlobStore {
  List<String> BLOB_FOLDERS = List.of("packs/", "index/", "heal/", "search/");

  /**
   * Ends the key of a record's copy. It has no dot, so earlier releases do not list such a file.
   */
  String COPY_SUFFIX = "-copy";

  /** Stamp of a value that is not there. */
  long ABSENT = 0;

  static boolean isBlob(String key) {
    return BLOB_FOLDERS.stream().anyMatch(key::startsWith);
  }

  /**
   * Starts writing a blob under a key that has never been used.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the key exists
   * @throws io.intarsia.store.error.StoreFullException if out of space, as do the writer's methods
   */
  BlobWriter create(String key) throws IOException;

  /** Writes or replaces a blob without syncing it, so a power failure may lose or damage it. */
  default BlobWriter createLosable(String key) throws IOException {
    delete(key);
    return create(key);
  }

  /**
   * Replaces a value by compare-and-set. The caller holds the value's lock; the comparison guards
   * against a process that has lost its lock.
   *
   * @param before the expected stamp, or {@link #ABSENT}
   * @param bytes the new value; null to delete it
   * @return false if the stamp did not match
   * @throws io.intarsia.store.error.StoreFullException if out of space
   */
  boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException;

  /**
   * Creates values in order, like {@link #replace}. A database creates all of them or none.
   *
   * @return false if one exists
   */
  default boolean createAll(SequencedMap<String, byte[]> values) throws IOException {
    for (Map.Entry<String, byte[]> value : values.entrySet()) {
      if (!replace(value.getKey(), ABSENT, value.getValue())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Opens a blob, which stays readable until closed even if it is deleted. Outside a directory,
   * {@link #delete} ensures this by keeping the bytes until all current sessions have ended.
   *
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  Blob open(String key) throws IOException;

  /**
   * Reopens a blob after a bad read, bypassing and replacing cached copies.
   *
   * @return null if there are no cached copies, which means that the blob itself is damaged
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  default @Nullable Blob openAnew(String key) throws IOException {
    return null;
  }

  /**
   * Opens a blob so that reads repair damage from parity; returns null if it has no parity.
   *
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  default @Nullable Blob openHealed(String key) throws IOException {
    return null;
  }

  /** Starts rewriting a damaged blob with its original bytes; the commit replaces it. */
  default BlobWriter restore(String key) throws IOException {
    throw new UnsupportedOperationException("this location does not support restoring blobs");
  }

  /**
   * A view for a pass over packs and parity in the order of their keys. It may look up many at
   * once, and therefore notice the changes of other writers a few seconds late.
   */
  default BlobStore forScan() {
    return this;
  }

  boolean exists(String key) throws IOException;

  /**
   * Length in bytes.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  long size(String key) throws IOException;

  /**
   * An unordered value that almost certainly changes when the blob is rewritten or modified.
   *
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  long stamp(String key) throws IOException;

  /** The sorted keys below a prefix ending in {@code /}. Concurrent changes may be missed. */
  List<String> list(String prefix) throws IOException;

  /**
   * Like {@link #list} for a directory of values, but may omit all keys before the last one. A
   * store that can find the last key without a listing does so.
   */
  default List<String> listEnd(String prefix) throws IOException {
    return list(prefix);
  }

  /**
   * Tells the store that a value is the last in its directory, which speeds up {@link #listEnd}.
   * The caller holds the lock that guards the directory.
   */
  default void rememberLast(String key) {}

  /** Deletes a blob if it exists. The deletion is not durable until {@link #sync}. */
  void delete(String key) throws IOException;

  /**
   * Makes all creations and deletions directly below a prefix durable. A process can die after
   * making a blob visible but before syncing it, so call this before depending on others' work.
   *
   * @param prefix ends with {@code /}, or is empty for top-level keys
   */
  void sync(String prefix) throws IOException;
}
