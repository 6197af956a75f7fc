package io.intarsia.library.transfer;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import io.intarsia.library.status.ImageOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * One side of a transfer between two stores. {@link PushVersion} reads from the sender and writes
 * to the receiver; either may be remote.
 *
 * <p>A version id is 64 hexadecimal digits, and is the same in every store that holds the same
 * objects, encrypted or not. Chunks and objects use the names that they have in an unencrypted
 * store.
 *
 * <p>Calls are stateless apart from the data that they store. Any call can therefore be repeated in
 * a separate request, and an interrupted transfer restarts with {@link #offer}.
 *
 * <p>A sender sends only what the user may read. A receiver reports data as present, and accepts
 * references to it, only if the data is in a readable version that the caller specifies, or if the
 * same user sent it within the last day. Administrators can refer to all data.
 */
public interface Transfer {
  /** The maximum number of common versions in one call. */
  int MAX_COMMON = 8;

  /** The maximum number of names in one call of {@link #missing}. */
  int MAX_NAMES = 1 << 16;

  /**
   * The number of uncompressed bytes after which {@link PushVersion} starts a new call of {@link
   * #send}.
   */
  long CALL_BYTES = 256L << 20;

  // The sender

  /** Returns a version's metadata, and related versions that the receiver may already have. */
  @Remote(name = "transfer-offer", needs = Permission.READ)
  Offer offer(ImageReference version) throws IOException;

  /**
   * Lists the data that a version needs in addition to the common versions, in disk order. The list
   * consists of groups of names, each with its delta bases. Referenced data precedes the objects
   * that refer to it.
   *
   * @param version the version id
   * @param common the ids of versions that the receiver has, most similar first
   */
  @Remote(name = "transfer-needed", needs = Permission.READ)
  void needed(String version, List<String> common, OutputStream groups) throws IOException;

  /**
   * Writes batches, which are groups with their compressed data.
   *
   * @param version the version id
   * @param common as for {@link #needed}
   * @param groups the wanted groups from {@link #needed}, or parts of them, up to {@link
   *     #CALL_BYTES}; read completely before anything is written
   */
  @Remote(name = "transfer-send", needs = Permission.READ)
  void send(String version, List<String> common, InputStream groups, OutputStream batches)
      throws IOException;

  /**
   * Lists all images that the user may read, with their versions, for {@link #adopt} on the
   * receiver.
   */
  @Remote(name = "transfer-images", needs = Permission.READ)
  List<ReplicatedImage> images() throws IOException;

  // The receiver

  /**
   * Checks that the user may send data, and that the store is writable and not full. It stores
   * nothing.
   *
   * @param removes whether the user's token or SSH key must also allow removing versions
   * @return false if less than 1 GiB is known to be free
   */
  @Remote(name = "transfer-probe", needs = Permission.NONE)
  boolean probe(boolean removes) throws IOException;

  /**
   * Returns those of the given versions that are here, readable and not known to be damaged, in
   * order.
   */
  @Remote(name = "transfer-known", needs = Permission.READ)
  List<String> known(List<String> versions) throws IOException;

  /**
   * Reports which names this store lacks.
   *
   * @param common the ids of versions that may contain some of them
   * @param names up to {@link #MAX_NAMES} names of 32 bytes each
   * @return one bit for each name, least significant bit first; 1 means that it must be sent
   */
  @Remote(name = "transfer-missing", needs = Permission.READ)
  byte[] missing(List<String> common, InputStream names) throws IOException;

  /**
   * Stores the output of {@link #send}. All data is durable on return; after a failure, part of it
   * may be.
   *
   * @param common the ids of versions that contain the delta bases of these batches
   * @throws LibraryException if the data does not match its names, or depends on data that the user
   *     may not read
   */
  @Remote(name = "transfer-put", needs = Permission.READ)
  void put(List<String> common, InputStream batches) throws IOException;

  /**
   * Adds a version whose data is completely stored. Does nothing if the image already has that
   * version.
   *
   * @param version the sender's offer
   * @param common the ids of versions that it depends on
   * @param name the image name in this store
   * @throws NotAllowedException if the user may not add versions to the image
   * @throws LibraryException if data is missing or invalid, or if the name belongs to a different
   *     image
   */
  @Remote(name = "transfer-finish", needs = Permission.WRITE)
  Received finish(SentVersion version, List<String> common, String name, Progress progress)
      throws IOException;

  /**
   * Like {@link #finish}, but first pins the image's current default version. It needs no more
   * permissions than that method.
   */
  @Remote(name = "transfer-finish-keeping-default", needs = Permission.WRITE)
  Received finishKeepingDefault(
      SentVersion version, List<String> common, String name, Progress progress) throws IOException;

  /**
   * Applies the sender's default version, lock, labels, description, owner and access list to an
   * image, unless they were changed in this store since the last call.
   *
   * @param isNew whether the caller has just created the image
   * @return false if the local values were kept
   * @throws NotAllowedException if the user is not an administrator
   */
  @Remote(name = "transfer-adopt", needs = Permission.ADMINISTRATOR)
  boolean adopt(ReplicatedImage image, boolean isNew) throws IOException;

  /**
   * Saves the options of {@code patch} that the sender's image has.
   *
   * @return false if the image keeps other options, which are newer or were saved in this store
   * @throws NotAllowedException if they differ, and the user may not release the image's versions
   */
  @Remote(name = "transfer-adopt-options", needs = Permission.WRITE)
  boolean adoptOptions(String image, ImageOptions options) throws IOException;
}
