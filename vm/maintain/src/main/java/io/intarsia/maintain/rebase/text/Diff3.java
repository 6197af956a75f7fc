package io.intarsia.maintain.rebase.text;

import io.intarsia.library.patch.LineDifference;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The three-way merge of diff3: between two lines that both sides kept, only one side may have made
 * changes, or both the same. A line includes its terminator.
 */
public final class Diff3 {
  private static final int CHANGED = -1;

  private Diff3() {}

  /** Returns null for a conflict. */
  public static @Nullable String merge(String common, String ours, String theirs) {
    List<String> before = lines(common);
    List<String> our = lines(ours);
    List<String> their = lines(theirs);
    int[] inOurs = positions(before, our);
    int[] inTheirs = positions(before, their);
    StringBuilder merged = new StringBuilder();
    int start = 0;
    int ourStart = 0;
    int theirStart = 0;
    for (int line = 0; line <= before.size(); line++) {
      if (inOurs[line] == CHANGED || inTheirs[line] == CHANGED) {
        continue;
      }
      String chosen =
          SequenceMerge.choose(
              String.join("", before.subList(start, line)),
              String.join("", our.subList(ourStart, inOurs[line])),
              String.join("", their.subList(theirStart, inTheirs[line])));
      if (chosen == null) {
        return null;
      }
      merged.append(chosen).append(line < before.size() ? before.get(line) : "");
      start = line + 1;
      ourStart = inOurs[line] + 1;
      theirStart = inTheirs[line] + 1;
    }
    return merged.toString();
  }

  private static List<String> lines(String text) {
    return Arrays.stream(text.split("(?<=\n)", -1)).filter(line -> !line.isEmpty()).toList();
  }

  /** Where each common line is in the changed text, followed by that text's end. */
  private static int[] positions(List<String> common, List<String> changed) {
    Map<String, Integer> numbers = new HashMap<>();
    ToIntFunction<String> number = line -> numbers.computeIfAbsent(line, _ -> numbers.size());
    int[] before = common.stream().mapToInt(number).toArray();
    int[] after = changed.stream().mapToInt(number).toArray();
    BitSet removed = new BitSet();
    BitSet added = new BitSet();
    LineDifference.find(before, after, removed, added);
    BitSet maybeRemoved = ambiguous(before, removed);
    BitSet maybeAdded = ambiguous(after, added);
    int[] positions = new int[before.length + 1];
    Arrays.fill(positions, CHANGED);
    int position = -1;
    for (int line = 0; line <= before.length; line++) {
      if (!removed.get(line)) {
        position = added.nextClearBit(position + 1);
        positions[line] = maybeRemoved.get(line) || maybeAdded.get(position) ? CHANGED : position;
      }
    }
    return positions;
  }

  /**
   * The repeated lines across which a change could be shifted. If they could separate two changes,
   * one that both sides made might be applied twice.
   */
  private static BitSet ambiguous(int[] text, BitSet changed) {
    BitSet lines = new BitSet();
    int start = changed.nextSetBit(0);
    while (start >= 0) {
      int end = changed.nextClearBit(start);
      int length = end - start;
      for (int i = end; i < text.length && !changed.get(i) && text[i] == text[i - length]; i++) {
        lines.set(i);
      }
      for (int i = start - 1; i >= 0 && !changed.get(i) && text[i] == text[i + length]; i--) {
        lines.set(i);
      }
      start = changed.nextSetBit(end);
    }
    return lines;
  }
}
