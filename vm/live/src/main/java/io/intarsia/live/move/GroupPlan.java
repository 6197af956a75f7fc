package io.intarsia.live.move;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares a host's recorded groups with the way its disks are used. All are sets of ids.
 *
 * @param clients the disks of each client of this host
 * @param writers the disks of each other host that forwards to this one, possibly for several VMs
 */
record GroupPlan(List<Set<Long>> groups, List<Set<Long>> clients, List<Set<Long>> writers) {
  /** The groups that are missing. They include all groups that they overlap. */
  List<Set<Long>> joins() {
    return merged(Stream.concat(groups.stream(), clients.stream()).toList()).stream()
        .filter(disks -> disks.size() > 1 && !groups.contains(disks))
        .toList();
  }

  /**
   * The parts of groups that are used without the rest.
   *
   * @param kept the unused disks that a VM may still need together with its others
   */
  List<Set<Long>> splits(Set<Long> kept) {
    List<Set<Long>> splits = new ArrayList<>();
    for (Set<Long> group : groups) {
      for (Set<Long> used : users()) {
        Set<Long> part = new HashSet<>(group);
        part.retainAll(used);
        if (!part.isEmpty() && !part.equals(group) && Collections.disjoint(group, kept)) {
          splits.add(part);
        }
      }
    }
    return splits;
  }

  /** The unused disks of groups that are partly in use. */
  Set<Long> unused() {
    Set<Long> used = new HashSet<>();
    users().forEach(used::addAll);
    Set<Long> unused = new HashSet<>();
    groups.stream().filter(group -> !Collections.disjoint(group, used)).forEach(unused::addAll);
    unused.removeAll(used);
    return unused;
  }

  private List<Set<Long>> users() {
    return merged(Stream.concat(clients.stream(), writers.stream()).toList());
  }

  /** Unites the sets that overlap. */
  private static List<Set<Long>> merged(Collection<Set<Long>> sets) {
    List<Set<Long>> merged = new ArrayList<>();
    for (Set<Long> set : sets) {
      Set<Long> union = new HashSet<>(set);
      merged.stream().filter(other -> !Collections.disjoint(other, set)).forEach(union::addAll);
      merged.removeIf(union::containsAll);
      merged.add(union);
    }
    return merged;
  }
}
