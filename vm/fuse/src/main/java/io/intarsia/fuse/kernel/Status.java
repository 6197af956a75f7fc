package io.intarsia.fuse.kernel;

/** A node's {@code stat} data; {@code blockBytes} is the preferred I/O size (0: default). */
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
