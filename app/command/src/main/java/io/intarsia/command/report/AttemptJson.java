package io.intarsia.command.report;

import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.command.report.VersionStatusJson.AuthorKeys;
import io.intarsia.command.terminal.JsonKey;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param from the default version when it began
/// @param to the version that it made or tested, or the earlier one that prevented an update
/// @param result one of the [results](releases.md#results-of-patch), or `unfinished`
/// @param evidence only with `--attempt`
public record AttemptJson(
    String id,
    int from,
    @Nullable Integer to,
    String result,
    @Nullable String reason,
    List<Omission> notUpdated,
    AuthorKeys authorKeys,
    boolean hasEvidence,
    Optional<EvidenceJson> evidence) {
  public static AttemptJson of(
      PatchAttempt attempt, boolean hasEvidence, @Nullable PatchEvidence evidence) {
    return new AttemptJson(
        attempt.id(),
        attempt.from(),
        attempt.to(),
        attempt.result().word(),
        attempt.reason().isEmpty() ? null : attempt.reason(),
        attempt.omissions(),
        AuthorKeys.of(attempt.by()),
        hasEvidence,
        Optional.ofNullable(evidence).map(EvidenceJson::of));
  }

  /// @param packages the differences between `from` and `to`
  /// @param remaining if `to` is null, the advisories of `from`
  /// @param newDefaults the paths of new `.dpkg-dist`, `.ucf-dist` and `.rpmnew` files
  /// @param scriptChanges the paths that packages' scripts have changed, outside their own files
  /// @param notes why a list is incomplete
  /// @param output of the package manager and `--run`
  /// @param testOutput of the boot test
  /// @param console of the boot test
  record EvidenceJson(
      List<PatchEvidence.ChangedPackage> packages,
      List<EvidenceAdvisoryJson> fixed,
      List<EvidenceAdvisoryJson> remaining,
      List<String> newDefaults,
      List<String> scriptChanges,
      List<String> notes,
      String output,
      String testOutput,
      String console) {
    static EvidenceJson of(PatchEvidence evidence) {
      return new EvidenceJson(
          evidence.packages(),
          evidence.fixed().stream().map(EvidenceAdvisoryJson::of).toList(),
          evidence.remaining().stream().map(EvidenceAdvisoryJson::of).toList(),
          evidence.newDefaults(),
          evidence.scriptChanges(),
          evidence.notes(),
          evidence.output().text(),
          evidence.testOutput().text(),
          evidence.console().text());
    }
  }

  /// @param packageName the source package
  /// @param severity `critical`, `high`, `medium`, `low` or `unknown`
  record EvidenceAdvisoryJson(
      String id, @JsonKey("package") String packageName, String severity, boolean fixable) {
    static EvidenceAdvisoryJson of(KnownAdvisory advisory) {
      return new EvidenceAdvisoryJson(
          advisory.id(), advisory.source(), advisory.severity(), advisory.isFixable());
    }
  }
}
