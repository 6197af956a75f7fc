package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Groups dependent packs that share bases, which are freed only if all are recompressed. */
final class BaseGroups {
  private final Map<PackId, Integer> numbers = new HashMap<>();
  private final List<PackId> packs = new ArrayList<>();
  private final List<Integer> parents = new ArrayList<>();
  private final List<Double> saved = new ArrayList<>();
  private final Map<Integer, Double> wantedBases = new HashMap<>();

  /**
   * Packs that share bases.
   *
   * @param savedBytes the stored bytes that recompressing them would save
   * @param baseBytes the stored bytes of the bases that would need a replacement
   */
  record Group(List<PackId> packs, double savedBytes, double baseBytes) {}

  /** Numbers a pack, which starts in its own group. */
  int number(PackId pack) {
    Integer known = numbers.putIfAbsent(pack, packs.size());
    if (known != null) {
      return known;
    }
    packs.add(pack);
    parents.add(parents.size());
    saved.add(0.0);
    return packs.size() - 1;
  }

  PackId pack(int number) {
    return packs.get(number);
  }

  void join(int one, int other) {
    parents.set(root(one), root(other));
  }

  void save(int pack, double bytes) {
    saved.set(pack, saved.get(pack) + bytes);
  }

  void addWantedBase(int pack, double bytes) {
    wantedBases.merge(pack, bytes, Double::sum);
  }

  /** All groups that keep anything. */
  List<Group> groups() {
    Map<Integer, List<PackId>> members = new LinkedHashMap<>();
    Map<Integer, Double> bytes = new HashMap<>();
    for (int i = 0; i < packs.size(); i++) {
      members.computeIfAbsent(root(i), _ -> new ArrayList<>()).add(packs.get(i));
      bytes.merge(root(i), saved.get(i), Double::sum);
    }
    Map<Integer, Double> bases = new HashMap<>();
    wantedBases.forEach((pack, length) -> bases.merge(root(pack), length, Double::sum));
    List<Group> groups = new ArrayList<>();
    members.forEach((root, all) ->
        groups.add(new Group(all, bytes.getOrDefault(root, 0.0), bases.getOrDefault(root, 0.0))));
    return groups;
  }

  private int root(int number) {
    int at = number;
    while (parents.get(at) != at) {
      parents.set(at, parents.get(parents.get(at)));
      at = parents.get(at);
    }
    return at;
  }
}
