package io.intarsia.store.heal;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Arithmetic in GF(256) with the polynomial 0x11d. Eight products of a byte are packed into a long,
 * so one lookup and one XOR update eight parity bytes.
 */
final class Field {
  /** Parity bytes per column of a stripe. */
  static final int PARITY_BLOCKS = 8;

  private static final int ORDER = 255;
  private static final int[] POWERS = new int[2 * ORDER];
  private static final int[] LOGARITHMS = new int[ORDER + 1];

  /** Tables of {@link #ofRow}, made at first use: short packs need few. */
  private static final AtomicReferenceArray<long[]> ROWS = new AtomicReferenceArray<>(ORDER);

  static {
    int power = 1;
    for (int i = 0; i < ORDER; i++) {
      POWERS[i] = power;
      POWERS[i + ORDER] = power;
      LOGARITHMS[power] = i;
      power = power << 1 ^ (power > 127 ? 0x11d : 0);
    }
  }

  private Field() {}

  /** The generator to a power of at least 0. */
  static int power(int exponent) {
    return POWERS[exponent % ORDER];
  }

  static int multiply(int a, int b) {
    return a == 0 || b == 0 ? 0 : POWERS[LOGARITHMS[a] + LOGARITHMS[b]];
  }

  /** The products of each byte with up to eight factors, the first in the lowest bits. */
  static long[] products(int... factors) {
    long[] products = new long[256];
    for (int bit = 1; bit < 256; bit <<= 1) {
      long ofBit = 0;
      for (int i = 0; i < factors.length; i++) {
        ofBit |= (long) multiply(factors[i], bit) << (8 * i);
      }
      for (int lower = 0; lower < bit; lower++) {
        products[bit | lower] = products[lower] ^ ofBit;
      }
    }
    return products;
  }

  /** The contribution of each byte value in a row to the parity of its column. */
  static long[] ofRow(int row) {
    long[] known = ROWS.get(row);
    if (known == null) {
      int[] factors = new int[PARITY_BLOCKS];
      for (int i = 0; i < PARITY_BLOCKS; i++) {
        factors[i] = power(row * i);
      }
      known = products(factors);
      ROWS.set(row, known);
    }
    return known;
  }

  /** Inverts a non-singular matrix, destroying the argument. */
  static int[][] inverse(int[][] matrix) {
    int size = matrix.length;
    int[][] inverse = new int[size][size];
    for (int i = 0; i < size; i++) {
      inverse[i][i] = 1;
    }
    for (int column = 0; column < size; column++) {
      int pivot = column;
      while (matrix[pivot][column] == 0) {
        pivot++;
      }
      swap(matrix, pivot, column);
      swap(inverse, pivot, column);
      int factor = POWERS[ORDER - LOGARITHMS[matrix[column][column]]];
      scale(matrix[column], factor);
      scale(inverse[column], factor);
      for (int row = 0; row < size; row++) {
        int times = matrix[row][column];
        if (row != column && times != 0) {
          add(matrix[row], matrix[column], times);
          add(inverse[row], inverse[column], times);
        }
      }
    }
    return inverse;
  }

  private static void swap(int[][] rows, int a, int b) {
    int[] row = rows[a];
    rows[a] = rows[b];
    rows[b] = row;
  }

  private static void scale(int[] row, int factor) {
    for (int i = 0; i < row.length; i++) {
      row[i] = multiply(row[i], factor);
    }
  }

  private static void add(int[] to, int[] row, int times) {
    for (int i = 0; i < to.length; i++) {
      to[i] ^= multiply(row[i], times);
    }
  }
}
