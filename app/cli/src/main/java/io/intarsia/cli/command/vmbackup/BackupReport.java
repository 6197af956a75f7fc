package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.plan.FullListing;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints what {@code backup} did with one VM. */
final class BackupReport {
  private static final int WIDTH = 9;

  private BackupReport() {}

  static void text(TextOutput text, BackupOutcome outcome) throws IOException {
    BackupResult result = outcome.result();
    if (result == null) {
      String skipped =
          outcome.kind() == BackupOutcome.Kind.GONE || outcome.warnings().isEmpty()
              ? outcome.whySkipped()
              : "skipped";
      text.line(outcome.vm().name() + ": " + (outcome.error() == null ? skipped : "FAILED"));
      return;
    }
    CheckInResult version = result.version();
    text.line(
        outcome.vm().name()
            + ": "
            + outcome.image()
            + "@"
            + version.version()
            + ", "
            + result.consistency().description()
            + (Gap.anyOpen(outcome.gaps()) ? ", incomplete" : ""));
    for (BackupResult.Disk disk : result.disks()) {
      String read = "read " + Sizes.text(disk.readBytes()) + " of " + Sizes.text(disk.sizeBytes());
      String why = disk.whyInFull();
      text.pair(
          WIDTH,
          "  " + disk.target(),
          read + (why == null ? ", only changes" : ", in full: " + why));
    }
    for (FullListing listing : version.fullListings()) {
      text.pair(
          WIDTH,
          "  listed",
          "%s (%s) in full: %s"
              .formatted(
                  MessageLine.safe(listing.place()),
                  listing.filesystem(),
                  listing.reason().description()));
    }
    long dropped = result.disks().stream().mapToLong(BackupResult.Disk::droppedBytes).sum();
    if (dropped > 0) {
      text.pair(WIDTH, "  dropped", Sizes.text(dropped) + " of swap space");
    }
    text.pair(
        WIDTH,
        "  stored",
        Sizes.text(version.storedBytes()) + " in " + Durations.text(version.seconds()));
    if (!outcome.removed().isEmpty()) {
      text.pair(
          WIDTH,
          "  removed",
          outcome.removed().stream()
              .map(each -> outcome.image() + "@" + each)
              .collect(Collectors.joining(" ")));
    }
  }

  /// @param version the new version; null if the backup failed or the VM has no disk
  /// @param consistency `off` (the VM was stopped), `frozen` (by the guest agent) or `crash`
  ///   (crash-consistent)
  /// @param seconds duration of the check-in
  /// @param disks in the version's disk order
  /// @param fullListings the file systems whose files were all listed, not just the changed ones
  /// @param removed versions removed by the `--keep` options
  /// @param error why the backup failed; if `version` is set, what failed after it was stored
  /// @param warnings such as why the VM was skipped
  record BackupJson(
      String vm,
      String uuid,
      String image,
      @Nullable Long version,
      @Nullable String consistency,
      long storedBytes,
      double seconds,
      List<BackupDiskJson> disks,
      List<FullListingJson> fullListings,
      List<Integer> removed,
      @Nullable String error,
      List<String> warnings,
      Optional<List<Gap>> gaps) {
    /**
     * @param general warnings about the whole run, for which the list has no other place
     */
    static BackupJson of(BackupOutcome outcome, List<String> general) {
      BackupResult result = outcome.result();
      CheckInResult version = result == null ? null : result.version();
      return new BackupJson(
          outcome.vm().name(),
          outcome.vm().uuid(),
          outcome.image(),
          version == null ? null : (long) version.version(),
          result == null ? null : result.consistency().key(),
          version == null ? 0 : version.storedBytes(),
          version == null ? 0 : version.seconds(),
          result == null ? List.of() : result.disks().stream().map(BackupDiskJson::of).toList(),
          version == null
              ? List.of()
              : version.fullListings().stream().map(FullListingJson::of).toList(),
          outcome.removed(),
          outcome.error(),
          Stream.concat(general.stream(), outcome.warnings().stream()).toList(),
          JsonKeys.unlessEmpty(outcome.gaps()));
    }
  }

  /// @param whyInFull why the disk was read in full; null for an incremental backup
  /// @param droppedBytes the size of the swap space and page files that `--drop` left out
  record BackupDiskJson(
      String target,
      long virtualBytes,
      long readBytes,
      @Nullable String whyInFull,
      long droppedBytes) {
    static BackupDiskJson of(BackupResult.Disk disk) {
      return new BackupDiskJson(
          disk.target(), disk.sizeBytes(), disk.readBytes(), disk.whyInFull(), disk.droppedBytes());
    }
  }

  /// @param place its name in paths
  /// @param filesystem its type
  /// @param reason one of [these keys](../internals/deduplication.md#full-listings)
  /// @param description the reason in words
  record FullListingJson(String place, String filesystem, String reason, String description) {
    static FullListingJson of(FullListing listing) {
      return new FullListingJson(
          listing.place(),
          listing.filesystem(),
          listing.reason().key(),
          listing.reason().description());
    }
  }
}
