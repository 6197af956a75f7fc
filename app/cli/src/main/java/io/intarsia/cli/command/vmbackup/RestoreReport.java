package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restored;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * What {@code intarsia restore} prints.
 *
 * @param uri the libvirt connection
 */
record RestoreReport(Restored restored, String uri) {

  void json(JsonOutput json) {
    Identity vm = restored.identity();
    json.object()
        .put("image", restored.version().name())
        .put("version", Objects.requireNonNull(restored.version().version()))
        .put("vm", vm.name())
        .put("uuid", vm.uuid())
        .put("besideOriginal", vm.besideOriginal())
        .put("started", restored.started())
        .put("startError", restored.startError())
        .put("autostart", restored.autostart());
    disks(restored.disks(), json);
    Restored.Server server = restored.server();
    if (server != null) {
      json.object("server")
          .put("name", server.name())
          .put("socket", server.socket().toString())
          .put("stop", server.stop())
          .put("start", server.start())
          .endObject();
    }
    json.put("disconnected", restored.definition().disconnectedMacs())
        .put("granted", restored.definition().granted())
        .put("notes", restored.definition().notes())
        .endObject();
  }

  static void disks(Map<String, DiskSource> disks, JsonOutput json) {
    json.array("disks");
    disks.forEach((target, source) ->
        json.object()
            .put("target", target)
            .put("file", source instanceof DiskSource.File file ? file.path().toString() : null)
            .put("live", source instanceof DiskSource.Live live ? live.name() : null)
            .endObject());
    json.endArray();
  }

  /**
   * @param store called only if there are live images
   */
  void text(TextOutput text, Supplier<Path> store) throws IOException {
    Identity vm = restored.identity();
    List<String> lines = new ArrayList<>();
    lines.add(
        vm.name()
            + (restored.started() ? " runs from " : " is defined from ")
            + restored.version());
    restored
        .disks()
        .forEach((target, source) ->
            lines.add(
                "  "
                    + target
                    + switch (source) {
                      case DiskSource.File file -> ": " + file.path();
                      case DiskSource.Live live -> ": the live image " + live.name();
                    }));
    if (vm.besideOriginal()) {
      lines.add("  the original VM exists, so this one has a new name and the UUID " + vm.uuid());
    }
    if (restored.autostart()) {
      lines.add("  autostart is enabled");
    }
    restored.definition().granted().forEach(what -> lines.add("  uses a host resource: " + what));
    restored.definition().notes().forEach(note -> lines.add("  " + note));
    if (!restored.definition().disconnectedMacs().isEmpty()) {
      lines.add(
          "The VM's NICs are disconnected, because another VM may be using the same IP address. To connect them:");
      for (String mac : restored.definition().disconnectedMacs()) {
        String up = virsh("domif-setlink") + " " + mac + " up";
        lines.add("  " + (restored.started() ? up + "; " : "") + up + " --config");
      }
    }
    Restored.Server server = restored.server();
    if (server != null) {
      server(server, store.get(), lines);
    }
    for (String line : lines) {
      text.line(MessageLine.printable(line)); // the names come from the store
    }
  }

  static void json(Replace.Result result, JsonOutput json) {
    json.object().put("image", result.version().name());
    json.put("version", Objects.requireNonNull(result.version().version()));
    json.put("vm", result.vm().name()).put("uuid", result.vm().uuid());
    json.put("safetyBackup", result.safetyBackup().isEmpty() ? null : result.safetyBackup());
    json.array("disks");
    for (Replace.Disk disk : result.disks()) {
      json.object().put("target", disk.target()).put("path", disk.path().toString());
      json.put("writtenBytes", disk.writtenBytes()).endObject();
    }
    json.endArray().endObject();
  }

  static void text(Replace.Result result, TextOutput text) throws IOException {
    text.line(result.vm().name() + " was rolled back to " + result.version() + "; it is shut off");
    for (Replace.Disk disk : result.disks()) {
      text.line("  " + disk.target() + ": " + Sizes.text(disk.writtenBytes()) + " written");
    }
    if (!result.safetyBackup().isEmpty()) {
      text.line("To undo this, run: " + MessageLine.safe(result.undo()));
    }
  }

  String startFailure() {
    return "the VM was restored, but did not start: %s; fix its definition with: %s; then start it with: %s"
        .formatted(restored.startError(), virsh("edit"), virsh("start"));
  }

  private void server(Restored.Server server, Path store, List<String> lines) {
    if (server.start() == null) {
      lines.add("The disks are served by " + server.name() + ", even after a reboot.");
    } else {
      lines.add("The disks are served by " + server.name() + ". After a reboot, run:");
      lines.add("  " + server.start());
    }
    lines.add("To move the VM to qcow2 files while it runs:");
    List<String> end = new ArrayList<>(List.of(server.stop()));
    restored
        .disks()
        .forEach((target, source) -> {
          String live = ((DiskSource.Live) source).name();
          String file = ShellQuoting.of(restored.images().resolve(live + ".qcow2").toString());
          lines.add(
              "  %s %s %s --format qcow2 --transient-job --pivot"
                  .formatted(virsh("blockcopy"), target, file));
          end.add("intarsia --store " + ShellQuoting.of(store.toString()) + " discard " + live);
        });
    lines.add("After moving or deleting the VM, stop the NBD server and delete the live images:");
    lines.add("  " + String.join("; ", end));
  }

  private String virsh(String command) {
    String name = restored.identity().name();
    // virsh would take such a name for an option or an ID, and the output escapes control
    // characters.
    String vm =
        name.matches("-.*|\\d+") || !MessageLine.printable(name).equals(name)
            ? restored.identity().uuid()
            : ShellQuoting.of(name);
    return "virsh -c " + ShellQuoting.of(uri) + " " + command + " " + vm;
  }
}
