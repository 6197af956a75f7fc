package io.intarsia.pictures;

/**
 * Sums of a picture's numbers that only the owner can make: each number is added to one of 256
 * sums, or taken from it, as the key says. The sums of two pictures are as far apart as the
 * pictures, with an error of about 9 percent, and a server that sees neither cannot aim at them.
 */
final class Check {
  static final int SUMS = 256;

  private final SecretNumbers random;
  private final double[] sums = new double[SUMS];
  private int position;

  Check(SecretNumbers random) {
    this.random = random;
  }

  /** Adds the numbers of the next level. */
  void add(float[] numbers, int count) {
    for (int i = 0; i < count; i++) {
      long word = random.at(position >>> 2) >>> ((position & 3) * Short.SIZE);
      sums[(int) word & SUMS - 1] += (word & SUMS) == 0 ? numbers[i] : -numbers[i];
      position++;
    }
  }

  int sum(int index) {
    return (int) Math.rint(sums[index]);
  }

  /** The squared difference of the pictures, as far as the sums tell. */
  double distance(int[] others) {
    double distance = 0;
    for (int i = 0; i < SUMS; i++) {
      distance += (sums[i] - others[i]) * (sums[i] - others[i]);
    }
    return distance;
  }
}
