package io.intarsia.command;

import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import picocli.CommandLine.TypeConversionException;

final class VerifyCommand extends LibraryCommand {
  private final Argument<ImageReference> image =
      optionalParameter(
          "NAME[@V]",
          Converters::image,
          "Check only the data that this version needs. Without @V, the default version is used.");
  private final Argument<Boolean> quick =
      flag("--quick", "Check only the store's structure and metadata, without reading the data.");
  private final Argument<Double> sample =
      option(
          described(
                  "--sample",
                  "P",
                  "Read only P percent of the data (such as 10 or 10%), spread across the store.",
                  "Each run reads a different sample, so twenty runs at 5% cover everything.")
              .converters(VerifyCommand::percentage)
              .defaultValue("100%"));
  private final Argument<Boolean> resume =
      flag("--resume", "Resume an interrupted run, or start from the beginning if there is none.");

  VerifyCommand(Intarsia program) {
    super(
        program,
        "verify",
        "Check the integrity of the store or of one version.",
        "Reads the store and verifies every checksum and" + " fingerprint.",
        "If damage is found, the affected images, versions and files are listed and the exit"
            + " status is 3. Use 'intarsia repair' to fix the damage.");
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
    if (quick.get() && sampled) {
      throw program.wrongUsage("--quick cannot be used with --sample");
    }
    if (image.orNull() != null && (quick.get() || sampled || resume.get())) {
      throw program.wrongUsage("--quick, --sample and --resume apply only to the whole store");
    }
    if (resume.get() && (quick.get() || sampled)) {
      throw program.wrongUsage("--resume cannot be used with --quick or --sample");
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    ImageReference version = image.orNull();
    RecoveryService.Verified one =
        version == null ? null : RecoveryService.of(library).verify(version, program.progress());
    VerifyResult result =
        one != null
            ? one.result()
            : library.verify(
                new VerifyRequest(quick.get() ? 0 : sample.get(), resume.get()),
                program.progress());
    if (program.json()) {
      try (JsonOutput json = json()) {
        VerifyReport.json(json, result);
      }
    } else {
      try (TextOutput text = report(result.damaged().isEmpty() && result.unprotected() == 0)) {
        if (one != null) {
          text.line("version " + one.image() + "@" + one.version());
        }
        VerifyReport.text(text, result);
      }
    }
    return result.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }

  /** Parses {@code 10} or {@code 10%}. */
  static double percentage(String text) {
    try {
      double percent =
          Double.parseDouble(text.endsWith("%") ? text.substring(0, text.length() - 1) : text);
      if (percent > 0 && percent <= 100) {
        return percent;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new TypeConversionException(
        "invalid percentage '" + text + "': expected a number greater than 0 and at most 100");
  }
}
