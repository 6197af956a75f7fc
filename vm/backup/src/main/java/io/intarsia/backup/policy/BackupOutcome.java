package io.intarsia.backup.policy;

import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.Vm;
import io.intarsia.catalog.Gap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What became of one VM's backup.
 *
 * @param image empty if the attempt failed before one was chosen
 * @param result the stored backup, which a failed attempt may have too
 * @param removed the versions that retention removed
 * @param error null unless the attempt failed
 * @param gaps what the backup lacks, or why a skipped VM has none
 * @param foundDamage whether damage was found in the store, however the attempt ended
 */
public record BackupOutcome(
    Vm vm,
    String host,
    String image,
    Kind kind,
    @Nullable BackupResult result,
    List<Integer> removed,
    @Nullable String error,
    List<String> warnings,
    List<Gap> gaps,
    boolean foundDamage) {

  public enum Kind {
    BACKED_UP,
    /** There was nothing to back up on this host; see {@link #whySkipped}. */
    SKIPPED,
    /** libvirt no longer has the VM, as happens when a transient one stops. */
    GONE,
    FAILED
  }

  private static final String NO_LONGER_EXISTS = "skipped: the VM no longer exists";

  public static BackupOutcome failed(Vm vm, String host, String error) {
    return new BackupOutcome(
        vm, host, "", Kind.FAILED, null, List.of(), error, List.of(), List.of(), false);
  }

  public static BackupOutcome gone(Vm vm, String host, String image) {
    return new BackupOutcome(
        vm,
        host,
        image,
        Kind.GONE,
        null,
        List.of(),
        null,
        List.of(NO_LONGER_EXISTS),
        List.of(),
        false);
  }

  /** Fails the attempt, or adds to the reasons why it failed. */
  public BackupOutcome withError(String text) {
    String all = error == null ? text : error + "; " + text;
    return new BackupOutcome(
        vm, host, image, Kind.FAILED, result, removed, all, warnings, gaps, foundDamage);
  }

  /** A backup that was stored before its run was cancelled is good. Its error becomes a warning. */
  public BackupOutcome cancelled() {
    if (result == null || error == null || result.error() != null) {
      return this;
    }
    List<String> all = Stream.concat(warnings.stream(), Stream.of(error)).toList();
    return new BackupOutcome(
        vm, host, image, Kind.BACKED_UP, result, removed, null, all, gaps, foundDamage);
  }

  public BackupOutcome withDamageFound() {
    return new BackupOutcome(vm, host, image, kind, result, removed, error, warnings, gaps, true);
  }

  public BackupOutcome withGaps(List<Gap> other) {
    return new BackupOutcome(
        vm, host, image, kind, result, removed, error, warnings, other, foundDamage);
  }

  /** The reason why the VM was skipped or is gone. */
  public String whySkipped() {
    return warnings.isEmpty() ? "no disk to back up" : warnings.getLast();
  }
}
