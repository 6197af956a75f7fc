package io.intarsia.cli.command;

import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What {@code backup} did with one VM.
 *
 * @param result null if the backup failed, or the VM was skipped or has no disk
 * @param removed the versions that retention removed
 */
record BackupReport(
    Vm vm,
    String image,
    @Nullable BackupResult result,
    List<Integer> removed,
    @Nullable String error,
    List<String> warnings) {
  private static final int WIDTH = 9;

  BackupReport withError(String text) {
    return new BackupReport(vm, image, result, removed, text, warnings);
  }

  /**
   * @param general warnings about the whole run, for which the JSON list has no other place
   */
  void json(JsonOutput json, List<String> general) {
    CheckInResult version = result == null ? null : result.version();
    json.object()
        .put("vm", vm.name())
        .put("uuid", vm.uuid())
        .put("image", image)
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
          .endObject();
    }
    json.endArray().array("removed");
    removed.forEach(json::add);
    json.endArray().put("error", error).array("warnings");
    general.forEach(json::add);
    warnings.forEach(json::add);
    json.endArray().endObject();
  }

  void text(TextOutput text) throws IOException {
    if (result == null) {
      String outcome = warnings.isEmpty() ? "no disk to back up" : "skipped";
      text.line(vm.name() + ": " + (error == null ? outcome : "FAILED"));
      return;
    }
    CheckInResult version = result.version();
    text.line(
        vm.name()
            + ": "
            + image
            + "@"
            + version.version()
            + ", "
            + result.consistency().description());
    for (BackupResult.Disk disk : result.disks()) {
      String read = "read " + Sizes.text(disk.readBytes()) + " of " + Sizes.text(disk.sizeBytes());
      String why = disk.whyInFull();
      text.pair(
          WIDTH,
          "  " + disk.target(),
          read + (why == null ? ", only changes" : ", in full: " + why));
    }
    text.pair(
        WIDTH,
        "  stored",
        Sizes.text(version.storedBytes()) + " in " + Durations.text(version.seconds()));
    if (!removed.isEmpty()) {
      text.pair(
          WIDTH,
          "  removed",
          removed.stream().map(each -> image + "@" + each).collect(Collectors.joining(" ")));
    }
  }
}
