package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkout.OutputGuard;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.sbom.Bill;
import io.intarsia.packages.sbom.CycloneDx;
import io.intarsia.packages.sbom.Spdx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

public final class SbomCommand extends LibraryCommand {
  /** Exempt from the in-use check: if they are redirected to a file, the shell has it open too. */
  private static final Pattern STANDARD_STREAMS = Pattern.compile("/dev/(stdout|stderr|fd/\\d+)");

  private final Argument<ImageReference> image = imageParameter();

  private enum Format {
    cyclonedx,
    spdx
  }

  private final Argument<Format> format =
      option(
          described(
                  "--format",
                  "FORMAT",
                  "The output format: cyclonedx (CycloneDX 1.6) or spdx (SPDX 2.3). Default:"
                      + " ${DEFAULT-VALUE}.")
              .type(Format.class)
              .defaultValue(Format.cyclonedx.name()));

  private final Argument<Path> output =
      fileOption("--output", "The file to write. Default: standard output.");

  public SbomCommand(Intarsia program) {
    super(
        program,
        "Generate a software bill of materials (SBOM) for an image version.",
        "The JSON document lists the operating system and all installed packages. The output"
            + " is reproducible: the same version always yields the same bytes.");
    withoutOtherStoreWarning();
    withoutJson();
    examples(
        "intarsia sbom debian > debian.cdx.json",
        "intarsia sbom debian@2 --format spdx --output debian.spdx.json");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Bill bill = bill(library);
    ByteArrayOutputStream document = new ByteArrayOutputStream();
    switch (format.get()) {
      case cyclonedx -> CycloneDx.write(bill, document);
      case spdx -> Spdx.write(bill, document);
    }
    document.write('\n');
    if (output.isAbsent()) {
      OutputStream out = program.streams().out();
      document.writeTo(out);
      out.flush();
    } else {
      if (!STANDARD_STREAMS.matcher(output.get().toString()).matches()) {
        program.stores().requireOutside(output.get());
        OutputGuard.requireUnused(output.get());
      }
      Files.write(output.get(), document.toByteArray());
    }
    return ExitStatus.DONE;
  }

  private Bill bill(LibraryServices library) throws IOException {
    VersionDetails details = library.show(image.get());
    String name = details.summary().image();
    int number = details.summary().version();
    ImageReference version = new ImageReference(name, number);
    List<Bill.Disk> disks = new ArrayList<>();
    for (VersionDetails.DiskDetails disk : details.disks()) {
      disks.add(
          new Bill.Disk(disk.name(), library.digest(version, disks.size(), program.progress())));
    }
    InstalledSoftware software = library.software(version);
    List<String> notes =
        unexamined(library)
            .of(version, software)
            .of(version)
            .asGaps(Question.TREE)
            .warn()
            .all()
            .stream()
            .map(Unexamined::message)
            .toList();
    return new Bill(
        name,
        number,
        details.summary().id(),
        Instant.parse(details.summary().created()),
        disks,
        software.withNotes(notes));
  }
}
