package io.intarsia.fuse.kernel;

/**
 * What {@code stat} says of a node.
 *
 * @param mode type and permission bits
 * @param device of device files, as {@code stat} has it
 * @param usedBytes that it takes
 * @param blockBytes that programs should read or write at once; 0 for what is usual
 */
public record Status(
    long id,
    int mode,
    long links,
    long user,
    long group,
    int device,
    long size,
    long usedBytes,
    Time accessed,
    Time modified,
    Time changed,
    int blockBytes) {
  static final int DIRECTORY = 0040000;

  /** Since 1970. */
  public record Time(long seconds, int nanos) {
    private static final long SECOND = 1_000_000_000;

    public static Time ofNanos(long nanos) {
      return new Time(Math.floorDiv(nanos, SECOND), (int) Math.floorMod(nanos, SECOND));
    }
  }
}
