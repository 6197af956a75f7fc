package io.intarsia.library.record;

/**
 * A range of disposable data that was stored as zeros.
 *
 * @param what {@code free space}, {@code swap}, {@code pagefile} or {@code hibernation}
 * @param where the partition or file: {@code p1:/swapfile}
 * @param bytes its size, excluding holes
 */
public record Dropped(String what, String where, long bytes) {}
