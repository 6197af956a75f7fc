package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restore;
import io.intarsia.backup.restore.RestoreRequest;
import io.intarsia.backup.restore.Restored;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.cli.command.MirrorOpening;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.process.Launcher;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

public final class RestoreCommand extends LibraryCommand {
  private static final String KEY_COMMAND = "INTARSIA_KEY_COMMAND";

  private final Argument<String> backup =
      parameter(
          "NAME[@V]",
          "The name or UUID of the VM, or the name of the image that holds its backups. Each backup"
              + " is a version of that image; add @V to choose one.");

  private final Argument<Path> copy =
      directoryOption(
          "--copy",
          "Write the disks to this directory as qcow2 files, so that the VM does not depend on the"
              + " store.");
  private final Argument<Path> moveTo =
      directoryOption(
          "--move-to",
          "Start the VM from live images, then move its disks to qcow2 files in DIR while it"
              + " runs.");
  private final Argument<Boolean> replace =
      flag(
          "--replace",
          "Overwrite the disks of the existing VM, which must be shut off. The backup, the free"
              + " space and the identity of each disk are checked first. If the command is"
              + " interrupted, run it again.");
  private final Argument<List<String>> disk =
      options("--disk", "TARGET", "With --replace, write only this disk, such as vdb. Repeatable.");
  private final Argument<Boolean> noSafetyBackup =
      flag("--no-safety-backup", "With --replace, do not back up the current disks first.");
  private final Argument<Boolean> allowDifferentDisk =
      flag(
          "--allow-different-disk",
          "With --replace, overwrite a disk even if it is not the one that was backed up.");
  private final Argument<Boolean> noSpaceCheck =
      flag(
          "--no-space-check",
          "With --replace, write even if the disks do not seem to fit, for example on a file system"
              + " that compresses data.");
  private final Argument<Boolean> yes =
      flag("--yes", "With --replace, write to block devices and shared storage without asking.");
  private final Argument<String> name =
      option(
          "--name",
          "VM",
          "The name of the restored VM. Default: the original name, or ORIGINAL-restored if the"
              + " original VM still exists. With --replace, the name or UUID of the VM to"
              + " overwrite, which must be the one that was backed up.");
  private final Argument<List<String>> network =
      options(
          "--network",
          "OLD=NEW",
          "Replace the network or bridge OLD with NEW in the VM's NICs. Repeatable.");
  private final Argument<Path> definition =
      fileOption(
          "--definition",
          "Use this libvirt XML instead of the stored definition. To print the stored one, run"
              + " 'intarsia cat IMAGE:attachments:/domain.xml'.");
  private final Argument<Boolean> noStart =
      flag("--no-start", "Define the VM, but do not start it.");
  private final Argument<Boolean> trust =
      flag(
          "--trust",
          "Let the VM use all host files, devices and programs listed in its definition. Use this"
              + " only for backups that you trust, because a malicious definition can take over the"
              + " host.");
  private final Argument<Boolean> originalGone =
      flag(
          "--original-gone",
          "Continue the VM, with its UUID, its backups and connected NICs, even if it was last"
              + " backed up on another host. Use this only if it no longer runs there.");
  private final Argument<Boolean> decrypted =
      flag(
          "--decrypted",
          "Restore disks that QEMU had encrypted (LUKS) in plain text. Otherwise they are encrypted"
              + " again, which needs their libvirt secrets, and --copy or --move-to.");

  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show what would be done, or why it would be refused, and change nothing.");

  private final Argument<RateLimit> limit = rateOption("With --copy or --replace, process");
  private final Argument<String> connect =
      option(
          "--connect",
          "URI",
          "The local libvirt connection. Default: $LIBVIRT_DEFAULT_URI, or else qemu:///system.");

  private final Map<String, String> networks = new HashMap<>();

  public RestoreCommand(Intarsia program) {
    super(
        program,
        "Restore a libvirt VM from a backup and start it.",
        "By default, the disks are not copied: the VM starts immediately from live images"
            + " (copy-on-write clones in the store). If the original VM still exists, the restored"
            + " VM gets a new name, a new UUID and new MAC addresses, and its NICs are"
            + " disconnected. If the restored VM fails to start, it stays defined and the exit"
            + " status is 1.");
    examples(
        "sudo intarsia restore web",
        "sudo intarsia restore web --move-to /var/lib/libvirt/images",
        "sudo intarsia restore web@3 --replace --disk vdc",
        "sudo intarsia restore web@2026-12-01 --name web-old --no-start",
        "sudo intarsia restore web --copy /var/lib/libvirt/images --network br0=default");
  }

  @Override
  protected void check() {
    boolean isNew =
        !Stream.of(copy, moveTo, definition).allMatch(Argument::isAbsent) || decrypted.get();
    refuseIf(
        replace.get() && (isNew || !network.get().isEmpty() || trust.get() || originalGone.get()),
        "--replace cannot be combined with options for a new VM, such as --copy or --network");
    refuseIf(
        !replace.get() && (!disk.get().isEmpty() || noSafetyBackup.get() || yes.get()),
        "--disk, --no-safety-backup and --yes require --replace");
    refuseIf(
        !replace.get() && (allowDifferentDisk.get() || noSpaceCheck.get()),
        "--allow-different-disk and --no-space-check require --replace");
    refuseIf(
        !moveTo.isAbsent() && (!copy.isAbsent() || noStart.get()),
        "--move-to cannot be combined with --copy or --no-start");
    refuseIf(
        !name.isAbsent()
            && !name.get().matches("[^/\\p{Cntrl}\\s]([^/\\p{Cntrl}]*[^/\\p{Cntrl}\\s])?"),
        "--name must not contain '/' or line breaks, or begin or end with a space");
    refuseIf(
        copy.isAbsent() && !replace.get() && program.stores().server() != null,
        "live images cannot be used when restoring from a server; use --copy DIR to restore"
            + " to files");
    refuseIf(
        !limit.isAbsent() && copy.isAbsent() && !replace.get(),
        "--limit-rate requires --copy or --replace");
    refuseIf(
        replace.get() && !noSafetyBackup.get() && program.stores().mirror() != null,
        "a mirror is read-only, so it cannot hold the safety backup of --replace; back up the VM to"
            + " another store, and add --no-safety-backup");
    for (String word : network.get()) {
      String[] names = word.split("=", 2);
      refuseIf(
          names.length < 2 || names[0].isEmpty() || names[1].isEmpty(),
          "invalid --network '" + word + "': expected OLD=NEW");
      refuseIf(
          networks.put(names[0], names[1]) != null,
          "--network is given more than once for '" + names[0] + "'");
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Signals.extendGracePeriod();
    program.progress().limit(limit.orElse(RateLimit.NONE));
    Virsh virsh = connect.isAbsent() ? Virsh.forDefaultUri() : new Virsh(connect.get());
    if (dryRun.get()) {
      return preview(library, virsh);
    }
    if (replace.get()) {
      return replace(library, virsh);
    }
    Restored restored = restore(library, virsh).run(request(library));
    RestoreReport report = new RestoreReport(restored, virsh.uri());
    printResult(report::json, text -> report.text(text, () -> serverStore(library)));
    if (restored.startError() != null) {
      program.note(report.startFailure());
      return ExitStatus.FAILED;
    }
    return ExitStatus.DONE;
  }

  private int preview(LibraryServices library, Virsh virsh) throws IOException {
    RestorePreview preview;
    try {
      if (replace.get()) {
        Replace rollback = rollback(library, virsh);
        Replace.Plan plan = rollback.plan(backup.get(), program.streams().environment());
        program.gaps().addAll(plan.gaps());
        preview = RestorePreview.of(plan, rollback.options());
      } else {
        RestoreRequest request = request(library);
        preview = RestorePreview.of(restore(library, virsh).plan(request), request);
      }
    } catch (IOException e) {
      printIfJson(() -> RestorePreview.refusal(replace.get(), Failure.of(e).message()));
      throw e;
    }
    printResult(preview::json, preview::text);
    return ExitStatus.DONE;
  }

  private Restore restore(LibraryServices library, Virsh virsh) {
    return new Restore(library, virsh, program.streams().environment(), program.progress());
  }

  private RestoreRequest request(LibraryServices library) throws IOException {
    return new RestoreRequest(
        backup.get(),
        name.orNull(),
        definition.isAbsent() ? null : Files.readString(definition.get()),
        networks,
        copy.isAbsent() ? server(library) : new RestoreRequest.Copies(copy.get()),
        moveTo.orNull(),
        !noStart.get(),
        trust.get(),
        originalGone.get(),
        decrypted.get());
  }

  private Replace rollback(LibraryServices library, Virsh virsh) {
    Replace.Options options =
        new Replace.Options(
            name.orNull(),
            disk.get(),
            !noSafetyBackup.get(),
            allowDifferentDisk.get(),
            !noSpaceCheck.get());
    return new Replace(
        library,
        virsh,
        options,
        this::confirm,
        (version, targets) -> replaceCommand(version, targets, virsh),
        program.progress());
  }

  private int replace(LibraryServices library, Virsh virsh) throws IOException {
    Replace.Result result =
        rollback(library, virsh).run(backup.get(), program.streams().environment());
    program.gaps().addAll(result.gaps());
    printResult(
        () -> RestoreReport.RestoreReplaceJson.of(result),
        text -> RestoreReport.text(result, text));
    return ExitStatus.DONE;
  }

  /** The command for another rollback, which works in any directory and in a new shell. */
  private String replaceCommand(String version, List<String> targets, Virsh virsh) {
    List<String> words = new ArrayList<>();
    if (program.streams().environment().containsKey("SUDO_USER")) {
      words.add("sudo");
    }
    words.addAll(List.of("intarsia", "restore", version, "--replace"));
    targets.forEach(target -> words.addAll(List.of("--disk", target)));
    words.addAll(List.of("--store", program.stores().name()));
    Path key = program.stores().keyFile();
    if (key != null && Files.isRegularFile(key)) {
      words.addAll(List.of("--key-file", key.toAbsolutePath().toString()));
    }
    if (!connect.isAbsent() || !virsh.uri().equals("qemu:///system")) {
      words.addAll(List.of("--connect", virsh.uri()));
    }
    if (yes.get()) {
      words.add("--yes");
    }
    return ShellQuoting.of(words);
  }

  private boolean confirm(Path shared) {
    return yes.get()
        || program
            .streams()
            .confirms("Other hosts may use " + shared + ". Is the VM off on all of them?");
  }

  private Path serverStore(LibraryServices library) {
    return program.stores().mirror() == null
        ? program.stores().storeDirectory()
        : library.directory();
  }

  /** How a process without a terminal opens this store. */
  private RestoreRequest.Program server(LibraryServices library) throws IOException {
    List<String> words = new ArrayList<>(Launcher.words());
    words.addAll(List.of("--store", serverStore(library).toString()));
    List<String> needed =
        new ArrayList<>(program.stores().isCluster() ? ClusterSettings.VARIABLES : List.of());
    Map<String, String> variables = new HashMap<>(program.streams().environment());
    Path key = program.stores().keyFile();
    if (key != null && Files.isRegularFile(key)) {
      words.addAll(List.of("--key-file", key.toRealPath().toString()));
    } else if (key == null && !variables.getOrDefault(KEY_COMMAND, "").isEmpty()) {
      needed.add(KEY_COMMAND);
    } else if (LocalServices.of(library).isEncrypted()) {
      throw new LibraryException(
          "the VM's NBD server cannot prompt for the store's key; use either --key-file with a"
              + " regular file, or $INTARSIA_KEY_COMMAND. To restore without an NBD server, use"
              + " --copy DIR");
    }
    variables.keySet().retainAll(needed);
    variables.compute(DebugLog.VARIABLE, (_, _) -> DebugLog.path());
    MirrorAddress mirror = program.stores().mirror();
    if (mirror != null && !dryRun.get()) {
      variables.putAll(
          MirrorOpening.handOver(mirror, library.directory(), program.streams().environment()));
      if (!mirror.isDirectory() && !variables.getOrDefault("SSH_AUTH_SOCK", "").isEmpty()) {
        program.note(
            "if rclone logs in through your SSH agent, the VM's live images hang after you log out;"
                + " in that case, set key_file for the remote, or stay logged in until --move-to"
                + " has finished");
      }
    }
    return new RestoreRequest.Program(words, variables);
  }
}
