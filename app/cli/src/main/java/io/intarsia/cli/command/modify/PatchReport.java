package io.intarsia.cli.command.modify;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.report.VersionStatusJson.BootStatusJson;
import io.intarsia.command.report.VersionStatusJson.ScanStatusJson;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.status.OmissionText;
import io.intarsia.maintain.patch.PatchOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Prints the outcomes of a run. */
final class PatchReport {
  private static final String NONE = "-";

  private PatchReport() {}

  /** The remarks come first, so that the output ends with the table. */
  static void text(TextOutput text, List<PatchOutcome> outcomes) throws IOException {
    List<String> remarks = outcomes.stream().flatMap(each -> remarks(each).stream()).toList();
    for (String remark : remarks) {
      text.line(MessageLine.of(remark));
    }
    if (!remarks.isEmpty()) {
      text.line();
    }
    new Columns<PatchOutcome>()
        .left("IMAGE", each -> each.from().name())
        .left(
            "VERSION",
            each -> each.from().version() + (each.to() == null ? "" : " -> " + each.to().version()))
        .right("PACKAGES", each -> Objects.toString(each.packages(), NONE))
        .left("FINDINGS", each -> change(each, VersionStatus.Scan::findings))
        .left("FIXABLE", each -> change(each, scan -> scan.fixable().total()))
        .left(
            "BOOT",
            each ->
                Optional.ofNullable(each.after().boot())
                    .map(boot -> boot.result().word())
                    .orElse(NONE))
        .left("RESULT", PatchReport::result)
        .print(text, outcomes);
  }

  private static String result(PatchOutcome outcome) {
    List<String> causes =
        outcome.omissions().stream().map(each -> each.cause().word()).distinct().toList();
    String word = outcome.result().word();
    return causes.isEmpty() || causes.equals(List.of(word))
        ? word
        : word + " (left: " + String.join(", ", causes) + ")";
  }

  private static List<String> remarks(PatchOutcome outcome) {
    List<String> remarks = new ArrayList<>();
    String image = outcome.from().name();
    if (outcome.reason() != null) {
      remarks.add(image + ": " + outcome.reason());
    }
    List<Omission> others =
        outcome.omissions().stream().filter(each -> each.gap(image) == null).toList();
    if (!others.isEmpty()) {
      remarks.add(image + ": " + OmissionText.of(others));
    }
    VersionStatus.Scan scan = outcome.to() == null ? outcome.before() : outcome.after().scan();
    if (scan != null && outcome.result().isUpdated() && scan.fixable().total() > 0) {
      remarks.add(
          "%1$s: %2$s a fix that the package manager could not install; run 'intarsia scan %1$s --ignore-unfixed'"
              .formatted(
                  image, Counts.text(scan.fixable().total(), "finding has", "findings have")));
    }
    if (scan != null && outcome.result().isUpdated() && !scan.isComplete()) {
      remarks.add(
          "%1$s: the scan is incomplete (+); to see why, run 'intarsia scan %1$s' with the same advisories"
              .formatted(image));
    }
    return remarks;
  }

  private static String change(PatchOutcome outcome, ToIntFunction<VersionStatus.Scan> count) {
    VersionStatus.Scan after = outcome.after().scan();
    return cell(outcome.before(), count) + (after == null ? "" : " -> " + cell(after, count));
  }

  private static String cell(
      VersionStatus.@Nullable Scan scan, ToIntFunction<VersionStatus.Scan> count) {
    return scan == null ? NONE : count.applyAsInt(scan) + (scan.isComplete() ? "" : "+");
  }

  /// @param from the default version before the run
  /// @param to the new version, or the rejected one that the update would repeat
  /// @param result one of the [results](releases.md#results-of-patch)
  /// @param reason why the image is not current
  /// @param packages packages that differ between the two versions
  record PatchedJson(
      String image,
      int from,
      @Nullable Integer to,
      String result,
      @Nullable String reason,
      @Nullable Integer packages,
      List<Omission> notUpdated,
      @Nullable ScanStatusJson scanBefore,
      @Nullable ScanStatusJson scanAfter,
      @Nullable BootStatusJson boot,
      Optional<List<Gap>> gaps) {
    static PatchedJson of(PatchOutcome outcome) {
      return new PatchedJson(
          outcome.from().name(),
          Objects.requireNonNull(outcome.from().version()),
          outcome.to() == null ? null : outcome.to().version(),
          outcome.result().word(),
          outcome.reason(),
          outcome.packages(),
          outcome.omissions(),
          ScanStatusJson.of(outcome.before()),
          ScanStatusJson.of(outcome.after().scan()),
          BootStatusJson.of(outcome.after().boot()),
          JsonKeys.unlessEmpty(outcome.gaps()));
    }
  }
}
