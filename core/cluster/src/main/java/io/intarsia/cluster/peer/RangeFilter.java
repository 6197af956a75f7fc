package io.intarsia.cluster.peer;

import io.intarsia.store.range.ObjectRange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLongArray;

/** A Bloom filter of this node's ranges, for its peers. Rebuilt after evictions. Thread-safe. */
public final class RangeFilter {
  private final FilterShape shape;
  private final AtomicLongArray words;

  public RangeFilter(FilterShape shape) {
    this.shape = shape;
    this.words = new AtomicLongArray(shape.bits() / Long.SIZE);
  }

  public void add(ObjectRange range) {
    for (int position : shape.positions(range)) {
      words.getAndAccumulate(position / Long.SIZE, 1L << position, (a, b) -> a | b);
    }
  }

  /** For {@link PeerFilters#put}. */
  public byte[] toBytes() {
    ByteBuffer bytes =
        ByteBuffer.allocate(words.length() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < words.length(); i++) {
      bytes.putLong(words.get(i));
    }
    return bytes.array();
  }
}
