package io.intarsia.library.cache;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Serves the contents of a library to a remote host that caches or deploys them. Versions are
 * identified by id, and chunks and objects by their names in the store. All calls are idempotent.
 * The streams are specified in docs/internals/formats/cache.md.
 *
 * <p>Only versions that the user may read are counted, listed or sent.
 */
public interface Contents {
  /** The maximum number of names in one call of {@link #send}. */
  int MAX_NAMES = 1 << 16;

  /**
   * Lists the chunks that the most default versions share.
   *
   * @param sizeBytes the cache size; the list covers about twice as much, because compression
   *     varies
   */
  @Remote(name = "contents-popular", needs = Permission.READ)
  void popular(long sizeBytes, OutputStream list, Progress progress) throws IOException;

  /**
   * Reports how much of each default version a set of chunks covers.
   *
   * @param names the first 8 bytes of each chunk's name
   */
  @Remote(name = "contents-near", needs = Permission.READ)
  List<NearShare> near(InputStream names, Progress progress) throws IOException;

  /** Writes the objects that map a disk to its chunks. Disks are numbered from 0. */
  @Remote(name = "contents-map", needs = Permission.READ)
  void map(String version, int disk, OutputStream objects) throws IOException;

  /**
   * Writes compressed chunks of a version, in any order.
   *
   * @param names up to {@link #MAX_NAMES} names of 32 bytes each
   * @throws io.intarsia.library.error.LibraryException if one of them is not part of the version
   */
  @Remote(name = "contents-send", needs = Permission.READ)
  void send(String version, InputStream names, OutputStream batches) throws IOException;
}
