package io.intarsia.cluster.peer;

import io.intarsia.store.range.ObjectRange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Bloom filters of all peers as one matrix of bits: a row for each position, a column for each
 * peer. So one look-up reads a few rows and names every peer that may have a range.
 *
 * <p>Thread-safe. Look-ups do not wait for changes: one that meets a filter half replaced may name
 * a peer wrongly or not at all, as filters do anyway.
 */
public final class PeerFilters {
  private final FilterShape shape;
  private volatile Matrix matrix;

  /** One column per peer (null if unused), and {@code words} longs per row. */
  private record Matrix(@Nullable String[] columns, int words, long[] bits) {}

  /** Each peer's previous filter, so that an update changes only the bits that differ. */
  private final Map<Integer, byte[]> last = new HashMap<>();

  public PeerFilters(FilterShape shape) {
    this.shape = shape;
    this.matrix = new Matrix(new @Nullable String[Long.SIZE], 1, new long[shape.bits()]);
  }

  int length() {
    return shape.bits() / Byte.SIZE;
  }

  /** Adds or replaces a peer's filter, which must have the common size. */
  public synchronized void put(String peer, byte[] filter) {
    if (filter.length != shape.bits() / Byte.SIZE) {
      throw new IllegalArgumentException(
          ("the Bloom filter of %s has %d bytes, but this node uses %d bytes: set the same"
                  + " size on all nodes")
              .formatted(peer, filter.length, shape.bits() / Byte.SIZE));
    }
    int column = column(peer);
    if (column < 0) {
      column = column(null);
    }
    if (column < 0) {
      column = matrix.columns.length;
      widen();
    }
    replace(column, filter);
    name(column, peer);
  }

  /** Forgets the filter of a peer, if there is one. */
  public synchronized void remove(String peer) {
    int column = column(peer);
    if (column >= 0) {
      name(column, null);
      replace(column, new byte[shape.bits() / Byte.SIZE]);
      last.remove(column);
    }
  }

  /** All peers that may have a range, in no particular order. */
  public List<String> holders(ObjectRange range) {
    Matrix now = matrix;
    int[] rows = shape.positions(range);
    List<String> holders = new ArrayList<>();
    for (int word = 0; word < now.words; word++) {
      long all = -1;
      for (int i = 0; i < rows.length && all != 0; i++) {
        all &= now.bits[rows[i] * now.words + word];
      }
      for (; all != 0; all &= all - 1) {
        String peer = now.columns[word * Long.SIZE + Long.numberOfTrailingZeros(all)];
        if (peer != null) {
          holders.add(peer);
        }
      }
    }
    return holders;
  }

  private int column(@Nullable String peer) {
    return Arrays.asList(matrix.columns).indexOf(peer);
  }

  private void name(int column, @Nullable String peer) {
    @Nullable String[] columns = matrix.columns.clone();
    columns[column] = peer;
    matrix = new Matrix(columns, matrix.words, matrix.bits);
  }

  private void replace(int column, byte[] filter) {
    ByteBuffer old = ByteBuffer.wrap(last.getOrDefault(column, new byte[filter.length]));
    ByteBuffer words = ByteBuffer.wrap(filter).order(ByteOrder.LITTLE_ENDIAN);
    old.order(ByteOrder.LITTLE_ENDIAN);
    long mask = 1L << column;
    for (int row = 0; row < shape.bits(); row += Long.SIZE) {
      for (long changed = old.getLong() ^ words.getLong(); changed != 0; changed &= changed - 1) {
        int changedRow = row + Long.numberOfTrailingZeros(changed);
        matrix.bits[changedRow * matrix.words + column / Long.SIZE] ^= mask;
      }
    }
    last.put(column, filter.clone());
  }

  private void widen() {
    Matrix old = matrix;
    int words = old.words * 2;
    long[] bits = new long[Math.multiplyExact(shape.bits(), words)];
    for (int row = 0; row < shape.bits(); row++) {
      System.arraycopy(old.bits, row * old.words, bits, row * words, old.words);
    }
    matrix = new Matrix(Arrays.copyOf(old.columns, words * Long.SIZE), words, bits);
  }
}
