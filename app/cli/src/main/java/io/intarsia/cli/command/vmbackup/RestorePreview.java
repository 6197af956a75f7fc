package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restore;
import io.intarsia.backup.restore.RestoreRequest;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What {@code intarsia restore --dry-run} prints. */
record RestorePreview(
    boolean replace,
    ImageReference version,
    String vm,
    List<String> sentences,
    Optional<NewVmKeys> newVm,
    List<PlannedDiskJson> disks) {
  static RestorePreview of(Restore.Plan plan, RestoreRequest request) {
    String vm = plan.identity().name();
    List<String> lines = new ArrayList<>();
    lines.add("Create the VM " + vm + " from " + plan.version() + ".");
    if (plan.identity().besideOriginal()) {
      lines.add("Leave the original VM unchanged. The new VM gets its own UUID and MAC addresses.");
    }
    plan.disks()
        .forEach((target, source) ->
            lines.add(
                switch (source) {
                  case DiskSource.File file -> "Copy " + target + " to " + file.path() + ".";
                  case DiskSource.Live live ->
                      "Serve " + target + " from the store, as the live image " + live.name() + ".";
                }));
    if (!plan.definition().disconnectedMacs().isEmpty()) {
      lines.add("Disconnect its NICs, because another VM may be using the same IP address.");
    }
    plan.definition()
        .granted()
        .forEach(what -> lines.add("Let it use a host resource: " + what + "."));
    plan.notes().forEach(note -> lines.add("Note: " + note + "."));
    lines.add(request.start() ? "Start the new VM." : "Leave the new VM shut off.");
    if (request.moveTo() != null) {
      lines.add("Move its disks to " + request.moveTo().toAbsolutePath() + " while it runs.");
    }
    return new RestorePreview(
        false,
        plan.version(),
        vm,
        lines,
        Optional.of(new NewVmKeys(plan.identity().besideOriginal(), plan.suggestedDirectory())),
        RestoreReport.RestoredDiskJson.of(plan.disks()).stream().map(PlannedDiskJson::of).toList());
  }

  static RestorePreview of(Replace.Plan plan, Replace.Options options) {
    String vm = plan.vm().name();
    List<String> lines = new ArrayList<>();
    lines.add(
        (plan.resumes() ? "Finish rolling " : "Roll ") + vm + " back to " + plan.version() + ".");
    if (!plan.resumes()) {
      lines.add(
          options.safetyBackup()
              ? "Back up the current disks first, so that the rollback can be undone."
              : "Take no safety backup: the current contents of the disks will be lost.");
    }
    lines.add(
        "Stop before writing if the backup is damaged"
            + (options.checksSpace() ? " or does not fit." : "."));
    plan.disks()
        .forEach((target, path) ->
            lines.add(
                "Overwrite "
                    + target
                    + " ("
                    + path
                    + ")."
                    + (plan.shared().contains(path)
                        ? " Other hosts may use this disk: the VM must be off on all of them."
                        : "")));
    if (plan.whole()) {
      lines.add("Restore any UEFI variables and TPM state.");
    }
    lines.add("Keep the VM's current definition, and leave it shut off.");
    return new RestorePreview(
        true,
        plan.version(),
        vm,
        lines,
        Optional.empty(),
        plan.disks().entrySet().stream()
            .map(disk -> PlannedDiskJson.of(disk.getKey(), disk.getValue(), plan))
            .toList());
  }

  void text(TextOutput text) throws IOException {
    text.line("Without --dry-run, this command would:");
    for (String sentence : sentences) {
      text.line("  " + MessageLine.printable(sentence)); // the names come from the store
    }
  }

  static Record refusal(boolean replace, String reason) {
    return new RestorePlanJson(true, reason, replace, Optional.empty());
  }

  Record json() {
    int number = Objects.requireNonNull(version.version());
    return new RestorePlanJson(
        true,
        null,
        replace,
        Optional.of(new PlanKeys(version.name(), number, vm, newVm, disks, sentences)));
  }

  /// @param refusal why the restore would be refused
  private record RestorePlanJson(
      boolean dryRun, @Nullable String refusal, boolean replace, Optional<PlanKeys> planKeys) {}

  /// @param vm the VM that would be created or rolled back
  /// @param plan human-readable steps
  private record PlanKeys(
      String image,
      int version,
      String vm,
      Optional<NewVmKeys> newVmKeys,
      List<PlannedDiskJson> disks,
      List<String> plan) {}

  /// @param besideOriginal missing with `--replace`
  /// @param suggestedDirectory for `--copy`: the directory of the original VM's first disk file, or
  ///   else libvirt's default
  record NewVmKeys(boolean besideOriginal, Path suggestedDirectory) {}

  /// @param path with `--replace`: the disk to overwrite
  /// @param shared with `--replace`: whether writing needs confirmation or `--yes`
  record PlannedDiskJson(
      String target,
      Optional<CreatedKeys> createdKeys,
      Optional<Path> path,
      Optional<Boolean> shared) {
    static PlannedDiskJson of(RestoreReport.RestoredDiskJson disk) {
      return new PlannedDiskJson(
          disk.target(),
          Optional.of(new CreatedKeys(disk.file(), disk.live())),
          Optional.empty(),
          Optional.empty());
    }

    static PlannedDiskJson of(String target, Path path, Replace.Plan plan) {
      return new PlannedDiskJson(
          target, Optional.empty(), Optional.of(path), Optional.of(plan.shared().contains(path)));
    }
  }

  /// @param file for a new VM: the file to create
  /// @param live or the live image
  record CreatedKeys(@Nullable Path file, @Nullable String live) {}
}
