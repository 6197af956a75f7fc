package io.intarsia.store.blob;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Named byte strings, each complete and durable, or not there at all. Keys are relative paths of
 * letters, digits, {@code /}, {@code .} and {@code -}. Thread-safe.
 *
 * <p>There are two kinds. <b>Blobs</b> are in some {@link #BLOB_FOLDERS folders}. They are large
 * and never change under their key. <b>Values</b> are all else. They are small, and each is
 * replaced as a whole by compare-and-set. So an object store can keep the blobs and a database the
 * values.
 */
public interface BlobStore {
  /** Where blobs are. */
  List<String> BLOB_FOLDERS = List.of("packs/", "index/", "heal/", "search/");

  /** Stamp of a value that is not there. */
  long ABSENT = 0;

  /** Whether a key is that of a blob; all others are values. */
  static boolean isBlob(String key) {
    return BLOB_FOLDERS.stream().anyMatch(key::startsWith);
  }

  /**
   * Begins a blob.
   *
   * @param key that no blob had before
   * @throws java.nio.file.FileAlreadyExistsException if there is one
   * @throws io.intarsia.store.error.StoreFullException if there is no room (so do the writer's
   *     methods)
   */
  BlobWriter create(String key) throws IOException;

  /**
   * Begins a blob that the store can do without: when power fails, it may be gone or damaged. So
   * nothing waits for the disk. It replaces a blob of the same key.
   */
  default BlobWriter createLosable(String key) throws IOException {
    delete(key);
    return create(key);
  }

  /**
   * Replaces a value as a whole, if it is still the one that the caller knows. The caller holds the
   * lock that the value is under; the comparison protects it from a process that has lost its lock.
   *
   * @param before stamp of the known value, or {@link #ABSENT}
   * @param bytes the new value; null to delete it
   * @return false if there is another value; it stays then
   * @throws io.intarsia.store.error.StoreFullException if there is no room
   */
  boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException;

  /**
   * Opens a blob for reading. It stays readable until closed, even if deleted meanwhile. Where
   * blobs do not lie in a directory, the implementation of {@link #delete} sees to that: it keeps
   * the bytes until all sessions have ended that were alive.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  Blob open(String key) throws IOException;

  /**
   * Opens a blob of which wrong bytes were read, past the copies that hosts keep of it. What is
   * read of it replaces them.
   *
   * @return null if there are no copies: the blob itself is damaged then
   * @throws java.nio.file.NoSuchFileException if there is no such blob
   */
  default @Nullable Blob openAnew(String key) throws IOException {
    return null;
  }

  /**
   * Opens a blob such that what is damaged in it is healed when it is read, as far as it can be.
   *
   * @return null if nothing is known from which it could be healed
   * @throws java.nio.file.NoSuchFileException if there is no such blob
   */
  default @Nullable Blob openHealed(String key) throws IOException {
    return null;
  }

  /**
   * Begins to write a damaged blob again, with the bytes that it had; it replaces the damaged one
   * when it is committed.
   */
  default BlobWriter restore(String key) throws IOException {
    throw new UnsupportedOperationException("this location does not support restoring blobs");
  }

  boolean exists(String key) throws IOException;

  /**
   * Length in bytes.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  long size(String key) throws IOException;

  /**
   * A number that is another one, most likely, once the blob has been put again, or its bytes were
   * changed past this interface. It orders nothing.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  long stamp(String key) throws IOException;

  /**
   * The keys that begin with {@code prefix}, sorted. What appears or goes meanwhile may be missing
   * or there.
   *
   * @param prefix ends with {@code /}
   */
  List<String> list(String prefix) throws IOException;

  /** Deletes a blob; does nothing if there is none. May come undone if power fails; see sync. */
  void delete(String key) throws IOException;

  /**
   * Makes the present set of blobs directly below a prefix durable, whichever process put or
   * deleted them. A blob is visible before it is durable, and the process that put it may have died
   * in between. So callers sync before they build something durable on the work of others.
   *
   * @param prefix ends with {@code /}, or is empty for keys without one
   */
  void sync(String prefix) throws IOException;
}
