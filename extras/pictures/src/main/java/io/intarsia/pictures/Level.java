package io.intarsia.pictures;

/**
 * One level of details of one plane that is sensed: three bands of equal size. In secret order it
 * is cut into rows; some outputs of each row's transform are samples. Groups of rows are solved
 * apart, so that the server's memory does not grow with the picture.
 *
 * @param plane 0 is the brightness
 * @param number 1 is the finest level
 * @param width of each band
 * @param height of each band
 * @param percent of the outputs that are kept
 */
record Level(int plane, int number, int width, int height, int percent) {
  private static final int SHORTEST_ROW = 1 << 10;
  private static final int MAX_ROW = 1 << 16;

  /** Rows of a level, roughly, if they are not of the shortest or longest kind. */
  private static final int TYPICAL_ROWS = 9;

  private static final int MAX_GROUP = 1 << 20;
  private static final int BANDS = 3;

  int size() {
    return BANDS * width * height;
  }

  /** A power of 4. */
  int rowLength() {
    int length = MAX_ROW;
    while (length > SHORTEST_ROW && length * TYPICAL_ROWS > size()) {
      length /= 4;
    }
    return length;
  }

  int rows() {
    return Math.ceilDiv(size(), rowLength());
  }

  int groups() {
    return Math.ceilDiv(rows() * rowLength(), MAX_GROUP);
  }

  /** The first row of a group; that of the group after the last is how many rows there are. */
  int firstRow(int group) {
    return (int) ((long) rows() * group / groups());
  }

  /** Whether nothing of it is left out, so that it is encrypted and not sensed. */
  boolean isWhole() {
    return percent == 100;
  }

  private int keptOutputs() {
    return rowLength() * percent / 100;
  }

  int sampleCount(int group) {
    return (firstRow(group + 1) - firstRow(group)) * keptOutputs();
  }

  /** The kept outputs in ascending order; the choice is public and independent of the picture. */
  int[] outputs() {
    int[] outputs = new int[keptOutputs()];
    long state = plane * 8L + number;
    int chosen = 0;
    for (int output = 0; chosen < outputs.length; output++) {
      state += 0x9E3779B97F4A7C15L;
      long word = (state ^ state >>> 30) * 0xBF58476D1CE4E5B9L;
      word = (word ^ word >>> 27) * 0x94D049BB133111EBL;
      word ^= word >>> 31;
      if (Math.unsignedMultiplyHigh(word, rowLength() - output) < outputs.length - chosen) {
        outputs[chosen++] = output;
      }
    }
    return outputs;
  }

  /** Takes the level out of the wavelets of its plane, with zeros behind it up to whole rows. */
  float[] cut(float[] wavelets, int stride) {
    float[] numbers = new float[rows() * rowLength()];
    for (int line = 0; line < BANDS * height; line++) {
      System.arraycopy(wavelets, place(line, stride), numbers, line * width, width);
    }
    return numbers;
  }

  /** Puts the level back among the wavelets of its plane. */
  void paste(float[] numbers, float[] wavelets, int stride) {
    for (int line = 0; line < BANDS * height; line++) {
      System.arraycopy(numbers, line * width, wavelets, place(line, stride), width);
    }
  }

  /** Squared difference of the level from that among the wavelets of its plane. */
  double distance(float[] numbers, float[] wavelets, int stride) {
    double distance = 0;
    for (int line = 0; line < BANDS * height; line++) {
      int place = place(line, stride);
      for (int x = 0; x < width; x++) {
        float difference = numbers[line * width + x] - wavelets[place + x];
        distance += difference * difference;
      }
    }
    return distance;
  }

  /** Where a line of the bands begins: right above, left below, right below. */
  private int place(int line, int stride) {
    int band = line / height + 1;
    return (line % height + (band >> 1) * height) * stride + (band & 1) * width;
  }
}
