package io.intarsia.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.range.ObjectRange;
import org.junit.jupiter.api.Test;

class PeerFiltersTest {
  private static final int PEERS = 200;
  private static final int RANGES = 500;
  private static final FilterShape SHAPE = FilterShape.of(RANGES, 0.01);

  private final PeerFilters filters = new PeerFilters(SHAPE);

  /** Each peer has ranges of its own. */
  private static ObjectRange range(int peer, int number) {
    return new ObjectRange("packs/" + peer, number * 1000L, 1000);
  }

  private static byte[] filter(int peer) {
    RangeFilter filter = new RangeFilter(SHAPE);
    for (int i = 0; i < RANGES; i++) {
      filter.add(range(peer, i));
    }
    return filter.toBytes();
  }

  @Test
  void findsAllHoldersWithFewFalsePositives() {
    for (int peer = 0; peer < PEERS; peer++) {
      filters.put("peer" + peer, filter(peer));
    }
    long falsePositives = 0;
    for (int peer = 0; peer < PEERS; peer++) {
      for (int i = 0; i < RANGES; i += 10) {
        var holders = filters.holders(range(peer, i));
        assertThat(holders).contains("peer" + peer);
        falsePositives += holders.size() - 1;
      }
    }
    double rate = falsePositives / (double) (PEERS * (PEERS - 1) * RANGES / 10);
    assertThat(rate).isBetween(0.005, 0.02);
  }

  @Test
  void forgetsReplacedAndRemovedFilters() {
    filters.put("a", filter(1));
    filters.put("b", filter(1));
    filters.put("a", filter(2));
    assertThat(filters.holders(range(1, 0))).containsExactly("b");
    filters.remove("b");
    filters.put("c", filter(3)); // reuses b's slot
    assertThat(filters.holders(range(1, 0))).isEmpty();
    assertThat(filters.holders(range(2, 0))).containsExactly("a");
    assertThat(filters.holders(range(3, 0))).containsExactly("c");
  }

  @Test
  void rejectsFilterOfWrongSize() {
    assertThatThrownBy(() -> filters.put("a", new byte[8]))
        .hasMessageContaining("set the same size on all nodes");
  }

  @Test
  void matchesRangeParsedFromCacheFileName() {
    ObjectRange range = new ObjectRange("packs/0a/0a12.pack.77", 4096, 851_230);
    RangeFilter filter = new RangeFilter(SHAPE);
    filter.add(ObjectRange.named(range.name()));
    PeerFilters filters = new PeerFilters(SHAPE);
    filters.put("peer", filter.toBytes());
    assertThat(filters.holders(range)).containsExactly("peer");
  }
}
