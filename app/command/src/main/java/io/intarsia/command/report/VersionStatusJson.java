package io.intarsia.command.report;

import io.intarsia.catalog.Omission;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// @param state `candidate`, `released`, `rejected` or `withdrawn`
/// @param reason why it was rejected
/// @param scan null if it was never scanned
/// @param patchProblem why the latest `patch` could not update it, or not completely
/// @param notUpdated what that run has left out
public record VersionStatusJson(
    ReleaseState state,
    @Nullable String reason,
    AuthorKeys authorKeys,
    @Nullable ScanStatusJson scan,
    @Nullable BootStatusJson boot,
    @Nullable ConflictStatusJson conflicts,
    @Nullable String patchProblem,
    List<Omission> notUpdated) {
  public static VersionStatusJson of(VersionStatus status) {
    return new VersionStatusJson(
        status.state(),
        orNull(status.reason()),
        AuthorKeys.of(status.decision() == null ? null : status.decision().by()),
        ScanStatusJson.of(status.scan()),
        BootStatusJson.of(status.boot()),
        ConflictStatusJson.of(status.conflicts()),
        orNull(status.problem()),
        status.omissions());
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /// @param by who recorded it, and when
  /// @param at who recorded it, and when
  public record AuthorKeys(@Nullable String by, @Nullable Instant at) {
    public static AuthorKeys of(@Nullable RecordAuthor by) {
      return new AuthorKeys(by == null ? null : by.name(), by == null ? null : by.at());
    }
  }

  /// @param fixable the findings that have a fix
  public record ScanStatusJson(
      boolean complete,
      long findings,
      long fixable,
      VersionStatus.Fixable fixableBySeverity,
      AuthorKeys authorKeys) {
    public static @Nullable ScanStatusJson of(VersionStatus.@Nullable Scan scan) {
      return scan == null
          ? null
          : new ScanStatusJson(
              scan.isComplete(),
              scan.findings(),
              scan.fixable().total(),
              scan.fixable(),
              AuthorKeys.of(scan.by()));
    }
  }

  /// @param result `passed`, `failed` or `unknown`
  /// @param servicesComplete whether systemd itself listed them
  public record BootStatusJson(
      String result,
      String reason,
      List<String> failedServices,
      boolean servicesComplete,
      AuthorKeys authorKeys) {
    public static @Nullable BootStatusJson of(VersionStatus.@Nullable Boot boot) {
      return boot == null
          ? null
          : new BootStatusJson(
              boot.result().word(),
              boot.reason(),
              boot.failedServices(),
              boot.knowsServices(),
              AuthorKeys.of(boot.by()));
    }
  }

  /// @param count unresolved conflicts
  /// @param paths the first 200
  public record ConflictStatusJson(long count, List<String> paths, AuthorKeys authorKeys) {
    public static @Nullable ConflictStatusJson of(VersionStatus.@Nullable Conflicts conflicts) {
      return conflicts == null
          ? null
          : new ConflictStatusJson(
              conflicts.count(), conflicts.paths(), AuthorKeys.of(conflicts.by()));
    }
  }
}
