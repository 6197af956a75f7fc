package io.intarsia.backup.restore;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Uninterrupted;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.DiskFiles;
import io.intarsia.backup.take.SafetyBackup;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkout.OutputGuard;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rolls a stopped VM back in place. From before the safety backup until all writes are durable, a
 * {@link PendingRollback} keeps the VM from starting and tells the next run what is left to do.
 *
 * @param mayWriteShared asks the user about a disk that another host may be using
 * @param command gives the shell command that restores some disks of a backup; none means all
 */
public record Replace(
    LibraryServices library,
    Virsh virsh,
    Options options,
    Predicate<Path> mayWriteShared,
    BiFunction<String, List<String>, String> command,
    Progress progress) {
  private static final int BUSY_SECONDS = 30;

  /**
   * @param vm the name or UUID of the VM that the user means to overwrite, if given
   * @param disks the targets to write; empty for the whole VM
   */
  public record Options(
      @Nullable String vm,
      List<String> disks,
      boolean safetyBackup,
      boolean allowsDifferentDisk,
      boolean checksSpace) {}

  /**
   * @param safetyBackup the version that undoes the rollback, or empty
   * @param undo the command that restores that version, or empty
   * @param gaps what was not rolled back
   */
  public record Result(
      ImageReference version,
      Vm vm,
      List<Disk> disks,
      String safetyBackup,
      String undo,
      List<Gap> gaps) {}

  /// @param writtenBytes what this run wrote, including zeros
  public record Disk(String target, Path path, long writtenBytes) {}

  /**
   * What a rollback would do.
   *
   * @param disks the images to overwrite, by target
   * @param shared those that another host may be using
   * @param whole whether the UEFI variables and the TPM state are included
   * @param resumes whether an unfinished rollback has already begun to write
   */
  public record Plan(
      ImageReference version,
      Vm vm,
      Map<String, Path> disks,
      Set<Path> shared,
      boolean whole,
      boolean resumes,
      List<Gap> gaps) {}

  /** A new or resumed rollback. {@code domain} is the VM's definition as it was found. */
  private record Rollback(Vm vm, Xml domain, Xml record, VersionDetails target) {}

  /** Makes the checks of {@link #run}, except those that read the disks in full. */
  public Plan plan(String backup, Map<String, String> environment) throws IOException {
    Directories directories = new Hypervisor(virsh, environment).directories();
    VersionDetails target = new BackupFinder(library, progress::note).find(backup);
    Vm vm = vmOf(backup, target);
    Path lockFile = workDirectory(directories, vm).resolve("lock");
    if (Files.exists(lockFile)) {
      try (RandomAccessFile file = new RandomAccessFile(lockFile.toFile(), "r")) {
        lock(file, vm, /* shared= */ true);
      }
    }
    Rollback rollback = select(vm, backup, target);
    Path work = Files.createTempDirectory("intarsia");
    try {
      Set<Path> shared = new HashSet<>();
      RollbackChecks checks = check(rollback, work.resolve("nbd"), shared::add);
      if (rollback.target().summary().lost() > 0) {
        progress.note(
            checks.version()
                + " is damaged; the rollback will be refused if the damage is in these disks");
      }
      Map<String, Path> disks = new LinkedHashMap<>();
      checks.patches().forEach((name, patch) -> disks.put(name, patch.path()));
      return new Plan(
          checks.version(),
          vm,
          disks,
          shared,
          isWhole(rollback.record()),
          isWriting(rollback.record()),
          skipped(rollback, checks).all());
    } finally {
      Files.deleteIfExists(work.resolve("nbd"));
      Files.delete(work);
    }
  }

  public Result run(String backup, Map<String, String> environment) throws IOException {
    Directories directories = new Hypervisor(virsh, environment).directories();
    VersionDetails target = new BackupFinder(library, progress::note).find(backup);
    Vm vm = vmOf(backup, target);
    Path work = Files.createDirectories(workDirectory(directories, vm));
    Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwx------"));
    try (RandomAccessFile file = new RandomAccessFile(work.resolve("lock").toFile(), "rw")) {
      lock(file, vm, /* shared= */ false);
      Rollback rollback = select(vm, backup, target);
      try {
        return write(rollback, check(rollback, work.resolve("nbd"), mayWriteShared), directories);
      } catch (IOException | RuntimeException e) {
        if (isWriting(rollback.record())) {
          progress.note(recoveryAdvice(rollback));
          String undo = undoCommand(rollback.record());
          progress.note(
              undo.isEmpty()
                  ? "there is no safety backup to return to"
                  : "to return to the safety backup instead, run: " + undo);
        }
        throw e;
      }
    }
  }

  /** The VM that a backup was taken of, unless the user may have meant another one. */
  private Vm vmOf(String argument, VersionDetails backup) throws IOException {
    Vm vm = Vm.find(virsh, Xml.parse(Restore.machine(library, backup).definition()).text("uuid"));
    String origin =
        "%s@%d is a backup of the VM that is now named '%s'"
            .formatted(backup.summary().image(), backup.summary().version(), vm.name());
    String meant = options.vm();
    String typed = BackupFinder.nameIn(argument);
    if (meant != null && !vm.is(meant)) {
      throw new LibraryException(origin + ", so it cannot replace '" + meant + "'");
    }
    if (meant == null && !vm.is(typed) && Vm.all(virsh).stream().anyMatch(it -> it.is(typed))) {
      throw new LibraryException(
          "%s, and '%s' is another VM; to overwrite '%s', add --name %s, or else run 'intarsia backups' to find the other VM's image"
              .formatted(origin, typed, vm.name(), vm.uuid()));
    }
    return vm;
  }

  private static Path workDirectory(Directories directories, Vm vm) {
    return directories.sockets().resolve("intarsia-" + vm.uuid());
  }

  private static void lock(RandomAccessFile file, Vm vm, boolean shared) throws IOException {
    if (file.getChannel().tryLock(0, Long.MAX_VALUE, shared) == null) {
      throw new LibraryException("another process is already rolling back " + vm.name());
    }
  }

  /** A repeated command continues with the version and the disks of its first run. */
  private Rollback select(Vm vm, String backup, VersionDetails found) throws IOException {
    VersionDetails target = found;
    requireStopped(vm);
    Xml domain = definition(vm);
    Xml record = PendingRollback.of(domain);
    List<String> wanted = options.disks();
    if (record == null) {
      record = PendingRollback.create().set("id", UUID.randomUUID().toString());
      record.set("disks", String.join(" ", wanted)).set("whole", "" + wanted.isEmpty());
      record.set("autostart", "" + virsh.lists(vm.uuid(), "--autostart"));
    } else if (!wanted.isEmpty() && !Set.copyOf(wanted).equals(Set.copyOf(disks(record)))) {
      throw new LibraryException(
          "an earlier 'restore --replace' did not finish, and it covered disks that you have not"
              + " selected; repeat this command without --disk");
    } else if (backup.equals(record.get("argument"))
        || (!backup.contains("@") && target.summary().image().equals(record.get("image")))) {
      target = library.show(ImageReference.parse(record.get("version")));
    }
    record.set("argument", backup).set("image", target.summary().image());
    record.set("version", target.summary().id());
    return new Rollback(vm, domain, record, target);
  }

  private RollbackChecks check(Rollback rollback, Path socket, Predicate<Path> confirm)
      throws IOException {
    StoredMachine machine = Restore.machine(library, rollback.target());
    Map<String, ImagePatch> patches =
        patches(rollback.domain(), rollback.record(), rollback.target(), machine, socket);
    for (ImagePatch patch : patches.values()) {
      Path path = patch.path();
      if (!(Files.isRegularFile(path) && DiskFiles.isLocal(path)) && !confirm.test(path)) {
        throw new LibraryException(
            path
                + " may be in use on another host; if the VM is not running on any host, use"
                + " --yes");
      }
    }
    RollbackChecks checks =
        new RollbackChecks(library, rollback.target(), machine, patches, options);
    checks.requireSameDisks(rollback.domain(), progress::note);
    return checks;
  }

  private Result write(Rollback rollback, RollbackChecks checks, Directories directories)
      throws IOException {
    Vm vm = rollback.vm();
    Xml record = rollback.record();
    Map<String, ImagePatch> patches = checks.patches();
    RollbackGaps skipped = skipped(rollback, checks);
    if (rollback.target().summary().lost() > 0) {
      // Fails without a needless safety backup, unless the damage is outside these disks.
      checks.compare();
    }
    record.set("disks", String.join(" ", patches.keySet()));
    if (!isWriting(record)) {
      prepare(vm, record, checks);
      define(vm, record.set("writing", "true"));
    } else {
      block(vm, record);
      checks.compare();
    }
    List<Disk> written = new ArrayList<>();
    for (Map.Entry<String, ImagePatch> each : patches.entrySet()) {
      try (ByteSource source = checks.open(each.getKey())) {
        written.add(new Disk(each.getKey(), each.getValue().path(), each.getValue().write(source)));
      }
    }
    if (isWhole(record)) {
      UefiVariables.of(checks.machine()).replace(rollback.domain(), directories, skipped);
      NewDeviceFiles.replaceTpm(checks.machine(), rollback.domain(), directories, skipped);
    }
    Uninterrupted.run(() -> release(vm, record));
    return new Result(
        checks.version(), vm, written, record.get("safety"), undoCommand(record), skipped.all());
  }

  /** A user who has selected disks has asked for nothing else. */
  private RollbackGaps skipped(Rollback rollback, RollbackChecks checks) throws IOException {
    var skipped = new RollbackGaps(rollback.vm().name(), new ArrayList<>(), progress::note);
    if (isWhole(rollback.record())) {
      skipped.addDisks(rollback.domain(), checks.machine(), checks.patches().keySet());
      skipped.addBootFiles(
          rollback.domain(),
          StoredBootFiles.of(library, rollback.target(), checks.machine()),
          checks.version());
    }
    return skipped;
  }

  /** The disks to write, by target, after the checks that need none of their data. */
  private Map<String, ImagePatch> patches(
      Xml domain, Xml record, VersionDetails target, StoredMachine machine, Path socket)
      throws IOException {
    List<String> stored = machine.disks().stream().map(StoredMachine.Disk::target).toList();
    DiskLayout.requireSameTargets(
        Xml.parse(machine.definition()), domain, disks(record).isEmpty() ? stored : disks(record));
    Map<String, HostImage> images = new ReplacedDisks(virsh, domain).choose(stored, disks(record));
    Map<String, ImagePatch> patches = new LinkedHashMap<>();
    for (Map.Entry<String, HostImage> each : images.entrySet()) {
      Path path = each.getValue().path();
      awaitUnused(path, PendingRollback.of(domain) == null ? 1 : BUSY_SECONDS);
      long size = target.disks().get(stored.indexOf(each.getKey())).virtualBytes();
      ImagePatch patch = new ImagePatch(new ServedImage(each.getValue(), socket), size, progress);
      patch.needsResize(); // fails before anything is changed
      patches.put(each.getKey(), patch);
    }
    return patches;
  }

  /**
   * Takes the safety backup and compares the disks, or else releases the VM. The comparison comes
   * last: the writes rely on it, and the safety backup may use up space that the disks need.
   */
  private void prepare(Vm vm, Xml record, RollbackChecks checks) throws IOException {
    try (Undo undo = new Undo(progress::note)) {
      undo.add("the rollback marker", () -> release(vm, record));
      block(vm, record);
      requireStopped(vm); // it may have been started before the record was in place
      if (options.safetyBackup()) {
        record.set(
            "safety",
            SafetyBackup.take(library, virsh, vm, record.get("id"), disks(record), progress));
      }
      for (ImagePatch patch : checks.patches().values()) {
        awaitUnused(patch.path(), BUSY_SECONDS);
      }
      checks.compare();
      undo.keepAll();
    } catch (IOException | RuntimeException e) {
      progress.note(unchanged(record));
      throw e;
    }
  }

  private String unchanged(Xml record) {
    if (!record.get("safety").isEmpty()) {
      return "no disk was changed; the safety backup is " + record.get("safety");
    }
    return options.safetyBackup() && !Thread.currentThread().isInterrupted()
        ? "no disk was changed; use --no-safety-backup to skip the safety backup"
        : "no disk was changed";
  }

  private String recoveryAdvice(Rollback rollback) {
    Xml record = rollback.record();
    String version = record.get("image") + "@" + rollback.target().summary().version();
    return rollback.vm().name()
        + " is partly restored and cannot start; finish the rollback with: "
        + command.apply(version, isWhole(record) ? List.of() : disks(record))
        + (rollback.vm().is(record.get("image")) ? "" : " --name " + rollback.vm().uuid())
        + (options.safetyBackup() ? "" : " --no-safety-backup")
        + (options.allowsDifferentDisk() ? " --allow-different-disk" : "")
        + (options.checksSpace() ? "" : " --no-space-check");
  }

  private String undoCommand(Xml record) {
    return record.get("safety").isEmpty()
        ? ""
        : command.apply(record.get("safety"), isWhole(record) ? List.of() : disks(record));
  }

  private static boolean isWriting(Xml record) {
    return !record.get("writing").isEmpty();
  }

  private static boolean isWhole(Xml record) {
    return record.get("whole").equals("true");
  }

  private static List<String> disks(Xml record) {
    return record.get("disks").isEmpty() ? List.of() : List.of(record.get("disks").split(" ", -1));
  }

  private void requireStopped(Vm vm) throws IOException {
    if (!virsh.lists(vm.uuid(), "--state-shutoff")) {
      throw new LibraryException(vm.name() + " is running; shut it down first");
    }
    if (virsh.lists(vm.uuid(), "--with-managed-save")) {
      throw new LibraryException(
          vm.name() + " has a saved state; discard it with 'virsh managedsave-remove'");
    }
  }

  /** The QEMU of the safety backup or of a killed run may still be exiting. */
  private static void awaitUnused(Path path, int seconds) throws IOException {
    try {
      OutputGuard.requireUnused(path); // waits for a second
    } catch (LibraryException e) {
      if (seconds == 1) {
        throw e;
      }
      DebugLog.retry("the disk is still in use", e);
      awaitUnused(path, seconds - 1);
    }
  }

  /** Keeps the VM from starting. */
  private void block(Vm vm, Xml record) throws IOException {
    Uninterrupted.run(() -> {
      define(vm, record);
      virsh.run("autostart", "--disable", vm.uuid());
    });
  }

  private void release(Vm vm, Xml record) throws IOException {
    if (record.get("autostart").equals("true")) {
      virsh.run("autostart", vm.uuid());
    }
    define(vm, null);
  }

  private Xml definition(Vm vm) throws IOException {
    return Xml.parse(virsh.run("dumpxml", "--inactive", "--security-info", vm.uuid()));
  }

  private void define(Vm vm, @Nullable Xml record) throws IOException {
    Xml domain = definition(vm);
    PendingRollback.set(domain, record);
    virsh.send(domain.toString(), "define", Virsh.DOCUMENT);
  }
}
