package io.intarsia.fuse.kernel;

import java.util.Set;

/** Answers {@code FUSE_INIT}, which negotiates the protocol version and capabilities. */
final class Handshake {
  private static final int MAJOR = 7;

  /** The version of the protocol whose structures are used here. */
  private static final int MINOR = 38;

  private static final int ASYNC_READ = 1;
  private static final int ATOMIC_TRUNCATE = 1 << 3;
  private static final int BIG_WRITES = 1 << 5;
  private static final int READDIRPLUS = 1 << 13;
  private static final int READDIRPLUS_AUTO = 1 << 14;
  private static final int ASYNC_DIRECT_IO = 1 << 15;
  private static final int PARALLEL_DIROPS = 1 << 18;
  private static final int MAX_PAGES = 1 << 22;

  private static final int WANTED =
      ASYNC_READ
          | ATOMIC_TRUNCATE
          | BIG_WRITES
          | READDIRPLUS
          | READDIRPLUS_AUTO
          | ASYNC_DIRECT_IO
          | PARALLEL_DIROPS
          | MAX_PAGES;

  /** Requests in the background (read-ahead, asynchronous I/O) that the kernel sends at once. */
  private static final int MAX_BACKGROUND = 64;

  /** The smallest page size. With larger pages, the limits in bytes still bound each request. */
  private static final int PAGE_BYTES = 4096;

  private Handshake() {}

  static void answer(Message message, Set<Capability> capabilities) {
    int wanted =
        capabilities.stream()
            .mapToInt(capability -> capability.flags)
            .reduce(WANTED, (a, b) -> a | b);
    message.putInt(MAJOR);
    message.putInt(MINOR);
    message.putInt(
        Message.MAX_DATA); // limits read-ahead; the kernel keeps a lower limit of its own
    message.putInt(message.getInt(12) & wanted);
    message.putShort(MAX_BACKGROUND);
    message.putShort(MAX_BACKGROUND * 3 / 4);
    message.putInt(Message.MAX_DATA);
    message.putInt(1); // time granularity in nanoseconds
    message.putShort(Message.MAX_DATA / PAGE_BYTES);
    message.putZeros(34);
  }
}
