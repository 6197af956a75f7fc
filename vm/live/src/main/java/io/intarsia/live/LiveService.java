package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on live images that need no open disk, and so also work remotely. */
public interface LiveService extends AutoCloseable {

  /** Where the writes to a live image in a cluster are when a flush returns. */
  enum Durability {
    CLUSTER,
    LOCAL
  }

  /**
   * A copy-on-write live image of a stored disk.
   *
   * @param disk index in the version, from 0; null for the only disk
   * @param size in bytes, at least that of the stored disk; null for the same size
   * @param durability null for the default; only a cluster accepts another value
   */
  record CloneRequest(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long size,
      @Nullable Durability durability) {}

  /** A live image of {@code size} bytes of zeros. */
  record EmptyRequest(String name, long size, @Nullable Durability durability) {}

  /** {@code force} also leaves writes behind that could be committed first. */
  record TakeOverRequest(String name, boolean force) {}

  /**
   * {@code force} also accepts writes on a host that is gone. As after a takeover, they remain
   * there as a live image with a different name. Discarding that too releases its base.
   */
  record DiscardRequest(String name, boolean force) {}

  /** The library must outlive the result. */
  static LiveService of(LibraryServices library) {
    LiveService remote = library.remote(LiveService.class);
    return remote != null ? remote : new LiveImages(library);
  }

  @Remote(name = "live", needs = Permission.OWNER)
  List<LiveImage> list() throws IOException;

  /** Throws {@link LibraryException} if there is no such live image. */
  @Remote(name = "live-find", needs = Permission.OWNER)
  LiveImage find(String name) throws IOException;

  /** Throws {@link LibraryException} if the name is taken, or there is no such disk. */
  @Remote(name = "live-create", needs = Permission.READ, positional = 4)
  void create(CloneRequest request) throws IOException;

  default void create(String name, ImageReference base, @Nullable Integer disk, @Nullable Long size)
      throws IOException {
    create(new CloneRequest(name, base, disk, size, null));
  }

  /** Throws {@link LibraryException} if the name is taken. */
  @Remote(name = "live-create-empty", needs = Permission.NONE, positional = 2)
  void createEmpty(EmptyRequest request) throws IOException;

  default void createEmpty(String name, long size) throws IOException {
    createEmpty(new EmptyRequest(name, size, null));
  }

  /** Grows a disk to {@code size} bytes; fails if it is in use or not smaller than that. */
  @Remote(name = "live-resize", needs = Permission.OWNER)
  void resize(String name, long size) throws IOException;

  /**
   * Moves a live image to this host, starting from its backing version and journal. The other
   * host's uncommitted writes remain there as a live image with a different name. The other disks
   * of its VM move with it; naming one of them afterwards does nothing.
   *
   * @throws LibraryException if it is already here, is open on the other host, or may have writes
   *     that the other host can still commit
   */
  @Remote(name = "live-take-over", needs = Permission.OWNER, positional = 1)
  void takeOver(TakeOverRequest request) throws IOException;

  default void takeOver(String name) throws IOException {
    takeOver(new TakeOverRequest(name, false));
  }

  /**
   * Stores the current state as a version, even while any process uses the live image.
   *
   * @return null if nothing was written since the last commit
   * @throws LibraryException if there is no such live image, or the image takes no new versions
   */
  @Remote(name = "live-commit", needs = Permission.OWNER)
  @Nullable CheckInResult commit(String name, CommitRequest request, Progress progress)
      throws IOException;

  /**
   * Deletes a live image with its uncommitted writes; fails if it is missing or in use, or may have
   * writes on another host.
   */
  @Remote(name = "live-discard", needs = Permission.OWNER, positional = 1)
  void discard(DiscardRequest request) throws IOException;

  default void discard(String name) throws IOException {
    discard(new DiscardRequest(name, false));
  }

  @Override
  void close() throws IOException;
}
