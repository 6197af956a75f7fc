package io.intarsia.cluster.peer;

import io.intarsia.store.range.ObjectRange;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Uses rendezvous hashing to choose the node that fetches an uncached range from the store. */
public final class RendezvousOwner {
  private final List<String> members;
  private final long[] hashes;

  /** The members include unhealthy nodes and this one. */
  public RendezvousOwner(Collection<String> members) {
    this.members = List.copyOf(members);
    this.hashes =
        this.members.stream().mapToLong(member -> new ObjectRange(member, 0, 0).hash()).toArray();
  }

  /**
   * The top owners of a range. Unhealthy ones are filtered out after ranking, so a flapping node
   * moves only its own ranges. If all seem unhealthy, they are returned anyway.
   */
  public List<String> of(ObjectRange range, int limit, Predicate<String> healthy) {
    int wanted = Math.min(2 * limit, hashes.length); // half of them may be unhealthy
    long[] weights = new long[wanted];
    int[] order = new int[wanted];
    int found = 0;
    long hash = range.hash();
    for (int member = 0; member < hashes.length; member++) {
      long weight = ObjectRange.mixed(hash ^ hashes[member]);
      if (found == wanted && weight >= weights[wanted - 1]) {
        continue;
      }
      int at = found < wanted ? found++ : wanted - 1;
      for (; at > 0 && weights[at - 1] > weight; at--) {
        weights[at] = weights[at - 1];
        order[at] = order[at - 1];
      }
      weights[at] = weight;
      order[at] = member;
    }
    List<String> first = Arrays.stream(order, 0, found).mapToObj(members::get).toList();
    List<String> healthyOwners = first.stream().filter(healthy).limit(limit).toList();
    return healthyOwners.isEmpty()
        ? first.subList(0, Math.min(limit, first.size()))
        : healthyOwners;
  }
}
