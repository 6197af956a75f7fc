package io.intarsia.pictures;

/**
 * Denoises the unshuffled coefficients by grouping those with similar local energy, both nearby and
 * in the other two bands.
 */
final class Neighbours {
  private static final int KINDS = 16;
  private static final int REACH = 2;
  private static final int AREA = (2 * REACH + 1) * (2 * REACH + 1);
  private static final float OWN_BAND = 0.4f;
  private static final float ALL_BANDS = 0.2f;

  private static final int BINS = 1024;
  private static final int LESSONS = 6;
  private static final double[] WEIGHTS = {0.5, 0.35, 0.15};
  private static final double[] POWERS = {0.1, 0.7, 4};
  private static final double MIN_POWER = 1e-3;
  private static final float SMALLEST = 1e-20f;

  /** Of a float this leaves its exponent and eight more bits, which keep its order. */
  private static final int SHIFT = 15;

  private static final int SURROUNDINGS = 1 << 16;

  private final float[] numbers;
  private final int width;
  private final int height;
  private final int size;

  private Neighbours(float[] numbers, Level level) {
    this.numbers = numbers;
    this.width = level.width();
    this.height = level.height();
    this.size = level.size();
  }

  /** Denoises a level, given the noise power. */
  static void clean(float[] numbers, Level level, double noise) {
    Neighbours neighbours = new Neighbours(numbers, level);
    char[] surroundings = neighbours.surroundings();
    neighbours.clean(surroundings, neighbours.kinds(surroundings), noise);
  }

  /** The local energy around each number. */
  private char[] surroundings() {
    char[] result = new char[size];
    int band = width * height;
    float[][] near = new float[3][width];
    for (int y = 0; y < height; y++) {
      for (int b = 0; b < 3; b++) {
        near(b * band, y, near[b]);
      }
      for (int b = 0; b < 3; b++) {
        int at = b * band + y * width;
        for (int x = 0; x < width; x++) {
          float all = near[0][x] + near[1][x] + near[2][x];
          float energy = OWN_BAND * near[b][x] + ALL_BANDS * all;
          result[at + x] = (char) (Float.floatToRawIntBits(Math.max(energy, 0)) >>> SHIFT);
        }
      }
    }
    return result;
  }

  /** Sets the mean energy around each number of a line, without its own. */
  private void near(int band, int y, float[] result) {
    float[] sums = new float[width + 2 * REACH];
    for (int dy = -REACH; dy <= REACH; dy++) {
      int line = band + inside(y + dy, height) * width;
      for (int x = 0; x < width; x++) {
        float number = numbers[line + x];
        sums[REACH + x] += number * number;
      }
    }
    for (int i = 0; i < REACH; i++) {
      sums[i] = sums[REACH + inside(i - REACH, width)];
      sums[REACH + width + i] = sums[REACH + inside(width + i, width)];
    }
    int line = band + y * width;
    for (int x = 0; x < width; x++) {
      float own = numbers[line + x];
      float sum = sums[x] + sums[x + 1] + sums[x + 2] + sums[x + 3] + sums[x + 4];
      result[x] = (sum - own * own) / (AREA - 1);
    }
  }

  /** What lies beyond the edge is mirrored. */
  static int inside(int position, int length) {
    int mirrored = Math.floorMod(position, 2 * length);
    return mirrored < length ? mirrored : 2 * length - 1 - mirrored;
  }

  /** Assigns local energies to classes of roughly equal size. */
  private byte[] kinds(char[] surroundings) {
    int[] counts = new int[SURROUNDINGS];
    for (char each : surroundings) {
      counts[each]++;
    }
    byte[] kinds = new byte[SURROUNDINGS];
    long before = 0;
    for (int i = 0; i < SURROUNDINGS; i++) {
      kinds[i] = (byte) (before * KINDS / size);
      before += counts[i];
    }
    return kinds;
  }

  private void clean(char[] surroundings, byte[] kinds, double noise) {
    float[] largest = new float[KINDS];
    double[] power = new double[KINDS];
    int[] count = new int[KINDS];
    for (int i = 0; i < size; i++) {
      int kind = kinds[surroundings[i]];
      float magnitude = Math.abs(numbers[i]);
      largest[kind] = Math.max(largest[kind], magnitude);
      power[kind] += magnitude * magnitude;
      count[kind]++;
    }
    float[] bins = new float[KINDS];
    for (int kind = 0; kind < KINDS; kind++) {
      bins[kind] = (BINS - 1) / Math.max(largest[kind], SMALLEST);
    }
    int[][] counts = new int[KINDS][BINS];
    for (int i = 0; i < size; i++) {
      int kind = kinds[surroundings[i]];
      counts[kind][(int) (Math.abs(numbers[i]) * bins[kind])]++;
    }
    float[][] shares = new float[KINDS][BINS];
    for (int kind = 0; kind < KINDS; kind++) {
      if (count[kind] > 0) {
        double own = Math.max(power[kind] / count[kind] - noise, MIN_POWER * noise);
        Mixture mixture = new Mixture(own, WEIGHTS, POWERS);
        for (int i = 0; i < LESSONS; i++) {
          mixture.learn(counts[kind], 1 / (double) bins[kind], noise, shares[kind]);
        }
      }
    }
    for (int i = 0; i < size; i++) {
      int kind = kinds[surroundings[i]];
      numbers[i] *= shares[kind][(int) (Math.abs(numbers[i]) * bins[kind])];
    }
  }
}
