package io.intarsia.library.scan;

import io.intarsia.catalog.VersionId;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.service.EntryList;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored findings of one scanner in one image. Specified in docs/internals/formats/service.md.
 *
 * @param scanner a hash of its whole command
 * @param program the first word of that command; the arguments may contain secrets
 * @param since when a scan last found something new
 */
record ScanEntry(
    VersionId version,
    int scanner,
    String program,
    Instant time,
    Instant since,
    boolean isAccepted,
    int count,
    List<String> examples,
    int[] marks) {
  static final EntryList<ScanEntry> LIST =
      new EntryList<>("findings", ScanEntry::write, ScanEntry::read);

  /** The entry of a scan with findings, given the previous one of this image and scanner. */
  static ScanEntry of(
      VersionId version,
      String command,
      ScanOutcome outcome,
      Instant now,
      @Nullable ScanEntry before) {
    int[] marks = outcome.marks().stream().mapToInt(Integer::intValue).toArray();
    ScanEntry same = before != null && before.covers(outcome) ? before : null;
    String first = command.strip().split("\\s+", 2)[0];
    return new ScanEntry(
        version,
        ScanOutcome.mark(command),
        first.contains("=")
            ? "a program"
            : ScanOutcome.cut(first.substring(first.lastIndexOf('/') + 1)),
        now,
        same == null ? now : same.since,
        same != null && same.isAccepted,
        outcome.count(),
        outcome.examples(),
        marks);
  }

  /**
   * Adds to a later scan's outcome the findings of this entry that it has not shown to be gone:
   * those that it suppressed, or all of them after a partial scan of the same version.
   */
  ScanOutcome carryOver(VersionId scanned, ScanOutcome outcome) {
    boolean keepsAll =
        version.equals(scanned) && (!outcome.isWhole() || !outcome.suppressed().isEmpty());
    int mask = identityMask(outcome);
    Set<Integer> reported = identities(outcome.marks(), mask);
    Set<Integer> suppressed = identities(outcome.suppressed(), mask);
    List<Integer> kept =
        findings()
            .filter(mark -> !reported.contains(mark & mask))
            .filter(mark -> keepsAll || suppressed.contains(mark & mask))
            .toList();
    if (kept.isEmpty()) {
      return outcome;
    }
    boolean hasNew = !covers(outcome);
    // An entry may count more findings than it has hashes.
    int total = Math.max(keepsAll ? count : 0, outcome.count() + kept.size());
    return new ScanOutcome(
        outcome.version(),
        false,
        total,
        !hasNew && total == count ? examples : outcome.examples(),
        Stream.concat(outcome.marks().stream(), kept.stream()).toList(),
        List.of());
  }

  /** Whether an incomplete scan of another version would only take findings away. */
  boolean outlasts(VersionId scanned, ScanOutcome outcome) {
    int mask = identityMask(outcome);
    Set<Integer> seen = identities(outcome.marks(), mask);
    seen.addAll(identities(outcome.suppressed(), mask));
    return !outcome.isWhole()
        && !version.equals(scanned)
        && covers(outcome)
        && !findings().allMatch(mark -> seen.contains(mark & mask));
  }

  /** Whether a later scan has found nothing that is new, or more urgent than it was. */
  private boolean covers(ScanOutcome outcome) {
    int mask = identityMask(outcome);
    boolean hasGrades = isGraded() && outcome.marks().contains(ScanOutcome.GRADED);
    Map<Integer, List<Integer>> known =
        findings().collect(Collectors.groupingBy(mark -> mark & mask));
    return outcome.marks().stream()
        .filter(mark -> mark != ScanOutcome.GRADED)
        .allMatch(mark ->
            known.getOrDefault(mark & mask, List.of()).stream()
                .anyMatch(earlier -> !hasGrades || !ScanOutcome.isMoreUrgent(mark, earlier)));
  }

  private boolean isGraded() {
    return marks.length > 0 && marks[0] == ScanOutcome.GRADED;
  }

  private Stream<Integer> findings() {
    return Arrays.stream(marks).boxed().filter(mark -> mark != ScanOutcome.GRADED);
  }

  /** The bits of a mark that identify a finding both here and in an outcome. */
  private int identityMask(ScanOutcome outcome) {
    return isGraded() || outcome.marks().contains(ScanOutcome.GRADED)
        ? ~ScanOutcome.GRADE_BITS
        : -1;
  }

  private static Set<Integer> identities(List<Integer> marks, int mask) {
    return marks.stream().map(mark -> mark & mask).collect(Collectors.toCollection(HashSet::new));
  }

  String key() {
    return version.imageId() + "-" + Integer.toHexString(scanner) + "-" + since.toEpochMilli();
  }

  ScanEntry accepted(boolean is) {
    return new ScanEntry(version, scanner, program, time, since, is, count, examples, marks);
  }

  ScanEntry withCount(int other) {
    return new ScanEntry(
        version, scanner, program, time, since, isAccepted, other, examples, marks);
  }

  private void write(BodyWriter body) {
    body.varint(version.imageId()).varint(version.number()).i32(scanner);
    Texts.write(body, program);
    body.varint(time.toEpochMilli())
        .varint(since.toEpochMilli())
        .u8(isAccepted ? 1 : 0)
        .varint(count);
    Texts.writeList(body, examples);
    body.varint(marks.length);
    Arrays.stream(marks).forEach(body::i32);
  }

  private static ScanEntry read(BodyReader body) throws InvalidObjectException {
    VersionId version = new VersionId(body.varint(), body.varint());
    int scanner = body.i32();
    String program = Texts.read(body);
    Instant time = Instant.ofEpochMilli(body.varint());
    Instant since = Instant.ofEpochMilli(body.varint());
    boolean isAccepted = body.u8() != 0;
    int count = body.varintInt(Integer.MAX_VALUE);
    List<String> examples = Texts.readList(body);
    int[] marks = new int[body.count(Integer.MAX_VALUE, Integer.BYTES)];
    for (int i = 0; i < marks.length; i++) {
      marks[i] = body.i32();
    }
    return new ScanEntry(
        version, scanner, program, time, since, isAccepted, count, examples, marks);
  }
}
