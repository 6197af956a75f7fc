package io.intarsia.library.live;

import io.intarsia.library.reference.ImageReference;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The live images of a library. What they stand on is kept by gc, also when it is removed. */
public interface LiveRecords {

  /** All live images, by name. */
  List<LiveRecord> list() throws IOException;

  /**
   * The live image of that name.
   *
   * @throws io.intarsia.library.error.LibraryException if there is none
   */
  LiveRecord find(String name) throws IOException;

  /** The key of its overlay; empty where the store is not encrypted. */
  byte[] key(LiveRecord live) throws IOException;

  /** Makes the overlay of a live image, durably. Its record is written after that. */
  @FunctionalInterface
  interface Preparation {
    void prepare(long id, long virtualBytes, byte[] key) throws IOException;
  }

  /**
   * Makes a live image of a stored disk.
   *
   * @param disk number, from 0; null for the only one
   * @param virtualBytes at least the size of the stored disk; null for that
   * @throws io.intarsia.library.error.LibraryException if the name is taken, or there is no such
   *     disk
   */
  void create(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      Preparation preparation)
      throws IOException;

  /**
   * Makes a live image that reads as zeros.
   *
   * @throws io.intarsia.library.error.LibraryException if the name is taken
   */
  void createEmpty(String name, long virtualBytes, Preparation preparation) throws IOException;

  /**
   * Has a live image stand on the only disk of another version.
   *
   * @param firstLayer the first layer that the version does not have
   * @return the live image as it is then
   * @throws io.intarsia.library.error.LibraryException if the version was removed, or the live
   *     image discarded
   */
  LiveRecord rebase(LiveRecord live, ImageReference version, int firstLayer) throws IOException;

  /**
   * Has a live image that another host has go on here, from the version that it stands on. What was
   * written there stays as a live image with another name.
   *
   * @throws io.intarsia.library.error.LibraryException if it is here, open on the other host, or
   *     was never committed and began empty
   */
  void takeOver(String name, Preparation preparation) throws IOException;

  /** The same with a live image that was found before, and not with a later one of its name. */
  default void takeOver(LiveRecord live, Preparation preparation) throws IOException {
    takeOver(live.name(), preparation);
  }

  /** Tells other hosts that a live image is open here, until that is closed. */
  Closeable use(LiveRecord live) throws IOException;

  /** Tells other hosts that this one is there, also while no live image is open, until closed. */
  Closeable attend() throws IOException;

  /** How many disks the version has that a live image stands on; 0 if there is none. */
  int disksOfBase(LiveRecord live) throws IOException;

  /** Whether a live image was discarded. Its id is never used again. */
  boolean isDiscarded(long id) throws IOException;

  /** Those of many ids that are {@linkplain #isDiscarded discarded}. */
  default List<Long> discarded(List<Long> ids) throws IOException {
    List<Long> discarded = new ArrayList<>();
    for (long id : ids) {
      if (isDiscarded(id)) {
        discarded.add(id);
      }
    }
    return discarded;
  }

  /** Removes a live image. What it stood on is left to gc. */
  void discard(LiveRecord live) throws IOException;
}
