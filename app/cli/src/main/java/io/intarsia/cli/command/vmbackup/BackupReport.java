package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.plan.FullListing;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Prints what {@code backup} did with one VM. */
final class BackupReport {
  private static final int WIDTH = 9;

  private BackupReport() {}

  /**
   * @param general warnings about the whole run, for which the JSON list has no other place
   */
  static void json(JsonOutput json, BackupOutcome outcome, List<String> general) {
    BackupResult result = outcome.result();
    CheckInResult version = result == null ? null : result.version();
    json.object()
        .put("vm", outcome.vm().name())
        .put("uuid", outcome.vm().uuid())
        .put("image", outcome.image())
        .putOptional("version", version == null ? null : (long) version.version())
        .put("consistency", result == null ? null : result.consistency().key())
        .put("storedBytes", version == null ? 0 : version.storedBytes())
        .putSeconds("seconds", version == null ? 0 : version.seconds())
        .array("disks");
    for (BackupResult.Disk disk : result == null ? List.<BackupResult.Disk>of() : result.disks()) {
      json.object()
          .put("target", disk.target())
          .put("virtualBytes", disk.sizeBytes())
          .put("readBytes", disk.readBytes())
          .put("whyInFull", disk.whyInFull())
          .put("droppedBytes", disk.droppedBytes())
          .endObject();
    }
    json.endArray().array("fullListings");
    for (FullListing listing : version == null ? List.<FullListing>of() : version.fullListings()) {
      json.object()
          .put("place", listing.place())
          .put("filesystem", listing.filesystem())
          .put("reason", listing.reason().key())
          .put("description", listing.reason().description())
          .endObject();
    }
    json.endArray().array("removed");
    outcome.removed().forEach(json::add);
    json.endArray().put("error", outcome.error()).array("warnings");
    general.forEach(json::add);
    outcome.warnings().forEach(json::add);
    json.endArray().putGaps(outcome.gaps());
    json.endObject();
  }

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
}
