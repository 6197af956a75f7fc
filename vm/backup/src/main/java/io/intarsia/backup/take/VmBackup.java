package io.intarsia.backup.take;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Uninterrupted;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription.Consistency;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores a point-in-time copy of a VM's disks, and its definition, as one version.
 *
 * @param progress also receives the warnings
 */
public record VmBackup(
    LibraryServices library, Virsh virsh, BackupRequest request, Progress progress) {
  /** How often to start again because a live image was committed at the wrong moment. */
  private static final int MAX_RETRIES = 2;

  /**
   * Backs up the VM.
   *
   * @return null if it has no disk that can be stored, or was skipped with a warning
   * @throws LibraryException if no version was created
   */
  public @Nullable BackupResult run() throws IOException {
    for (int i = 0; i < MAX_RETRIES; i++) {
      try {
        return run(true);
      } catch (LiveDisks.BaseReplacedException e) {
        DebugLog.retry("a live image was committed", e);
      }
    }
    return run(false);
  }

  private @Nullable BackupResult run(boolean mayRetry) throws IOException {
    Vm vm = request.vm();
    VmSurvey survey = VmSurvey.of(virsh, vm, request.tracking() == Tracking.BITMAPS);
    if (PendingRollback.of(survey.state()) != null
        && !SafetyBackup.image(library, vm).equals(request.image())) {
      PendingRollback.requireNone(survey.state());
    }
    String warning = survey.isRunning() ? null : OtherHost.warning(library, request);
    if (warning != null) {
      progress.note(warning);
      return null;
    }
    DiskSelection selection = DiskSelection.of(virsh, vm, survey, scope());
    for (String target : selection.encrypted()) {
      DecryptedCopies.requireAccepted("the disk " + target, library.backups());
    }
    Xml state = selection.state();
    List<VmDisk> disks = VmDisk.of(virsh, selection.disks());
    if (disks.isEmpty()) {
      return null;
    }
    if (!state.get("id").isEmpty()) {
      try (LockedVm locked = LockedVm.running(virsh, vm, state, disks)) {
        BackupHistory history = BackupHistory.read(library, request.image(), vm);
        Batch before = new Batch(virsh);
        return store(
            locked, state, history, policy(true, before), before, Consistency.CRASH, mayRetry);
      }
    }

    return storeStopped(state, disks, BackupHistory.read(library, request.image(), vm), mayRetry);
  }

  private BackupScope scope() {
    return new BackupScope(request.vm().name(), request.excluded(), request.gaps(), progress::note);
  }

  /**
   * A stopped VM's disks are written only on request, and only if no other host can access them.
   */
  private BackupResult storeStopped(
      Xml state, List<VmDisk> disks, BackupHistory history, boolean mayRetry) throws IOException {
    boolean saved = virsh.lists(request.vm().uuid(), "--with-managed-save");
    if (saved) {
      progress.note("the VM has a saved state; its memory is not backed up");
    }
    List<VmDisk> qcow2 = disks.stream().filter(VmDisk::supportsCheckpoints).toList();
    boolean safe = !saved && qcow2.stream().allMatch(VmDisk::isLocalAndWritable);
    ChangeTracking.Policy policy =
        policy(safe && request.tracking() != Tracking.BITMAPS, new Batch(virsh));
    boolean hasCheckpoints = !policy.existing().get().isEmpty();
    if (!policy.mayCreate() && !hasCheckpoints) {
      policy = policy.readOnly();
    }
    if (!policy.mayWrite() && request.tracking() == Tracking.NONE && hasCheckpoints) {
      progress.note("cannot delete the libvirt checkpoint while the VM is off");
    }
    List<VmDisk> writable = policy.mayWrite() ? qcow2 : List.of();
    try (LockedVm locked = LockedVm.stopped(virsh, request.vm(), state, disks, writable)) {
      Consistency consistency = saved ? Consistency.SAVED : Consistency.OFF;
      return store(locked, state, history, policy, new Batch(virsh), consistency, mayRetry);
    }
  }

  private ChangeTracking.Policy policy(boolean mayWrite, Batch batch) throws IOException {
    BitmapNames names = new BitmapNames(library.backups().storeId());
    Batch.Reply<Set<String>> existing = Checkpoints.list(batch, request.vm(), names);
    boolean mayCreate = mayWrite && request.tracking() == Tracking.CHECKPOINT;
    if (mayCreate
        && !virsh.lines("snapshot-list", request.vm().uuid(), "--internal", "--name").isEmpty()) {
      progress.note(
          "no checkpoint is created, because it would prevent QEMU from reverting to the VM's"
              + " internal snapshots");
      mayCreate = false;
    }
    return new ChangeTracking.Policy(request.tracking(), names, existing, mayWrite, mayCreate);
  }

  /**
   * @param before collects the queries that precede the job
   * @param unfrozen the consistency of the backup without a freeze
   */
  private BackupResult store(
      LockedVm vm,
      Xml state,
      BackupHistory history,
      ChangeTracking.Policy policy,
      Batch before,
      Consistency unfrozen,
      boolean mayRetry)
      throws IOException {
    long logBytes = vm.logBytes();
    Batch afterBegin = new Batch(virsh);
    Batch.Reply<String> definition =
        afterBegin.add("dumpxml", "--inactive", "--security-info", request.vm().uuid());
    Batch.Reply<String> autostarted = afterBegin.add("list", "--all", "--autostart", "--uuid");
    ScratchSpace scratch = new ScratchSpace(vm, request.scratch(), before);
    ChangeTracking tracking = new ChangeTracking(vm, history, policy, before, progress::note);
    BackupResult result = null;
    try {
      vm.requireNoJob(before);
      try (BackupJob job = new BackupJob(vm, tracking, scratch, afterBegin)) {
        scratch.reserve();
        tracking.start();
        LiveDisks live = new LiveDisks(library, vm, mayRetry);
        Freeze.Outcome freeze = begin(job, vm, history.last());
        String time = live.areAny() ? Instant.now().toString() : "";
        tracking.planOverlays(live);
        vm.requireSameDisks(afterBegin);
        Consistency consistency = freeze == Freeze.Outcome.HELD ? Consistency.FROZEN : unfrozen;
        StoredMachine machine =
            machine(
                PersistentDefinition.of(definition.get(), vm.disks()),
                autostarted.get().contains(request.vm().uuid()),
                state,
                tracking,
                consistency,
                freeze,
                time);
        BackupResult stored =
            new JobCheckIn(library, vm, job, tracking, live, history.last(), request, progress)
                .run(request.image(), machine, consistency);
        VmDisk modified = tracking.modifiedMeanwhile();
        if (modified != null) {
          throw discard(
              stored,
              modified.target()
                  + " was modified during the backup; the VM may be running on another host");
        }
        if (vm.wasStarted(logBytes)) {
          throw discard(stored, "the VM was started during its backup; run the backup again");
        }
        result = history.unreadable() == null ? stored : stored.withDamageFound();
        tracking.commit();
      }
      if (vm.hasStopped()) {
        progress.note("the VM stopped at the end of the backup; check its libvirt log");
      }
      tracking.removeOld();
      return result;
    } catch (IOException e) {
      if (result == null) {
        throw explain(e, vm);
      }
      return result.withError(e.getMessage());
    }
  }

  private Freeze.Outcome begin(BackupJob job, LockedVm vm, @Nullable LastBackup last)
      throws IOException {
    if (!request.freeze() || !Freeze.isPossible(vm) || !mayFreeze(vm, last)) {
      Uninterrupted.run(job::begin);
      return Freeze.Outcome.NONE;
    }
    Freeze freeze = Freeze.begin(vm, progress::note);
    try (freeze) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException();
      }
      Uninterrupted.run(job::begin);
    }
    return freeze.outcome();
  }

  private boolean mayFreeze(LockedVm vm, @Nullable LastBackup last) throws IOException {
    String obstacle = new WindowsFreeze(library, vm).obstacle(last);
    if (obstacle != null) {
      progress.note(obstacle);
    }
    return obstacle == null;
  }

  /** Removes a version whose disks were written to while they were read. */
  private LibraryException discard(BackupResult result, String problem) {
    ImageReference torn = new ImageReference(request.image(), result.version().version());
    try {
      library.remove(torn, false);
      return new LibraryException(problem);
    } catch (IOException e) {
      return new LibraryException(
          problem + "; the inconsistent backup could not be removed, so do not restore " + torn, e);
    }
  }

  private static IOException explain(IOException failure, LockedVm vm) {
    String full = vm.guard().fullDirectory();
    if (full != null) {
      return new LibraryException(
          "the backup was aborted to protect the guest, because the scratch space in "
              + full
              + " was running out; choose another directory with --scratch",
          failure);
    }
    return vm.hasStopped()
        ? new LibraryException("the VM stopped during its backup; run the backup again", failure)
        : failure;
  }

  private StoredMachine machine(
      String definition,
      boolean autostart,
      Xml state,
      ChangeTracking tracking,
      Consistency consistency,
      Freeze.Outcome freeze,
      String time)
      throws IOException {
    Directories directories = new Directories(virsh.uri(), System.getenv());
    return new StoredMachine(
        definition,
        tracking.checkpoint(),
        tracking.storedDisks(),
        Firmware.variables(state, directories, scope()),
        autostart,
        new StoredMachine.Origin(
            request.host(),
            consistency.key(),
            freeze.name().toLowerCase(Locale.ROOT),
            time,
            HostFacts.id(),
            state.get("id").isEmpty() ? "" : HostFacts.process(directories, request.vm())),
        new DeviceFiles(virsh, directories, scope()).read(state, Xml.parse(definition)),
        DroppedRanges.NONE);
  }
}
