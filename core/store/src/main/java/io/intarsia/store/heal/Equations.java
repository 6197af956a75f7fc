package io.intarsia.store.heal;

/** Reconstructs the lost blocks of a stripe from parity. */
final class Equations {
  private final int unknown;
  private final long[][] tables;

  /**
   * @param rows those of the lost blocks, at most eight
   */
  Equations(int... rows) {
    this.unknown = rows.length;
    int[][] matrix = new int[unknown][unknown];
    for (int measurement = 0; measurement < unknown; measurement++) {
      for (int i = 0; i < unknown; i++) {
        matrix[measurement][i] = Field.power(rows[i] * measurement);
      }
    }
    int[][] inverse = Field.inverse(matrix);
    this.tables = new long[unknown][];
    for (int measurement = 0; measurement < unknown; measurement++) {
      int[] factors = new int[unknown];
      for (int i = 0; i < unknown; i++) {
        factors[i] = inverse[i][measurement];
      }
      tables[measurement] = Field.products(factors);
    }
  }

  /** The lost blocks, in the order of their rows. */
  byte[][] solve(long[] sums) {
    byte[][] blocks = new byte[unknown][sums.length];
    for (int column = 0; column < sums.length; column++) {
      long solved = 0;
      for (int i = 0; i < unknown; i++) {
        solved ^= tables[i][(int) (sums[column] >>> (8 * i)) & 255];
      }
      for (int i = 0; i < unknown; i++) {
        blocks[i][column] = (byte) (solved >>> (8 * i));
      }
    }
    return blocks;
  }
}
