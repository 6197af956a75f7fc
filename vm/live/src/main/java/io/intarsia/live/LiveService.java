package io.intarsia.live;

import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What can be done with live images without opening their disks, also from elsewhere. */
public interface LiveService extends AutoCloseable {

  /** A library that has live images of its own kind. */
  interface Provider {
    LiveService liveService();
  }

  /**
   * The live images of a library.
   *
   * @param library outlives them
   */
  static LiveService of(Library library) {
    return library instanceof Provider provider ? provider.liveService() : new LiveImages(library);
  }

  /** All live images, by name. */
  List<LiveImage> list() throws IOException;

  /**
   * The live image of that name.
   *
   * @throws LibraryException if there is none
   */
  LiveImage find(String name) throws IOException;

  /**
   * Makes a live image of a stored disk; no byte of it is copied.
   *
   * @param disk of the version, from 0; null for the only one
   * @param size in bytes, at least that of the version's disk; null for the same
   * @throws LibraryException if the name is taken, or there is no such disk
   */
  void create(String name, ImageReference base, @Nullable Integer disk, @Nullable Long size)
      throws IOException;

  /**
   * Makes a live image that reads as zeros.
   *
   * @param size of the disk in bytes
   * @throws LibraryException if the name is taken
   */
  void createEmpty(String name, long size) throws IOException;

  /**
   * Makes the disk of a live image larger.
   *
   * @param size in bytes
   * @throws LibraryException if it is in use, or has that size or a larger one
   */
  void resize(String name, long size) throws IOException;

  /**
   * Has a live image that another host has go on here, from the version that it stands on. What was
   * written there stays as a live image with another name.
   *
   * @throws LibraryException if it is here, or open on the other host
   */
  void takeOver(String name) throws IOException;

  /**
   * Makes a version of what was written so far. Works while the live image is in use, by another
   * process too.
   *
   * @return null if nothing was written since then
   * @throws LibraryException if there is no such live image, or the image takes no new versions
   */
  @Nullable CheckInResult commit(String name, CommitRequest request, Progress progress)
      throws IOException;

  /**
   * Deletes a live image with all that was written to it since its last commit.
   *
   * @throws LibraryException if there is none of that name, or it is in use
   */
  void discard(String name) throws IOException;

  @Override
  void close() throws IOException;
}
