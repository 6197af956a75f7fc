package io.intarsia.pictures;

/**
 * Denoises numbers with a learned zero-mean Gaussian mixture, computed once per magnitude bin.
 * {@link StrictMath} makes the result the same on every machine.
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
   * Fits the mixture and returns the mean squared error.
   *
   * @param counts a histogram of magnitudes, with bins of {@code width}
   * @param noise the noise power
   * @param share receives the expected signal fraction for each bin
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
