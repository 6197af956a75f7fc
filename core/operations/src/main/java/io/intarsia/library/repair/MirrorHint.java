package io.intarsia.library.repair;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Points to a store's mirrors, which keep lost data until the damaged versions are removed. */
final class MirrorHint {
  /** The empty file that marks a destination which this store has updated. */
  private static final Pattern DESTINATION = Pattern.compile("^[0-9a-f-]{36}$");

  private MirrorHint() {}

  /** The lines to show if damage remains; none if the store has no mirror left to try. */
  static List<String> lines(Workspace workspace, List<String> tried) {
    List<MirrorStatus> all = mirrors(workspace);
    List<MirrorStatus> untried =
        all.stream().filter(mirror -> !tried.contains(mirror.destination())).toList();
    if (!hasMirror(workspace) || (untried.isEmpty() && !all.isEmpty())) {
      return List.of();
    }
    return commands(
        workspace,
        untried,
        "this store has a mirror, which may still have the lost data. Do not remove the damaged versions yet, or the"
            + " next update deletes that data.");
  }

  /** The lines to show if the repair has stopped rather than discard a record. */
  static List<String> forRecord(Workspace workspace, long number) throws IOException {
    String stopped =
        "the repair has stopped, and has discarded nothing: %s has no intact copy in this store"
            .formatted(RecordFile.key(number));
    List<String> lines =
        mayHaveRecord(workspace, number)
            ? commands(workspace, mirrors(workspace), stopped + ", but a mirror may have one.")
            : new ArrayList<>(List.of(stopped));
    lines.add(
        "if no mirror or other copy of the store has the record, 'intarsia repair"
            + " --accept-lost-records' discards it. A record that has been discarded cannot be restored");
    return lines;
  }

  private static List<String> commands(
      Workspace workspace, List<MirrorStatus> mirrors, String reason) {
    List<String> lines = new ArrayList<>();
    lines.add(reason + " Repair from the mirror:");
    String repair =
        "  intarsia --store "
            + ShellQuoting.of(workspace.directory().toAbsolutePath().toString())
            + " repair --from ";
    for (MirrorStatus mirror : mirrors) {
      Instant updated = mirror.updated();
      lines.add(
          repair
              + ShellQuoting.of(mirror.destination())
              + (updated == null ? "" : "  # updated " + updated.truncatedTo(ChronoUnit.SECONDS)));
    }
    if (mirrors.isEmpty()) {
      lines.add(repair + "REMOTE"); // earlier releases did not record the name
    }
    return lines;
  }

  /** For damage that keeps the repair from running at all. */
  static DamagedException addTo(DamagedException damage, Workspace workspace) {
    if (!hasMirror(workspace)) {
      return damage;
    }
    String remote =
        mirrors(workspace).stream()
            .map(mirror -> ShellQuoting.of(mirror.destination()))
            .findFirst()
            .orElse("REMOTE");
    return new DamagedException(
        damage.file(),
        "%s; this store has a mirror: restore it with 'intarsia --store SCRATCH mirror --restore %s', and use that store or copy the file from it"
            .formatted(damage.what(), remote));
  }

  /**
   * Whether a mirror may have a record. Trying one does not rule that out, because several disks
   * may take turns at its mount point.
   */
  private static boolean mayHaveRecord(Workspace workspace, long number) throws IOException {
    return hasMirror(workspace)
        || new MirrorStatuses(workspace)
            .entries().stream()
                .map(MirrorStatuses.Entry::contents)
                .anyMatch(restored -> restored != null && restored.lastRecord() >= number);
  }

  /** The mirror that a store was restored from does not count, because it has the same damage. */
  private static boolean hasMirror(Workspace workspace) {
    String[] files = workspace.directory().resolve("mirrors").toFile().list();
    return files != null && Stream.of(files).anyMatch(DESTINATION.asPredicate());
  }

  /** The most recently updated comes first. */
  private static List<MirrorStatus> mirrors(Workspace workspace) {
    try {
      return new MirrorStatuses(workspace)
          .list().stream()
              .sorted(
                  Comparator.comparing((MirrorStatus mirror) ->
                          Objects.requireNonNullElse(mirror.updated(), Instant.MIN))
                      .reversed())
              .toList();
    } catch (IOException e) {
      return List.of(); // the keys may be what is damaged
    }
  }
}
