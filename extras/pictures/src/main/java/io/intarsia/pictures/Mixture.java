package io.intarsia.pictures;

/**
 * Tells numbers from the noise upon them. The numbers are taken for a mixture of normal
 * distributions around zero, which is learnt from what is seen. All depends on magnitudes alone, so
 * it is computed once for each bin of them. {@link StrictMath} gives the same on every machine.
 */
final class Mixture {
  private static final double MIN_WEIGHT = 1e-6;

  private final double[] weights;
  private final double[] powers;
  private final double[] odds;
  private final double[] gains;

  Mixture(double power, double[] weights, double[] powers) {
    this.weights = weights.clone();
    this.powers = powers.clone();
    this.odds = new double[weights.length];
    this.gains = new double[weights.length];
    for (int i = 0; i < powers.length; i++) {
      this.powers[i] *= power;
    }
  }

  /**
   * Learns from what is seen.
   *
   * @param counts how many magnitudes are in each bin
   * @param width of a bin
   * @param noise power of the noise
   * @param share set to the part of a number in each bin that is no noise, on average
   * @return how far the numbers are from that, squared, on average
   */
  double learn(int[] counts, double width, double noise, float[] share) {
    int kinds = weights.length;
    double[] logs = new double[kinds];
    for (int i = 0; i < kinds; i++) {
      double total = powers[i] + noise;
      gains[i] = powers[i] / total;
      logs[i] = StrictMath.log(weights[i]) - StrictMath.log(total) / 2;
    }
    double[] count = new double[kinds];
    double[] energy = new double[kinds];
    double error = 0;
    long all = 0;
    for (int bin = 0; bin < counts.length; bin++) {
      if (counts[bin] == 0) {
        continue;
      }
      double square = (bin + 0.5) * width * (bin + 0.5) * width;
      double gain = weigh(logs, square, noise);
      double second = 0;
      for (int i = 0; i < kinds; i++) {
        double power = gains[i] * gains[i] * square + gains[i] * noise;
        double part = odds[i] * counts[bin];
        count[i] += part;
        energy[i] += part * power;
        second += odds[i] * power;
      }
      share[bin] = (float) gain;
      error += counts[bin] * (second - gain * gain * square);
      all += counts[bin];
    }
    for (int i = 0; i < kinds; i++) {
      weights[i] = Math.max(count[i] / all, MIN_WEIGHT);
      powers[i] = Math.max(energy[i] / all / weights[i], MIN_WEIGHT);
    }
    return error / all;
  }

  /** Sets the odds of each distribution for a number of this square; returns the mean gain. */
  private double weigh(double[] logs, double square, double noise) {
    double most = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < odds.length; i++) {
      odds[i] = logs[i] - square / (2 * (powers[i] + noise));
      most = Math.max(most, odds[i]);
    }
    double sum = 0;
    for (int i = 0; i < odds.length; i++) {
      odds[i] = StrictMath.exp(odds[i] - most);
      sum += odds[i];
    }
    double gain = 0;
    for (int i = 0; i < odds.length; i++) {
      odds[i] /= sum;
      gain += odds[i] * gains[i];
    }
    return gain;
  }
}
