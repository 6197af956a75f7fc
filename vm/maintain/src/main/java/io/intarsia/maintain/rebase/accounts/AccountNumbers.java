package io.intarsia.maintain.rebase.accounts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The image's number for each user ID, or each group ID, of the two bases that differs from it.
 * Accounts are matched by name.
 */
public record AccountNumbers(Map<Long, Long> common, Map<Long, Long> theirs) {
  private static final long FIRST_SYSTEM_ID = 100;
  private static final long FIRST_USER_ID = 1000;
  private static final long ID_LIMIT = 60_000;

  /** The arguments are the three sides' {@code passwd} or {@code group} files. */
  public static AccountNumbers of(String common, String ours, String theirs) {
    Map<String, Long> before = Accounts.read(common);
    Map<String, Long> our = Accounts.read(ours);
    Map<String, Long> their = Accounts.read(theirs);
    Set<Long> used = new HashSet<>(our.values());
    used.addAll(their.values());

    // An account that the image lacks keeps its ID, since the image may have renamed it.
    Map<Long, Long> oldNumbers =
        assign(before, our, idsOf(our, before::containsKey), Map.of(), used);
    Map<String, Long> known = new HashMap<>(our);
    Map<Long, Long> renamed = new HashMap<>();
    before.forEach((name, id) -> {
      known.putIfAbsent(name, oldNumbers.getOrDefault(id, id));
      if (!their.containsKey(name) && our.containsKey(name)) {
        renamed.put(id, oldNumbers.getOrDefault(id, id));
      }
    });
    used.addAll(known.values());
    return new AccountNumbers(
        oldNumbers, assign(their, known, Set.copyOf(known.values()), renamed, used));
  }

  private static Set<Long> idsOf(Map<String, Long> accounts, Predicate<String> names) {
    return accounts.entrySet().stream()
        .filter(each -> names.test(each.getKey()))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }

  /**
   * Gives each account its {@code known} ID, that of the account that it has replaced, or its own.
   * If its own is {@code taken}, it gets the first one that is not {@code used}.
   */
  private static Map<Long, Long> assign(
      Map<String, Long> accounts,
      Map<String, Long> known,
      Set<Long> taken,
      Map<Long, Long> replaced,
      Set<Long> used) {
    Map<Long, List<Long>> candidates = new LinkedHashMap<>();
    accounts.forEach((name, id) ->
        candidates
            .computeIfAbsent(id, _ -> new ArrayList<>())
            .addAll(Stream.ofNullable(known.get(name)).toList()));
    Map<Long, Long> changed = new HashMap<>();
    candidates.forEach((id, others) -> {
      if (!others.isEmpty()) {
        // Names that share an ID, such as aliases of root, keep sharing it.
        changed.put(id, others.contains(id) ? id : others.getFirst());
      } else if (replaced.containsKey(id)) {
        changed.put(id, replaced.get(id));
      } else if (taken.contains(id)) {
        long free = id >= FIRST_USER_ID ? FIRST_USER_ID : FIRST_SYSTEM_ID;
        while (free < ID_LIMIT && !used.add(free)) {
          free++;
        }
        changed.put(id, free);
      }
    });
    changed.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
    return changed;
  }
}
