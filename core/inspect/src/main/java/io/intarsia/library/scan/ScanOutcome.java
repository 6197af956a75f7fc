package io.intarsia.library.scan;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.store.chunk.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The findings of a scan in one version.
 *
 * @param isWhole whether the whole version was scanned
 * @param count the number of findings
 * @param examples the first few findings, for display
 * @param marks hashes of the findings, used to detect new findings in a later scan
 * @param suppressed hashes of further findings, which a filter left out
 */
public record ScanOutcome(
    ImageReference version,
    boolean isWhole,
    int count,
    List<String> examples,
    List<Integer> marks,
    List<Integer> suppressed) {
  /** The number of examples that are kept. */
  public static final int MAX_EXAMPLES = 3;

  /** Two lists of this length fit into one message to a server. */
  private static final int MAX_MARKS = 40_000;

  /** Longer examples are cut. */
  public static final int MAX_CHARACTERS = 200;

  /** Stands among marks that were made with {@link #mark(String, Severity, boolean)}. */
  public static final int GRADED = Integer.MIN_VALUE;

  private static final int FIXABLE_BIT = 1;
  private static final int SEVERITY_BITS = 0b1110;
  static final int GRADE_BITS = SEVERITY_BITS | FIXABLE_BIT;

  public ScanOutcome {
    count = Math.max(0, count);
    examples = examples.stream().limit(MAX_EXAMPLES).map(ScanOutcome::cut).toList();
    marks = bounded(marks);
    suppressed = bounded(suppressed);
  }

  /**
   * Sorts hashes, and folds any excess into one, so that a change in it counts as a new finding.
   */
  private static List<Integer> bounded(List<Integer> marks) {
    int[] sorted = marks.stream().mapToInt(Integer::intValue).sorted().toArray();
    if (sorted.length > MAX_MARKS) {
      sorted[MAX_MARKS - 1] =
          Arrays.hashCode(Arrays.copyOfRange(sorted, MAX_MARKS - 1, sorted.length));
      Arrays.sort(sorted, 0, MAX_MARKS);
    }
    return Arrays.stream(sorted).limit(MAX_MARKS).boxed().toList();
  }

  /**
   * Summarizes findings.
   *
   * @param findings descriptions that are stable between scans, most severe first
   */
  public static ScanOutcome of(ImageReference version, boolean isWhole, List<String> findings) {
    List<String> distinct = findings.stream().distinct().toList();
    return new ScanOutcome(
        version,
        isWhole,
        distinct.size(),
        distinct,
        distinct.stream().map(ScanOutcome::mark).toList(),
        List.of());
  }

  /** The hash of a finding's description: the first four bytes of its SHA-256. */
  public static int mark(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return HexFormat.fromHexDigits(Fingerprint.ofChunk(bytes, 0, bytes.length).toHex(), 0, 8);
  }

  /** The hash of a vulnerability, whose lowest bits say how urgent it is. */
  public static int mark(String text, Severity severity, boolean isFixable) {
    int level =
        switch (severity) {
          case UNKNOWN -> 0;
          case LOW -> 1;
          case MEDIUM -> 2;
          case HIGH -> 3;
          case CRITICAL -> 4;
        };
    return (mark(text) & ~GRADE_BITS) | (level << 1) | (isFixable ? FIXABLE_BIT : 0);
  }

  /** Whether a vulnerability has got a fix or a higher severity. */
  static boolean isMoreUrgent(int mark, int earlier) {
    return (mark & SEVERITY_BITS) > (earlier & SEVERITY_BITS)
        || (mark & FIXABLE_BIT) > (earlier & FIXABLE_BIT);
  }

  static String cut(String text) {
    return text.codePointCount(0, text.length()) <= MAX_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "...";
  }
}
