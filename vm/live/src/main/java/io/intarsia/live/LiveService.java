package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on live images that need no open disk, and so also work remotely. */
public interface LiveService extends AutoCloseable {

  /** The library must outlive the result. */
  static LiveService of(LibraryServices library) {
    LiveService remote = library.remote(LiveService.class);
    return remote != null ? remote : new LiveImages(library);
  }

  List<LiveImage> list() throws IOException;

  /** Throws {@link LibraryException} if there is no such live image. */
  LiveImage find(String name) throws IOException;

  /**
   * Creates a copy-on-write live image of a stored disk.
   *
   * @param disk index in the version, from 0; null for the only disk
   * @param size in bytes, at least that of the stored disk; null for the same size
   * @throws LibraryException if the name is taken, or there is no such disk
   */
  void create(String name, ImageReference base, @Nullable Integer disk, @Nullable Long size)
      throws IOException;

  /** Creates {@code size} bytes of zeros; throws {@link LibraryException} if the name is taken. */
  void createEmpty(String name, long size) throws IOException;

  /**
   * Like {@link #create}, or {@link #createEmpty} if there is no base, but chooses the durability.
   *
   * @param isLocal whether a flush returns once the writes are on the live image's host
   * @throws LibraryException unless the store is a cluster
   */
  void createInCluster(
      String name,
      @Nullable ImageReference base,
      @Nullable Integer disk,
      @Nullable Long size,
      boolean isLocal)
      throws IOException;

  /** Grows a disk to {@code size} bytes; fails if it is in use or not smaller than that. */
  void resize(String name, long size) throws IOException;

  /**
   * Moves a live image to this host, starting from its backing version and journal. The other
   * host's uncommitted writes remain there as a live image with a different name. The other disks
   * of its VM move with it; naming one of them afterwards does nothing.
   *
   * @throws LibraryException if it is already here, is open on the other host, or may have writes
   *     that the other host can still commit
   */
  void takeOver(String name) throws IOException;

  /** Like {@link #takeOver}, but also leaves writes behind that could be committed first. */
  void forceTakeOver(String name) throws IOException;

  /**
   * Stores the current state as a version, even while any process uses the live image.
   *
   * @return null if nothing was written since the last commit
   * @throws LibraryException if there is no such live image, or the image takes no new versions
   */
  @Nullable CheckInResult commit(String name, CommitRequest request, Progress progress)
      throws IOException;

  /**
   * Deletes a live image with its uncommitted writes; fails if it is missing or in use, or may have
   * writes on another host.
   */
  void discard(String name) throws IOException;

  /**
   * Like {@link #discard}, but also accepts writes on a host that is gone. As after a takeover,
   * they remain there as a live image with a different name. Discarding that too releases its base.
   */
  void forceDiscard(String name) throws IOException;

  @Override
  void close() throws IOException;
}
