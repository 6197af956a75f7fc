package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;

public final class VerifyCommand extends LibraryCommand {
  private final Argument<ImageReference> image =
      optionalVersion(
          "Check only the data that this version needs. NAME alone means the default version.");
  private final Argument<Boolean> quick =
      flag("--quick", "Check only the store's structure and metadata, without reading the data.");
  private final Argument<Double> sample =
      option(
          described(
                  "--sample",
                  "P",
                  "Read only P percent of the data (such as 10 or 10%), spread across the store.",
                  "Each run reads a different sample, so twenty runs at 5% cover everything.")
              .converters(Converters.percentage(100))
              .defaultValue("100%"));
  private final Argument<Boolean> resume =
      flag("--resume", "Resume an interrupted run. If there is none, start from the beginning.");

  public VerifyCommand(Intarsia program) {
    super(
        program,
        "Check the integrity of the store or of one version.",
        "Reads the stored data and verifies it against its checksums.",
        "If damage is found, the affected images, versions and files are listed and the exit"
            + " status is 3. Use 'intarsia repair' to fix the damage.");
    withoutOtherStoreWarning();
    examples(
        "intarsia verify",
        "intarsia verify debian@2",
        "intarsia verify --quick",
        "intarsia verify --sample 10%",
        "intarsia verify --resume");
  }

  @Override
  protected void check() {
    boolean sampled = program.running().getParseResult().hasMatchedOption("--sample");
    refuseIf(quick.get() && sampled, "--quick cannot be used with --sample");
    refuseIf(
        image.orNull() != null && (quick.get() || sampled || resume.get()),
        "--quick, --sample and --resume apply only to the whole store");
    refuseIf(
        resume.get() && (quick.get() || sampled),
        "--resume cannot be used with --quick or --sample");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ImageReference version = image.orNull();
    Progress progress = program.progress();
    VerifyRequest request = new VerifyRequest(quick.get() ? 0 : sample.get(), resume.get());
    RecoveryService.Verified verified =
        version == null
            ? null
            : recorded(
                library, version.toString(), () -> library.recovery().verify(version, progress));
    VerifyResult result =
        verified != null
            ? verified.result()
            : recorded(library, "", () -> library.verify(request, progress));
    program.gaps().addAll(result.gaps());
    program.output().reportToJob(JobResult.of(result));
    printReport(
        result.damaged().isEmpty() && result.unprotected() == 0,
        () -> result,
        text -> {
          if (verified != null) {
            text.line("version " + verified.image() + "@" + verified.version());
          }
          VerifyReport.text(text, result);
        });
    return result.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }
}
