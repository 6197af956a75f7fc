package io.intarsia.cli.command.modify;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.probe.BootResult;
import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Waits;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.cli.command.BootArtifacts;
import io.intarsia.cli.command.images.LastDownload;
import io.intarsia.cli.command.images.RefreshCommand;
import io.intarsia.cli.command.images.TrustedSources;
import io.intarsia.cli.command.images.UrlCheckIn;
import io.intarsia.cli.scan.VersionScanner;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Counts;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.live.CommitRequest;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.patch.PatchOperations;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.patch.RollbackCheck;
import io.intarsia.maintain.rebase.Rebase;
import io.intarsia.maintain.rebase.RebaseRequest;
import io.intarsia.maintain.rebase.RebaseResult;
import io.intarsia.maintain.rebase.changes.ChangedPaths;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import io.intarsia.maintain.update.KnownPlans;
import io.intarsia.maintain.update.PackageUpdate;
import io.intarsia.maintain.update.UpdateCommand;
import io.intarsia.maintain.update.UpdateRequest;
import io.intarsia.maintain.update.UpdateResult;
import io.intarsia.packages.filter.FindingFilter;
import io.intarsia.remote.download.Origin;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Does the steps of {@code patch} on this host, as the commands of the same names do. */
final class HostPatchOperations implements PatchOperations {
  private final Intarsia program;
  private final LibraryServices library;
  private final Systems systems;
  private final VersionScanner scanner;
  private final Duration bootTimeout;
  private final KnownPlans plans;
  private final PatchSettings settings;
  private final Progress progress;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** A guest that waits for processors could miss its deadlines. */
  private final Semaphore bootSlots = new Semaphore(Math.max(1, Budget.threadLimit() / 2), true);

  HostPatchOperations(
      Intarsia program,
      Systems systems,
      VersionScanner scanner,
      KnownPlans plans,
      Duration bootTimeout,
      int jobs) {
    this.plans = plans;
    this.settings =
        new PatchSettings(
            systems,
            bootTimeout,
            program.gaps().accepted(),
            program.userDirectory("XDG_CACHE_HOME", ".cache").resolve("patch.key"));
    this.progress = jobs == 1 ? program.progress() : new NotesOnly(program::note);
    this.program = program;
    this.library = systems.library();
    this.systems = systems;
    this.scanner = scanner;
    this.bootTimeout = bootTimeout;
  }

  /** The steps of several images cannot share a progress line. */
  private record NotesOnly(Consumer<String> notes) implements Progress {
    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public void advance(long bytes) {}

    @Override
    public void end() {}

    @Override
    public void note(String text) {
      notes.accept(text);
    }
  }

  @Override
  public @Nullable ImageReference lastDownload(String image) throws IOException {
    LastDownload last = LastDownload.of(library, image);
    return last == null || trustedSource(last) == null ? null : last.reference();
  }

  /** One at a time, because it shows its progress. */
  @Override
  public synchronized void refresh(String image) throws IOException {
    LastDownload last = LastDownload.of(library, image);
    Source source = last == null ? null : trustedSource(last);
    if (last != null && source != null) {
      program.hint("checking the upstream of " + image);
      CheckInResult result =
          UrlCheckIn.refresh(program, library, last, source, HoldReason.Cause.PATCH, false);
      if (result != null) {
        result.notes().forEach(program::note);
      }
    }
  }

  private @Nullable Source trustedSource(LastDownload last) throws IOException {
    return new TrustedSources(program).find(last.version(), last.origin());
  }

  @Override
  public List<Gap> upstreamGaps(String image) throws IOException {
    LastDownload last = LastDownload.of(library, image);
    return last == null || trustedSource(last) != null
        ? List.of()
        : List.of(RefreshCommand.gap(last, " as root"));
  }

  @Override
  public Map<Setting, String> settings(ImageReference version) {
    return settings.of(version);
  }

  @Override
  public boolean isDownload(ImageReference version) throws IOException {
    return Origin.of(library.show(version).notes()) != null;
  }

  @Override
  public Rebased rebase(
      ImageReference version,
      @Nullable ImageReference oldBase,
      ImageReference newBase,
      VersionStatus.PatchStep step,
      ProgramLog log)
      throws IOException {
    program.hint("rebasing " + version + " onto " + newBase);
    try {
      return rebase(version, oldBase, newBase, step, log, true);
    } catch (LibraryException online) {
      if (online instanceof BadChangeException || Thread.currentThread().isInterrupted()) {
        throw online;
      }
      program.hint("rebasing " + version + " without its repositories");
      try {
        return rebase(version, oldBase, newBase, step, log, false);
      } catch (LibraryException offline) {
        online.addSuppressed(offline);
        throw online;
      }
    }
  }

  private Rebased rebase(
      ImageReference version,
      @Nullable ImageReference oldBase,
      ImageReference newBase,
      VersionStatus.PatchStep step,
      ProgramLog log,
      boolean online)
      throws IOException {
    var request =
        new RebaseRequest(
            null,
            null,
            null,
            HoldReason.Cause.PATCH,
            /* dryRun= */ false,
            online,
            /* allowsRemovals= */ false,
            step);
    RebaseResult result =
        new Rebase(systems.withLog(log)).run(version, oldBase, newBase, request, progress);
    CheckInResult created = result.version();
    if (created == null) {
      throw new LibraryException("the rebase onto " + newBase + " created no version");
    }
    created.notes().forEach(note -> program.note(version + ": " + note));
    List<String> conflicts = new ArrayList<>(Conflict.openPaths(result.conflicts()));
    result.packageConflicts().stream()
        .filter(each -> each.resolution() == null)
        .forEach(each -> conflicts.add("package " + each.name()));
    return new Rebased(reference(created), conflicts, result.gaps());
  }

  @Override
  public Set<String> packages(ImageReference version) throws IOException {
    return RollbackCheck.packages(library, version);
  }

  @Override
  public Optional<String> unsupported(ImageReference version) throws IOException {
    return new PackageUpdate(systems, plans).unsupported(version);
  }

  @Override
  public Upgraded upgrade(
      ImageReference version,
      PatchOptions options,
      Predicate<String> isWithdrawn,
      IoFunction<List<String>, Optional<VersionStatus.PatchStep>> begin,
      ProgramLog log)
      throws IOException {
    program.hint("checking " + version + " for package updates");
    var request =
        new UpdateRequest(
            isWithdrawn,
            options.isSecurityOnly(),
            changes -> {
              String message = Counts.text(changes.size(), "package", "packages") + " updated";
              return begin
                  .apply(changes)
                  .map(new CommitRequest(null, message, null, true)::withPatchStep);
            },
            OpenSystem.TIMEOUT);
    UpdateResult result =
        new PackageUpdate(systems.withLog(log), plans).run(version, request, progress);
    return new Upgraded(
        result.pending(),
        result.omissions(),
        result.version() == null ? null : reference(result.version()));
  }

  @Override
  public @Nullable ImageReference run(
      ImageReference version,
      String command,
      VersionTrust trust,
      VersionStatus.PatchStep step,
      ProgramLog log)
      throws IOException {
    program.hint("running the command of --run in " + version);
    var commit = new CommitRequest(null, "changed by --run", null, true).withPatchStep(step);
    CheckInResult result =
        new UpdateCommand(command, bootTimeout)
            .run(systems.withLog(log).withTrust(trust), version, commit, progress);
    return result == null ? null : reference(result);
  }

  @Override
  public List<String> changed(List<String> paths, ImageReference before, ImageReference after)
      throws IOException {
    return ChangedPaths.among(paths, library, before, after);
  }

  @Override
  public VersionScan scan(ImageReference version, FindingFilter filter) throws IOException {
    program.hint("scanning " + version);
    VersionScan result = scanner.scanDespiteOutage(library, version, filter);
    result.warnings().forEach(this::warnOnce);
    return result;
  }

  @Override
  public Booted boot(
      @Nullable ImageReference previous,
      ImageReference version,
      @Nullable String test,
      @Nullable Firmware firmware)
      throws IOException {
    Consumer<String> notes = note -> program.note(version + ": " + note);
    BootTest boots =
        new BootTest(library, VmOptions.DEFAULT.withFirmware(firmware), bootTimeout, notes);
    BootResult result;
    Waits.await("another boot test", bootSlots::acquire);
    try {
      program.hint("testing whether " + version + " boots");
      result =
          previous == null
              ? boots.run(version, test)
              : boots.runAfterChange(previous, version, test);
    } finally {
      bootSlots.release();
    }
    if (result.outcome() != BackupCheck.Outcome.PASSED
        || !result.failedServices().names().isEmpty()) {
      result.testOutput().lines().forEach(notes);
      Path log = BootArtifacts.save(program, result, null).consoleLog();
      if (log != null) {
        program.note("the console log of " + version + " is in " + log);
      }
    }
    return new Booted(
        result.summary(), result.hostFault(), result.consoleLog(), result.testOutput());
  }

  @Override
  public String message(IOException error) {
    return Failure.of(error).message();
  }

  private static ImageReference reference(CheckInResult created) throws LibraryException {
    ImageReference version = new ImageReference(created.image(), created.version());
    if (created.lost() > 0) {
      throw new LibraryException(version + " has inherited damaged data; run 'intarsia repair'");
    }
    return version;
  }

  private void warnOnce(String warning) {
    if (warned.add(warning)) {
      program.note(warning);
    }
  }
}
