package io.intarsia.library.cache;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The contents of a library, for a host that caches them or deploys from another machine. Versions
 * are named by their ids, chunks and objects as the store names them. Any call may be repeated. The
 * streams are specified in docs/internals/formats/cache.md.
 *
 * <p>Rights: only versions that the user may read are counted, named and sent.
 */
public interface Contents {
  /** Most names in one call of {@link #send}. */
  int MAX_NAMES = 1 << 16;

  /**
   * Lists the chunks that most default versions need.
   *
   * @param sizeBytes of the cache; the list has about twice as much, since compression varies
   */
  void popular(long sizeBytes, OutputStream list, Progress progress) throws IOException;

  /**
   * Says how much of each default version some chunks are.
   *
   * @param names the first 8 bytes of each
   */
  List<NearShare> near(InputStream names, Progress progress) throws IOException;

  /** Writes the objects that say which chunks a disk consists of. Disks count from 0. */
  void map(String version, int disk, OutputStream objects) throws IOException;

  /**
   * Writes chunks of a version, compressed, in any order.
   *
   * @param names up to {@link #MAX_NAMES}, of 32 bytes each
   * @throws io.intarsia.library.error.LibraryException if the version does not have one of them
   */
  void send(String version, InputStream names, OutputStream parcels) throws IOException;
}
