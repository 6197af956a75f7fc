package io.intarsia.library.patch;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds a shortest line edit script with Myers' linear-space algorithm (An O(ND) Difference
 * Algorithm and Its Variations, 1986). For very different texts, the script may be slightly longer.
 * If the search takes too long, the remainder counts as replaced.
 */
public final class LineDifference {
  /** Steps for two texts, about a tenth of a second. */
  private static final long MAX_STEPS = 50_000_000;

  /** After this many edits from both ends, the search settles for the furthest point reached. */
  private static final int MAX_CHANGES = 2_000;

  private static final int UNREACHED = -1;

  private final int[] a;
  private final int[] b;

  /** Numbers of the lines in the texts. */
  private final int[] linesOfA;

  private final int[] linesOfB;
  private final BitSet removed;
  private final BitSet added;

  /** How far along the first text each diagonal was followed, from the start and from the end. */
  private final int[] forward;

  private final int[] backward;
  private long steps;
  private int middleOfA;
  private int middleOfB;

  /** Compares texts of line numbers, marking the lines that are only in one of them. */
  public static void find(int[] a, int[] b, BitSet removed, BitSet added) {
    LineDifference difference = new LineDifference(a, b, removed, added);
    difference.compare(0, difference.a.length, 0, difference.b.length);
  }

  private LineDifference(int[] a, int[] b, BitSet removed, BitSet added) {
    this.removed = removed;
    this.added = added;
    linesOfA = linesInBoth(a, b, removed);
    linesOfB = linesInBoth(b, a, added);
    this.a = Arrays.stream(linesOfA).map(line -> a[line]).toArray();
    this.b = Arrays.stream(linesOfB).map(line -> b[line]).toArray();
    forward = new int[linesOfA.length + linesOfB.length + 3];
    backward = new int[forward.length];
  }

  /** The lines of a text that also occur in the other; the rest are marked as different. */
  private static int[] linesInBoth(int[] text, int[] other, BitSet differing) {
    BitSet numbers = new BitSet();
    Arrays.stream(other).forEach(numbers::set);
    int[] lines = new int[text.length];
    int count = 0;
    for (int line = 0; line < text.length; line++) {
      if (numbers.get(text[line])) {
        lines[count++] = line;
      } else {
        differing.set(line);
      }
    }
    return Arrays.copyOf(lines, count);
  }

  private void compare(int fromA, int toA, int fromB, int toB) {
    int startA = fromA;
    int startB = fromB;
    int endA = toA;
    int endB = toB;
    while (startA < endA && startB < endB && a[startA] == b[startB]) {
      startA++;
      startB++;
    }
    while (startA < endA && startB < endB && a[endA - 1] == b[endB - 1]) {
      endA--;
      endB--;
    }
    if (startA == endA || startB == endB || !findMiddle(startA, endA, startB, endB)) {
      for (int line = startA; line < endA; line++) {
        removed.set(linesOfA[line]);
      }
      for (int line = startB; line < endB; line++) {
        added.set(linesOfB[line]);
      }
      return;
    }
    int splitA = middleOfA;
    int splitB = middleOfB;
    compare(startA, splitA, startB, splitB);
    compare(splitA, endA, splitB, endB);
  }

  /** Finds a point on a shortest edit path from both ends; false if that takes too long. */
  private boolean findMiddle(int fromA, int toA, int fromB, int toB) {
    int lengthA = toA - fromA;
    int lengthB = toB - fromB;
    int zero = lengthB + 1; // place of the diagonal 0
    int last = lengthA - lengthB; // the diagonal of the end
    Arrays.fill(forward, 0, lengthA + lengthB + 3, UNREACHED);
    Arrays.fill(backward, 0, lengthA + lengthB + 3, UNREACHED);
    for (int changes = 0; steps < MAX_STEPS; changes++) {
      if (changes > MAX_CHANGES) {
        return splitAtFurthest(fromA, fromB, zero, changes);
      }
      int lowest = Math.max(-changes, -lengthB + ((changes + lengthB) & 1));
      int highest = Math.min(changes, lengthA - ((changes + lengthA) & 1));
      for (int diagonal = lowest; diagonal <= highest; diagonal += 2) {
        int x = next(forward, zero + diagonal, diagonal, changes, lengthA, lengthB);
        while (x >= 0
            && x < lengthA
            && x - diagonal < lengthB
            && a[fromA + x] == b[fromB + x - diagonal]) {
          x++;
          steps++;
        }
        forward[zero + diagonal] = x;
        int met = backward[zero + last - diagonal];
        if ((last & 1) != 0 && x >= 0 && met >= 0 && x + met >= lengthA) {
          return splitAt(fromA + x, fromB + x - diagonal);
        }
      }
      for (int diagonal = lowest; diagonal <= highest; diagonal += 2) {
        int x = next(backward, zero + diagonal, diagonal, changes, lengthA, lengthB);
        while (x >= 0
            && x < lengthA
            && x - diagonal < lengthB
            && a[toA - 1 - x] == b[toB - 1 - x + diagonal]) {
          x++;
          steps++;
        }
        backward[zero + diagonal] = x;
        int met = forward[zero + last - diagonal];
        if ((last & 1) == 0 && x >= 0 && met >= 0 && x + met >= lengthA) {
          return splitAt(toA - x, toB - x + diagonal);
        }
      }
      steps += highest - lowest + 1;
    }
    return false;
  }

  private boolean splitAtFurthest(int fromA, int fromB, int zero, int changes) {
    int furthest = -1;
    for (int diagonal = Math.max(-changes, 1 - zero);
        diagonal <= changes && zero + diagonal < forward.length;
        diagonal++) {
      int x = forward[zero + diagonal];
      if (x >= 0 && 2 * x - diagonal > furthest) {
        furthest = 2 * x - diagonal;
        splitAt(fromA + x, fromB + x - diagonal);
      }
    }
    return true;
  }

  private boolean splitAt(int lineOfA, int lineOfB) {
    middleOfA = lineOfA;
    middleOfB = lineOfB;
    return true;
  }

  /** How far a diagonal is reached with one change more: by a removed or by an added line. */
  private static int next(
      int[] reached, int at, int diagonal, int changes, int lengthA, int lengthB) {
    if (changes == 0) {
      return 0;
    }
    int removing = reached[at - 1];
    int adding = reached[at + 1];
    int x = removing >= 0 && removing < lengthA ? removing + 1 : UNREACHED;
    return adding >= 0 && adding - diagonal <= lengthB ? Math.max(x, adding) : x;
  }
}
