package io.intarsia.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.range.ObjectRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeersTest {
  private static final long SECOND = 1_000_000_000L;
  private static final FilterShape SHAPE = FilterShape.of(100, 0.001);
  private static final ObjectRange RANGE = new ObjectRange("packs/1", 0, 1 << 20);

  private final Random random = new Random(5);
  private final List<String> members = IntStream.range(0, 20).mapToObj(i -> "node" + i).toList();

  private Peers peers(String self) {
    Peers peers = new Peers(self, SHAPE);
    peers.members(members);
    return peers;
  }

  private static List<String> asked(List<FetchStep> order) {
    return order.stream().map(FetchStep::peer).toList();
  }

  @Test
  void nodesAgreeOnOwnerThatFetchesFromBucket() {
    List<FetchStep> order = peers("node0").order(RANGE, false, 0, random);
    String owner = order.getFirst().peer();
    assertThat(order).allMatch(FetchStep::fetches);
    assertThat(peers("node1").order(RANGE, false, 0, random).getFirst().peer()).isEqualTo(owner);
    assertThat(peers(owner).order(RANGE, false, 0, random)).isEmpty();
    assertThat(peers("node2").order(RANGE, true, 0, random)).isEmpty();
  }

  @Test
  void holdersComeBeforeOwnersUnlessTheyAreBusyOrFailing() {
    Peers peers = peers("node0");
    RangeFilter filter = new RangeFilter(SHAPE);
    filter.add(RANGE);
    for (String holder : List.of("node1", "node2", "node3")) {
      peers.filter(holder, filter.toBytes());
    }
    peers.busy("node1", 0);
    peers.failed("node2", 0);
    assertThat(asked(peers.order(RANGE, true, 1, random))).containsExactly("node3");
    assertThat(asked(peers.order(RANGE, true, SECOND / 2, random)))
        .containsExactlyInAnyOrder("node1", "node3");
    assertThat(peers.order(RANGE, false, 1, random))
        .extracting(FetchStep::fetches)
        .containsExactly(false, true, true, true);
  }

  @Test
  void spreadsRequestsAcrossFastPeers() {
    Map<String, PeerHistory> histories = new HashMap<>();
    for (int i = 0; i < members.size(); i++) {
      boolean near = i < 10;
      histories.put(
          members.get(i), PeerHistory.NONE.asked().answered((near ? 5 + i : 500) * 1000L, 4096));
    }
    Set<String> first = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      first.add(PeerChoice.of(members, histories::get, 0, 1, random).getFirst());
    }
    assertThat(first).hasSizeGreaterThan(4).isSubsetOf(members.subList(0, 10));
  }

  @Test
  void reassignsOnlyRangesOfDepartedNode() {
    RendezvousOwner all = new RendezvousOwner(members);
    List<String> fewer = new ArrayList<>(members);
    String departed = fewer.remove(7);
    RendezvousOwner remaining = new RendezvousOwner(fewer);
    int moved = 0;
    for (int i = 0; i < 2000; i++) {
      ObjectRange range = new ObjectRange("packs/1", i, 1);
      String owner = all.of(range, 1, each -> true).getFirst();
      String next = remaining.of(range, 1, each -> true).getFirst();
      if (owner.equals(departed)) {
        moved++;
        assertThat(all.of(range, 1, each -> !each.equals(departed))).containsExactly(next);
      } else {
        assertThat(next).isEqualTo(owner);
      }
    }
    assertThat(moved).isBetween(60, 140); // a twentieth
    assertThat(all.of(RANGE, 2, each -> false)).hasSize(2); // used even if all are unhealthy
  }

  @Test
  void busyNodeRedirectsToEarlierReceivers() {
    Peers busy = peers("node0");
    assertThat(busy.receivers(RANGE, random)).containsExactly("node0"); // the client should retry
    busy.gave(RANGE, "node1");
    busy.gave(RANGE, "node2");
    List<String> named = busy.receivers(RANGE, random);
    assertThat(named).containsExactlyInAnyOrder("node1", "node2");
    assertThat(asked(peers("node1").instead(named, 0))).containsExactly("node2");
  }

  @Test
  void promotesDistantHolderToNeighbour() {
    Peers peers = new Peers("self", SHAPE);
    List<String> many = IntStream.range(0, 100).mapToObj(i -> "node" + i).toList();
    peers.members(many);
    assertThat(peers.others(0, random)).containsExactlyInAnyOrderElementsOf(many);
    List<String> far = new ArrayList<>(many);
    far.removeAll(peers.neighbours());
    peers.found(far.getFirst());
    peers.members(many);
    assertThat(peers.neighbours()).hasSize(33).contains(far.getFirst());
  }
}
