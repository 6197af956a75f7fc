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
import java.util.Set;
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
    ScanEntry same = before != null && before.hasAll(marks) ? before : null;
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
    Set<Integer> reported = new HashSet<>(outcome.marks());
    Set<Integer> suppressed = new HashSet<>(outcome.suppressed());
    List<Integer> kept =
        Arrays.stream(marks)
            .boxed()
            .filter(mark -> !reported.contains(mark) && (keepsAll || suppressed.contains(mark)))
            .toList();
    if (kept.isEmpty()) {
      return outcome;
    }
    boolean hasNew = !reported.stream().allMatch(this::has);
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
    Set<Integer> seen = new HashSet<>(outcome.marks());
    seen.addAll(outcome.suppressed());
    return !outcome.isWhole()
        && !version.equals(scanned)
        && outcome.marks().stream().allMatch(this::has)
        && !Arrays.stream(marks).allMatch(seen::contains);
  }

  private boolean has(int mark) {
    return Arrays.binarySearch(marks, mark) >= 0;
  }

  private boolean hasAll(int[] others) {
    return Arrays.stream(others).allMatch(this::has);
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
