package io.intarsia.bytes;

import java.util.Arrays;
import java.util.Random;

/** Random numbers whose seed is printed; {@code -Dintarsia.seed=N} replays a run. */
public final class SeededRandom {
  private SeededRandom() {}

  public static Random create() {
    return new Random(seed());
  }

  /** For tests that hold for any seed, since {@code ./check --explore} varies it. */
  public static long seed() {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    return seed;
  }

  /** Runs of random bytes and of zeros, most of them many sectors long. */
  public static byte[] sparseBytes(Random random, int size) {
    byte[] bytes = new byte[size];
    int at = 0;
    while (at < size) {
      int length = Math.min(size - at, 1 + random.nextInt(random.nextBoolean() ? 700 : 200_000));
      if (random.nextBoolean()) {
        byte[] run = new byte[length];
        random.nextBytes(run);
        System.arraycopy(run, 0, bytes, at, length);
      }
      at += length;
    }
    return bytes;
  }

  static byte[] part(byte[] bytes, long offset, long length) {
    return Arrays.copyOfRange(bytes, (int) offset, (int) (offset + length));
  }
}
