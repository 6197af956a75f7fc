package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restore;
import io.intarsia.backup.restore.RestoreRequest;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * What {@code intarsia restore --dry-run} prints.
 *
 * @param details writes the JSON keys that depend on the kind of restore
 */
record RestorePreview(
    boolean replace,
    ImageReference version,
    String vm,
    List<String> sentences,
    Consumer<JsonOutput> details) {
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
        json -> {
          json.put("besideOriginal", plan.identity().besideOriginal());
          json.put("suggestedDirectory", plan.suggestedDirectory().toString());
          RestoreReport.disks(plan.disks(), json);
        });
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
        json -> {
          json.array("disks");
          plan.disks()
              .forEach((target, path) ->
                  json.object()
                      .put("target", target)
                      .put("path", path.toString())
                      .put("shared", plan.shared().contains(path))
                      .endObject());
          json.endArray();
        });
  }

  static void refusal(JsonOutput json, boolean replace, String reason) {
    json.object().put("dryRun", true).put("refusal", reason).put("replace", replace).endObject();
  }

  void json(JsonOutput json) {
    json.object().put("dryRun", true).put("refusal", (String) null).put("replace", replace);
    json.put("image", version.name()).put("version", Objects.requireNonNull(version.version()));
    details.accept(json.put("vm", vm));
    json.put("plan", sentences).endObject();
  }

  void text(TextOutput text) throws IOException {
    text.line("Without --dry-run, this command would:");
    for (String sentence : sentences) {
      text.line("  " + MessageLine.printable(sentence)); // the names come from the store
    }
  }
}
