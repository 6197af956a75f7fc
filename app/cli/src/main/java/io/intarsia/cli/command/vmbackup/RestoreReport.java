package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restored;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What {@code intarsia restore} prints.
 *
 * @param uri the libvirt connection
 */
record RestoreReport(Restored restored, String uri) {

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
          "The VM's NICs are disconnected, because another VM may be using the same IP address. To"
              + " connect them:");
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

  /// @param besideOriginal whether the [original VM still
  ///   exists](../guides/restore.md#beside-the-original)
  /// @param server missing with `--copy`, and after `--move-to`
  /// @param disconnected MAC addresses of the NICs that were disconnected
  /// @param granted descriptions of the host resources that the VM uses
  /// @param notes what was omitted or adapted
  private record RestoreJson(
      String image,
      int version,
      String vm,
      String uuid,
      boolean besideOriginal,
      boolean started,
      @Nullable String startError,
      boolean autostart,
      List<RestoredDiskJson> disks,
      Optional<Restored.Server> server,
      List<String> disconnected,
      List<String> granted,
      List<String> notes) {}

  Record json() {
    Identity vm = restored.identity();
    return new RestoreJson(
        restored.version().name(),
        Objects.requireNonNull(restored.version().version()),
        vm.name(),
        vm.uuid(),
        vm.besideOriginal(),
        restored.started(),
        restored.startError(),
        restored.autostart(),
        RestoredDiskJson.of(restored.disks()),
        Optional.ofNullable(restored.server()),
        restored.definition().disconnectedMacs(),
        restored.definition().granted(),
        restored.definition().notes());
  }

  /// @param file with `--copy`, and after `--move-to`
  record RestoredDiskJson(String target, @Nullable Path file, @Nullable String live) {
    static List<RestoredDiskJson> of(Map<String, DiskSource> disks) {
      List<RestoredDiskJson> all = new ArrayList<>();
      disks.forEach((target, source) ->
          all.add(
              new RestoredDiskJson(
                  target,
                  source instanceof DiskSource.File file ? file.path() : null,
                  source instanceof DiskSource.Live live ? live.name() : null)));
      return all;
    }
  }

  /// @param safetyBackup the version that undoes the rollback, as `NAME@V`
  record RestoreReplaceJson(
      String image,
      int version,
      String vm,
      String uuid,
      @Nullable String safetyBackup,
      List<Replace.Disk> disks) {
    static RestoreReplaceJson of(Replace.Result result) {
      return new RestoreReplaceJson(
          result.version().name(),
          Objects.requireNonNull(result.version().version()),
          result.vm().name(),
          result.vm().uuid(),
          result.safetyBackup().isEmpty() ? null : result.safetyBackup(),
          result.disks());
    }
  }
}
