package io.intarsia.pictures;

/** Reads what {@link NumberWriter} wrote; other input yields arbitrary numbers. */
final class NumberReader extends NumberCoder {
  private final byte[] bytes;
  private int next;
  private int value;

  NumberReader(byte[] bytes) {
    this.bytes = bytes;
    for (int i = 0; i < Integer.BYTES; i++) {
      shift();
    }
  }

  int read() {
    return code(0);
  }

  @Override
  int choose(int bit, int middle) {
    return Integer.compareUnsigned(value, middle) <= 0 ? 0 : 1;
  }

  @Override
  void shift() {
    value = value << 8 | (next < bytes.length ? bytes[next] & 0xff : 0);
    next++;
  }
}
