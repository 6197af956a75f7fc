package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.work.Budget;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that an image's files need until they are stored, and reserves it from the
 * {@link Budget} while the plan grows, so that concurrent check-ins do not count on the same
 * memory.
 */
final class PlanMemory implements AutoCloseable {
  private static final int INODE_BYTES = 128;
  private static final int CLAIM_BYTES = 56;
  private static final int COPY_BYTES = 512;
  private static final int SHARED_RANGE_BYTES = 32;

  /** The part of the heap that a check-in needs for its buffers and caches. */
  private static final long BUFFER_BYTES = 96L << 20;

  /** Memory is reserved in steps of this size. Any heap has room for the first. */
  private static final long STEP_BYTES = 8L << 20;

  private final ClaimedRanges claims;
  private final LongSupplier room;
  private Budget.@Nullable Reservation reservation;
  private long grantedBytes = STEP_BYTES;
  private int inodes;
  private int acceptedInodes;
  private long directoryBytes;
  private long acceptedDirectoryBytes;
  private long otherBytes;
  private long acceptedOtherBytes;
  private long spareBytes;

  PlanMemory(ClaimedRanges claims) {
    this(claims, PlanMemory::room);
  }

  /** {@code room} gives the bytes that the plan may take at the moment. */
  PlanMemory(ClaimedRanges claims, LongSupplier room) {
    this.claims = claims;
    this.room = room;
  }

  static long bytes(long inodes, long claims) {
    return inodes * INODE_BYTES + claims * CLAIM_BYTES;
  }

  /**
   * The bytes for one more plan. Reservations are generous, so other operations cannot take them
   * all.
   */
  static long room() {
    long guaranteed = Math.max(STEP_BYTES, (Budget.baseHeap() - BUFFER_BYTES) / 2);
    return Math.max(guaranteed, Budget.unreserved() - BUFFER_BYTES);
  }

  void addInode(String type) throws TooLargeException {
    inodes++;
    require(type);
  }

  /** Makes room for the record of what a content shares with another. */
  void addCopy(String type, FileLayout.Overlap common) throws TooLargeException {
    add(type, COPY_BYTES + (long) SHARED_RANGE_BYTES * common.ranges().count());
  }

  void add(String type, long bytes) throws TooLargeException {
    otherBytes += bytes;
    require(type);
  }

  /** Makes room for sorting a directory whose entries take this many bytes. */
  void holdDirectory(String type, long bytes) throws TooLargeException {
    directoryBytes = Math.max(directoryBytes, 2 * bytes);
    require(type);
  }

  /** Throws if the plan has outgrown the memory while reading a file system of this type. */
  void require(String type) throws TooLargeException {
    if (inodes > PlanLimits.MAX_INODES
        || claims.size() > PlanLimits.MAX_CLAIMS
        || (neededBytes() > grantedBytes && !grow())) {
      throw new TooLargeException(type);
    }
  }

  private long neededBytes() {
    return bytes(inodes, claims.size()) + directoryBytes + otherBytes;
  }

  private boolean grow() {
    close();
    grantedBytes = Math.clamp(room.getAsLong() - spareBytes, 0, neededBytes() + STEP_BYTES);
    reservation = Budget.reserve(grantedBytes);
    return neededBytes() <= grantedBytes;
  }

  /** The number of owned ranges that fit, including those of the present claims. */
  int maxRanges() {
    long spare = (room.getAsLong() - neededBytes()) / (2 * CLAIM_BYTES);
    return Math.clamp(claims.size() + spare, 0, PlanLimits.MAX_CLAIMS);
  }

  /** Starts a file system. If the previous one was not accepted, its memory is free again. */
  void begin() {
    spareBytes = 0;
    inodes = acceptedInodes;
    directoryBytes = acceptedDirectoryBytes;
    otherBytes = acceptedOtherBytes;
  }

  /** Keeps a quarter of the free memory for the file systems after the current one. */
  void leaveRoom() {
    if (spareBytes == 0) {
      close();
      spareBytes = Math.max(1, (room.getAsLong() - neededBytes()) / 4);
      grow();
    }
  }

  /** Keeps the memory of the current file system. */
  void accept() {
    acceptedInodes = inodes;
    acceptedDirectoryBytes = directoryBytes;
    acceptedOtherBytes = otherBytes;
  }

  /** Releases the reservation. The operation that stores the plan makes its own. */
  @Override
  public void close() {
    if (reservation != null) {
      reservation.close();
    }
  }
}
