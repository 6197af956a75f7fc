package io.intarsia.cli.command;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.take.BackupRequest;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.backup.take.VmBackup;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.GcResult;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code intarsia backup}. */
final class BackupCommand extends LibraryCommand {
  private final Word<String> vm = optionalParameter("VM", "Its name or UUID in libvirt.");
  private final Word<String> name =
      optionalParameter(
          "NAME", Arguments::name, "The image that gets the version; else the name of the VM.");
  private final Word<Boolean> all = flag("--all", "Back up all VMs of this host, running or off.");
  private final Word<List<String>> exclude =
      options(
          described(
                  "--exclude",
                  "VM[:DISK]",
                  "Leave out a VM, or a disk as in db:vdb; once for each.")
              .auxiliaryTypes(String.class));
  private final Supplier<Retention> retention = retentionOptions();
  private final Word<Path> scratch =
      option(
          "--scratch",
          "DIR",
          Path.class,
          "Where QEMU keeps what the guest overwrites during the backup; else beside each disk.");
  private final Word<Boolean> noCheckpoint =
      flag("--no-checkpoint", "Read all of each disk, and leave the VM without a checkpoint.");
  private final Word<String> connect =
      option("--connect", "URI", "libvirt's connection; else qemu:///system.");

  private List<Vm> chosen = List.of();

  BackupCommand(Intarsia program) {
    super(
        program,
        "backup",
        "Stores a VM of libvirt as the next version of an image, also while it runs.",
        "The version has all disks as they were at one moment, and the VM's definition. After the"
            + " first backup only what has changed is read. The status is 1 if any VM failed.");
    examples(
        "sudo intarsia backup web",
        "sudo intarsia backup --all --keep-daily 7 --keep-weekly 4",
        "sudo intarsia backup --all --exclude test --exclude db:vdb");
  }

  @Override
  protected void check() {
    if (all.get() != vm.isAbsent()) {
      throw program.wrongUsage("name one VM, or say --all");
    }
  }

  private Virsh virsh() {
    return connect.isAbsent() ? Virsh.usual() : new Virsh(connect.get());
  }

  /** The first backup creates the default store, as the first check-in does. */
  @Override
  protected Library open() throws IOException {
    List<Vm> there = all.get() ? Vm.all(virsh()) : List.of(Vm.find(virsh(), vm.get()));
    for (String word : exclude.get()) {
      if (there.stream().noneMatch(each -> each.is(word) || each.is(vmOf(word)))) {
        program.note("--exclude " + word + " means none of the VMs to back up");
      }
    }
    chosen = there.stream().filter(each -> exclude.get().stream().noneMatch(each::is)).toList();
    return program.openOrCreateDefault();
  }

  private static String vmOf(String disk) {
    return disk.substring(0, Math.max(0, disk.lastIndexOf(':')));
  }

  private Set<String> excludedDisks(Vm of) {
    Set<String> disks = new HashSet<>();
    for (String word : exclude.get()) {
      if (of.is(vmOf(word))) {
        disks.add(word.substring(word.lastIndexOf(':') + 1));
      }
    }
    return disks;
  }

  @Override
  protected int run(Library library) throws IOException {
    if (chosen.isEmpty()) {
      program.note(virsh().uri() + " has no VM to back up");
    }
    String host = virsh().run("hostname");
    List<BackupReport> reports = new ArrayList<>();
    for (Vm each : chosen) {
      BackupReport report = recorded(library, backUp(library, each), host);
      reports.add(report);
      if (!program.json()) {
        try (TextOutput text = text()) {
          report.text(text);
        }
      }
      if (report.error() != null) {
        program.note(each.name() + ": " + report.error());
      }
    }
    print(
        reports,
        reports.stream().allMatch(each -> each.removed().isEmpty()) ? null : gcIfDue(library));
    return reports.stream().allMatch(each -> each.error() == null)
        ? ExitStatus.DONE
        : ExitStatus.FAILED;
  }

  /** A failure of one VM does not keep the others from their backups. */
  private BackupReport backUp(Library library, Vm each) throws InterruptedIOException {
    String image = name.orElse(ImageName.plain(each));
    BackupResult result = null;
    try {
      image = name.isAbsent() ? ImageName.of(library, each) : image;
      BackupRequest request =
          new BackupRequest(
              each, image, excludedDisks(each), scratch.orNull(), !noCheckpoint.get());
      result = new VmBackup(library, virsh(), request, program.progress()).run();
      List<Integer> removed =
          result == null || retention.get().equals(Retention.NOTHING)
              ? List.of()
              : library.removeAllBut(image, retention.get(), false).versions();
      return new BackupReport(each, image, result, removed, result == null ? null : result.error());
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException | UncheckedIOException e) {
      String why = (result == null ? "" : "old backups were not removed: ") + message(e);
      return new BackupReport(each, image, result, List.of(), why);
    }
  }

  private BackupReport recorded(Library library, BackupReport report, String host) {
    BackupResult result = report.result();
    if (result == null && report.error() == null) {
      return report;
    }
    try {
      Integer version = result == null ? null : result.version().version();
      Vm of = report.vm();
      library
          .backups()
          .report(
              new BackupAttempt(
                  of.name(), of.uuid(), host, report.image(), version, report.error()));
      return report;
    } catch (IOException e) {
      return report.error() != null
          ? report
          : report.withError("'intarsia backups' will not list this backup: " + message(e));
    }
  }

  /** The message of an error of a file may be nothing but its name. */
  private static String message(Exception e) {
    return e instanceof FileSystemException || e.getMessage() == null
        ? e.toString()
        : e.getMessage();
  }

  private void print(List<BackupReport> reports, @Nullable GcResult gc) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        reports.forEach(each -> each.json(json));
        json.endArray();
      }
    } else if (gc != null) {
      try (TextOutput text = text()) {
        GcReport.text(text, gc);
      }
    }
  }
}
