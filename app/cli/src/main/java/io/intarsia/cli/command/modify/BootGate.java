package io.intarsia.cli.command.modify;

import io.intarsia.boot.probe.BootResult;
import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.cli.command.BootArtifacts;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.report.CloudReport;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code --test-boot}. New versions are committed with the old default pinned, so an
 * untested version is never the default, even if the command is killed.
 */
final class BootGate {
  static final String OPTION = "--test-boot";
  static final String HELP =
      "Make the new version the default only if it passes 'intarsia test-boot'. If the test fails,"
          + " the new version stays in the store for inspection, and the exit status is 1.";

  private final Intarsia program;
  private final LibraryServices library;
  private final boolean enabled;
  private final boolean keepDefault;
  private int status = ExitStatus.DONE;

  BootGate(Intarsia program, LibraryServices library, boolean enabled, boolean keepDefault)
      throws IOException {
    this.program = program;
    this.library = library;
    this.enabled = enabled;
    this.keepDefault = keepDefault;
    if (enabled) {
      Emulator.ofHost().requireInstalled();
    }
  }

  /** Why the commit must leave the default version as it is; null if it need not. */
  HoldReason.@Nullable Cause hold() {
    if (keepDefault) {
      return HoldReason.Cause.KEEP_DEFAULT;
    }
    return enabled ? HoldReason.Cause.BOOT_TEST : null;
  }

  /** Tests a new version if that was requested, and then releases it. */
  void admit(CheckInResult created) throws IOException {
    if (enabled && !created.isRefused()) {
      test(created);
    }
    CloudReport.afterChange(library, created.image(), created.version()).ifPresent(program::hint);
  }

  private void test(CheckInResult created) throws IOException {
    ImageReference version = new ImageReference(created.image(), created.version());
    HoldReason held = created.held();
    int before =
        held != null && held.release() > 0
            ? held.release()
            : library.image(created.image()).defaultVersion();
    program.hint("testing whether " + version + " boots");
    BootResult result;
    var test = new BootTest(library, VmOptions.DEFAULT, BootTest.DEFAULT_TIMEOUT, program::note);
    try {
      result = test.run(version);
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      reject(version, "could not run: " + e.getMessage());
      return;
    }
    Path log = BootArtifacts.save(program, result, null).consoleLog();
    VersionStatus tested = VersionStatus.of(result.summary());
    if (result.outcome() != Outcome.PASSED) {
      String what = result.outcome() == Outcome.FAILED ? "failed" : "was inconclusive";
      String reason = "its boot test " + what + ": " + result.reason();
      library
          .releases()
          .record(version, tested.with(VersionStatus.of(ReleaseState.REJECTED, reason)));
      reject(version, what + ": " + result.reason() + (log == null ? "" : "; see " + log));
      return;
    }
    library.releases().record(version, tested);
    program.hint(version + " boots: " + result.reason());
    if (!keepDefault) {
      release(created, before);
    }
  }

  /** A test takes minutes, and must not undo a release or a rollback that happened during it. */
  private void release(CheckInResult created, int defaultBefore) throws IOException {
    String image = created.image();
    ImageReference version = new ImageReference(image, created.version());
    try {
      String obstacle =
          library
              .releases()
              .release(
                  new ReleaseService.Release(
                      version, ReleaseState.CANDIDATE, defaultBefore, null, true));
      if (obstacle != null) {
        refuse(version + " was not made the default, because " + obstacle + "; repeat the command");
        return;
      }
    } catch (NotAllowedException e) {
      refuse(
          "%1$s@%2$d was not made the default: %3$s; run 'intarsia default %1$s@%2$d' with a --release token"
              .formatted(image, created.version(), e.getMessage()));
      return;
    }
    int newest = library.versions(image).getLast().version();
    if (newest != created.version()) {
      program.note(
          "'%1$s' stays pinned to %1$s@%2$d, because %1$s@%3$d was added during the test and may lack its changes"
              .formatted(image, created.version(), newest));
    }
  }

  private void reject(ImageReference version, String why) {
    refuse(version + " was not made the default, because its boot test " + why);
  }

  void refuse(String message) {
    program.note(message);
    status = ExitStatus.FAILED;
  }

  /** Combines the command's own exit status with the results of the tests. */
  int status(int own) {
    return Math.max(own, status);
  }
}
