package io.intarsia.library.transfer;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * One side of a transfer between two stores. {@link PushVersion} asks one of them, the sender, and
 * tells the other one, the receiver; either may be on another machine.
 *
 * <p>Versions have ids: 64 hexadecimal digits that are the same in all stores that hold the same
 * objects, encrypted or not. Chunks and objects have the names of a store that is not encrypted.
 *
 * <p>No call depends on one before it, apart from what that stored. So any call may be repeated,
 * each in a request of its own, and a transfer that was interrupted begins again with {@link
 * #offer}.
 *
 * <p>Rights: a sender sends what the user may read. A receiver says that it has something, and
 * takes references to it, only if it is in a version that the caller names and may read, or if the
 * same user sent it within a day. To administrators everything is known.
 */
public interface Transfer {
  /** Most versions in a list of common ones. */
  int MAX_COMMON = 8;

  /** Most names in one call of {@link #missing}. */
  int MAX_NAMES = 1 << 16;

  /** Plain bytes after which {@link PushVersion} begins another call of {@link #send}. */
  long CALL_BYTES = 256L << 20;

  // The sender

  /** What there is to say about a version, and which other versions the receiver may have. */
  Offer offer(ImageReference version) throws IOException;

  /**
   * Writes what a version needs beyond others, in the order of its disks: groups of names, each
   * with what it is to be compressed after. What something references comes before it.
   *
   * @param version its id
   * @param common ids of versions that the receiver has, the most similar first
   */
  void needed(String version, List<String> common, OutputStream groups) throws IOException;

  /**
   * Writes groups with their bytes, compressed: parcels.
   *
   * @param version its id
   * @param common the same as of {@link #needed}
   * @param groups those of {@link #needed} that are wanted, or parts of them, up to {@link
   *     #CALL_BYTES}; read to the end before anything is written
   */
  void send(String version, List<String> common, InputStream groups, OutputStream parcels)
      throws IOException;

  /** All images that the user may read, with their versions, for {@link #adopt} elsewhere. */
  List<MirroredImage> images() throws IOException;

  // The receiver

  /** Those of some versions that this store has and that the user may read, in the same order. */
  List<String> known(List<String> versions) throws IOException;

  /**
   * Says what this store lacks.
   *
   * @param common ids of versions that may have some of it
   * @param names up to {@link #MAX_NAMES}, of 32 bytes each
   * @return a bit for each name, the lowest of a byte first: 1 if it is to be sent
   */
  byte[] missing(List<String> common, InputStream names) throws IOException;

  /**
   * Stores what {@link #send} has written. All of it is durable when this returns; what came before
   * a failure may be.
   *
   * @param common ids of versions that these parcels build on
   * @throws LibraryException if the bytes are not those named, or build on what the user may not
   *     read
   */
  void put(List<String> common, InputStream parcels) throws IOException;

  /**
   * Adds a version all of whose parts are stored. A version that the image has already is not added
   * again.
   *
   * @param version what the sender offered
   * @param common ids of versions that it builds on
   * @param name of the image here
   * @throws NotAllowedException if the image takes no versions from this user
   * @throws LibraryException if something is missing or no part of an image, or if the name means
   *     another image
   */
  Received finish(SentVersion version, List<String> common, String name, Progress progress)
      throws IOException;

  /**
   * Gives an image its default version, lock, labels, description, owner and access list, unless
   * somebody has changed them here since the last time.
   *
   * @param isNew whether the caller has just made the image
   * @return false if they stay as they are here
   * @throws NotAllowedException if the user is no administrator
   */
  boolean adopt(MirroredImage image, boolean isNew) throws IOException;
}
