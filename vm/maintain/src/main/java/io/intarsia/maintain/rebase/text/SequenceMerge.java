package io.intarsia.maintain.rebase.text;

import io.intarsia.library.patch.LineDifference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge of lists whose items have keys, such as the lines of {@code /etc/fstab} or the
 * words of a kernel command line. Unlike diff3, it merges changes to adjacent items.
 *
 * @param inner merges an item that both sides changed
 */
public record SequenceMerge(UnaryOperator<String> key, ItemMerge inner) {
  /** For options of the form {@code name} or {@code name=value}. */
  public static final SequenceMerge OPTIONS =
      new SequenceMerge(option -> option.split("=", -1)[0], (_, _, _) -> null);

  @FunctionalInterface
  interface ItemMerge {
    /** Returns null for a conflict. */
    @Nullable String merge(String common, String ours, String theirs);
  }

  /** What became of each common item on one side, and what was inserted before it, by position. */
  private record Side(Map<Integer, String> kept, Map<Integer, List<String>> inserted) {
    List<String> before(int position) {
      return inserted.getOrDefault(position, List.of());
    }
  }

  /** The value of the side that changed it; null if both did, differently. */
  static @Nullable String choose(String common, String ours, String theirs) {
    if (theirs.equals(common) || theirs.equals(ours)) {
      return ours;
    }
    return ours.equals(common) ? theirs : null;
  }

  /** Returns null for a conflict. */
  public @Nullable List<String> merge(List<String> common, List<String> ours, List<String> theirs) {
    Side our = align(common, ours);
    Side their = align(common, theirs);
    Map<String, List<String>> ourAdditions = additions(our);
    for (Map.Entry<String, List<String>> added : additions(their).entrySet()) {
      if (!ourAdditions.getOrDefault(added.getKey(), added.getValue()).equals(added.getValue())) {
        return null;
      }
    }
    List<String> merged = new ArrayList<>();
    for (int i = 0; i <= common.size(); i++) {
      merged.addAll(our.before(i));
      their.before(i).stream()
          .filter(item -> !ourAdditions.containsKey(key.apply(item)))
          .forEach(merged::add);
      if (i < common.size() && !add(common.get(i), our.kept.get(i), their.kept.get(i), merged)) {
        return null;
      }
    }
    return merged;
  }

  private boolean add(
      String common, @Nullable String ours, @Nullable String theirs, List<String> merged) {
    if (ours == null || theirs == null) {
      return (ours == null || ours.equals(common)) && (theirs == null || theirs.equals(common));
    }
    String item = choose(common, ours, theirs);
    item = item == null ? inner.merge(common, ours, theirs) : item;
    return item != null && merged.add(item);
  }

  private Map<String, List<String>> additions(Side side) {
    return side.inserted.values().stream()
        .flatMap(List::stream)
        .filter(item -> !item.isBlank())
        .collect(Collectors.groupingBy(key));
  }

  private Side align(List<String> common, List<String> changed) {
    Map<String, Integer> numbers = new HashMap<>();
    // An unchanged item must not be paired with another one that has the same key.
    Set<String> unchanged = new HashSet<>(common);
    unchanged.retainAll(new HashSet<>(changed));
    ToIntFunction<String> number =
        item ->
            numbers.computeIfAbsent(
                unchanged.contains(item) ? "\n" + item : key.apply(item), _ -> numbers.size());
    BitSet removed = new BitSet();
    BitSet added = new BitSet();
    LineDifference.find(
        common.stream().mapToInt(number).toArray(),
        changed.stream().mapToInt(number).toArray(),
        removed,
        added);
    Side side = new Side(new HashMap<>(), new TreeMap<>());
    int position = 0;
    for (int i = 0; i < changed.size(); i++) {
      if (added.get(i)) {
        side.inserted.computeIfAbsent(position, _ -> new ArrayList<>()).add(changed.get(i));
      } else {
        position = removed.nextClearBit(position);
        side.kept.put(position++, changed.get(i));
      }
    }
    return side;
  }
}
