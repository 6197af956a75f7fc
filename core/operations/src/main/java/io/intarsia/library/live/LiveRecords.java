package io.intarsia.library.live;

import io.intarsia.bytes.IoAction;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The live images of a library. Garbage collection keeps their backing versions, even removed ones.
 */
public interface LiveRecords {

  /** All live images, sorted by name. */
  List<LiveRecord> list() throws IOException;

  /**
   * Looks up a live image by name.
   *
   * @throws io.intarsia.library.error.LibraryException if it does not exist
   */
  LiveRecord find(String name) throws IOException;

  /** The encryption key of its overlay; empty if the store is not encrypted. */
  byte[] key(LiveRecord live) throws IOException;

  /** The store's keys, from which overlays derive theirs after a rotation. */
  default StoreKeys storeKeys() throws IOException {
    return StoreKeys.none();
  }

  /** Durably creates the overlay of a live image, before its record is written. */
  @FunctionalInterface
  interface Preparation {
    void prepare(long id, long virtualBytes, byte[] key) throws IOException;
  }

  /**
   * Creates a live image backed by a stored disk.
   *
   * @param disk the disk number, starting at 0; null if the version has only one disk
   * @param virtualBytes at least the size of the stored disk; null for the same size
   * @throws io.intarsia.library.error.LibraryException if the name is taken or the disk does not
   *     exist
   */
  void create(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      Preparation preparation)
      throws IOException;

  /**
   * Creates a live image that reads as zeros.
   *
   * @throws io.intarsia.library.error.LibraryException if the name is taken
   */
  void createEmpty(String name, long virtualBytes, Preparation preparation) throws IOException;

  /**
   * Like {@link #create}, or {@link #createEmpty} if there is no base, but chooses the durability.
   *
   * @param isLocal whether it has no journal
   * @throws OlderNodesException if a node could not read the record
   */
  default void createInCluster(
      String name,
      @Nullable ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      boolean isLocal,
      Preparation preparation)
      throws IOException {
    throw new LibraryException("durability can be chosen only in a cluster");
  }

  /**
   * Changes the backing version of a live image to another single-disk version.
   *
   * @param firstLayer the first layer that is not included in that version
   * @return the updated live image
   * @throws io.intarsia.library.error.LibraryException if the version was removed or the live image
   *     was discarded
   */
  LiveRecord rebase(LiveRecord live, ImageReference version, int firstLayer) throws IOException;

  /**
   * Makes the disks the bases of their live images, without adding a version that users can see.
   *
   * @param cutNanos when the disks had this content, as {@link System#nanoTime}
   * @return the updated live images, in the same order
   */
  default List<LiveRecord> commitPrivately(List<CutDisk> disks, long cutNanos) throws IOException {
    throw new LibraryException("this store does not support automatic commits");
  }

  /**
   * Moves a live image from another host to this one, starting from its backing version. The data
   * written on the other host remains there as a live image with a different name. The other disks
   * of its VM move with it, so the preparation runs once for each.
   *
   * @throws io.intarsia.library.error.LibraryException if it is already on this host, is open on
   *     the other host, or was created empty and never committed
   * @see LiveJournals#takeOver which also replays the journal
   */
  void takeOver(String name, Preparation preparation) throws IOException;

  /** Takes over exactly this live image, never a later one with the same name. */
  default void takeOver(LiveRecord live, Preparation preparation) throws IOException {
    takeOver(live.name(), preparation);
  }

  /**
   * Takes over the disks of a VM, whose writes are all committed, in one transaction.
   *
   * @param disks complete {@linkplain #groups groups}
   * @param lastChance runs just before the records are written, and prevents that by failing
   */
  default void move(List<MovedDisk> disks, Move move, Preparation preparation, IoAction lastChance)
      throws IOException {
    throw new LibraryException("this store is not shared between hosts");
  }

  /** The disks of each VM that has several. They are on one host, and leave it only together. */
  default List<List<LiveRecord>> groups() throws IOException {
    return List.of();
  }

  /** A live image, followed by the other disks of its VM. */
  default List<LiveRecord> groupOf(LiveRecord live) throws IOException {
    List<LiveRecord> disks = new ArrayList<>(List.of(live));
    disks.addAll(othersOf(live, groups()));
    return disks;
  }

  /** Picks the other disks of a live image's VM from the result of {@link #groups}. */
  static List<LiveRecord> othersOf(LiveRecord live, List<List<LiveRecord>> groups) {
    return groups.stream()
        .filter(group -> group.stream().anyMatch(disk -> disk.id() == live.id()))
        .flatMap(List::stream)
        .filter(disk -> disk.id() != live.id())
        .toList();
  }

  /**
   * Records that these live images of one host are all the disks of a VM.
   *
   * @throws OlderNodesException if a node could not read the record
   */
  default void group(List<LiveRecord> disks) throws IOException {
    throw new LibraryException("this store is not shared between hosts");
  }

  /**
   * Records that a live image has grown, if other hosts need to know.
   *
   * @throws OlderNodesException if a node could not read the record
   */
  default void resize(LiveRecord live, long virtualBytes) throws IOException {}

  /** Like {@link #list}, with their origins. */
  default LiveOrigins origins() throws IOException {
    return new LiveOrigins(list());
  }

  /** Announces to other hosts that a live image is open here, until the result is closed. */
  Closeable use(LiveRecord live) throws IOException;

  /**
   * Sends heartbeats for this host, even while no live image is open, until the result is closed.
   */
  Closeable attend() throws IOException;

  /** The number of disks in a live image's backing version; 0 if it has none. */
  int disksOfBase(LiveRecord live) throws IOException;

  /** Whether a live image was discarded. Ids are never reused. */
  boolean isDiscarded(long id) throws IOException;

  /** Returns the subset of the ids that are {@linkplain #isDiscarded discarded}. */
  default List<Long> discarded(List<Long> ids) throws IOException {
    List<Long> discarded = new ArrayList<>();
    for (long id : ids) {
      if (isDiscarded(id)) {
        discarded.add(id);
      }
    }
    return discarded;
  }

  /** Removes a live image and releases its backing version for garbage collection. */
  void discard(LiveRecord live) throws IOException;

  /** This host; null if the store is not shared between hosts. */
  default @Nullable StoreHost host() {
    return null;
  }

  /** Null unless the store is a cluster. */
  default @Nullable LiveJournals journals() {
    return null;
  }

  /** Null if the store is not shared between hosts. */
  default @Nullable OverlayReports reports() {
    StoreHost host = host();
    return host == null ? null : host.reports();
  }

  /**
   * Finds those of this host's overlays that no live image refers to, and that the user may see.
   *
   * @param directories their names; one that is not a number was set aside
   */
  default List<OrphanedOverlay> orphans(List<String> directories) throws IOException {
    return List.of();
  }

  /** Until the result is closed, a cluster host caches its uploads, which its VM will read next. */
  default Closeable cacheUploads() {
    return () -> {};
  }

  /** Fails within seconds unless a cluster's bucket takes a new object. */
  default void probe() throws IOException {}

  /**
   * Learns of all records, even one that a dying host was writing, and makes them survive the loss
   * of a cluster's database. Returns false during an outage.
   */
  default boolean trySync() throws IOException {
    return true;
  }
}
