package io.intarsia.cli.command.vmbackup;

import io.intarsia.boot.probe.BootResult;
import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.probe.FailedServices;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.cli.command.BootArtifacts;
import io.intarsia.cli.command.VmCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

public final class TestBootCommand extends VmCommand {
  private final Argument<ImageReference> image = imageParameter();
  private final Argument<Path> output =
      directoryOption(
          "--output",
          "Where to write console.log and screen.png. Default:"
              + " ~/.local/state/intarsia/test-boot/NAME@V.");

  private final Argument<Boolean> passedBefore =
      flag(
          OptionSpec.builder("--passed-before")
              .hidden(true)
              .description("The guest is known to give a signal, so fail if it gives none."));

  public TestBootCommand(Intarsia program) {
    super(
        program,
        "Check that a version boots.",
        "Boots a temporary clone in QEMU, without network access. The test passes when a login"
            + " prompt appears, systemd reaches its default target, or the guest agent reports a"
            + " running system. For a VM backup, the test uses the VM's firmware and all of its"
            + " disks. Neither root nor libvirt is needed.",
        "Failed systemd services are listed, but do not fail the test.",
        "The exit status is 0 if the guest booted, 1 if the boot failed, and 5 if the result is"
            + " unknown.");
    examples("intarsia test-boot debian", "intarsia test-boot web@3 --timeout 120 --output logs");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    BootResult result;
    try {
      result = new BootTest(library, vmOptions(), timeout(), program::note).run(image.get());
    } catch (IOException e) {
      // Otherwise this VM would stay first in the nightly rotation.
      record(library, image.get(), Outcome.UNKNOWN, String.valueOf(e.getMessage()), null);
      throw e;
    }
    byte[] screenshot = Objects.requireNonNullElse(result.screenshot(), new byte[0]);
    BootOutput out = new BootOutput(result.consoleLog(), screenshot);
    boolean hasFallenSilent =
        passedBefore.get() && result.outcome() == Outcome.UNKNOWN && result.hostFault() == null;
    Outcome outcome = hasFallenSilent ? Outcome.FAILED : result.outcome();
    record(library, result.image(), outcome, result.reason(), out);
    try {
      library.releases().record(result.image(), VersionStatus.of(result.summary()));
    } catch (IOException e) {
      program.note(
          "cannot record this result, so 'intarsia show' will not print it: " + e.getMessage());
    }
    print(result, BootArtifacts.save(program, result, output.orNull()));
    return switch (outcome) {
      case PASSED -> ExitStatus.DONE;
      case FAILED -> ExitStatus.FAILED;
      case UNKNOWN -> ExitStatus.BOOT_UNKNOWN;
    };
  }

  private void record(
      LibraryServices library,
      ImageReference of,
      Outcome outcome,
      String why,
      @Nullable BootOutput out) {
    Integer version = of.version();
    if (version != null && !Thread.currentThread().isInterrupted()) {
      String prefix =
          passedBefore.get() && outcome != Outcome.PASSED ? BackupCheck.PASSED_BEFORE : "";
      new BackupCheck(BackupCheck.Kind.BOOTED, version, Instant.now(), outcome, prefix + why, out)
          .recordIn(library.backups(), of.name(), program.progress());
    }
  }

  private static String describe(FailedServices failed) {
    if (failed.names().isEmpty()) {
      return failed.isKnown() ? "none" : "unknown";
    }
    return String.join(", ", failed.names()) + (failed.complete() ? "" : " (possibly others)");
  }

  private void print(BootResult result, BootArtifacts files) throws IOException {
    double seconds = result.duration().toMillis() / 1000.0;
    FailedServices failed = result.failedServices();
    printReport(
        result.outcome() == Outcome.PASSED,
        () ->
            new TestBootJson(
                result.image().name(),
                Objects.requireNonNull(result.image().version()),
                BackupCheck.text(result.outcome()),
                result.reason(),
                failed.names(),
                failed.complete(),
                seconds,
                files.consoleLog(),
                files.screenshot()),
        text -> {
          text.line(
              "%s: %s after %s: %s"
                  .formatted(
                      result.image(),
                      BackupCheck.text(result.outcome()),
                      Durations.text(seconds),
                      result.reason()));
          text.line("failed services: " + describe(failed));
          if (files.consoleLog() != null) {
            text.line("console log: " + files.consoleLog());
          }
          if (files.screenshot() != null) {
            text.line("screenshot:  " + files.screenshot());
          }
        });
  }

  /// @param result `passed`, `failed` or `unknown`
  /// @param reason human-readable
  /// @param failedServices the systemd units that are [known to have
  ///   failed](releases.md#failed-services)
  /// @param failedServicesComplete if false, others may have failed, even if the list is empty
  /// @param seconds how long the VM ran
  /// @param consoleLog file path
  /// @param screenshot file path
  private record TestBootJson(
      String image,
      int version,
      String result,
      String reason,
      List<String> failedServices,
      boolean failedServicesComplete,
      double seconds,
      @Nullable Path consoleLog,
      @Nullable Path screenshot) {}
}
