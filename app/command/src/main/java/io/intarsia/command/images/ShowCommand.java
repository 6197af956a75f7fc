package io.intarsia.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.ShowReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;

public final class ShowCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();

  public ShowCommand(Intarsia program) {
    super(
        program,
        "Show the details of a version.",
        "Shows the operating system, disks, partitions and"
            + " file systems, and anything that could not be parsed.");
    withoutOtherStoreWarning();
    examples("intarsia show debian", "intarsia --json show debian@2");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    VersionDetails details = library.show(image.get());
    VersionSummary version = details.summary();
    InstalledSoftware software =
        library
            .inspection()
            .softwareWithoutSearch(new ImageReference(version.image(), version.version()));
    ImageSummary imageSummary = library.image(version.image());
    CloudVersion cloud =
        CloudVersion.find(library.inspection().cloudVersions(version.image()), version.version());
    ImageOptions options = library.releases().options(version.image());
    warnOfUnlisted(library, details);
    printResult(
        json -> ShowReport.json(json, details, software, imageSummary, options, cloud),
        text -> ShowReport.text(text, details, software, imageSummary, options, cloud));
    return ExitStatus.DONE;
  }

  /** Warns of the parts that were not examined, unless the report gives a problem for them. */
  private void warnOfUnlisted(LibraryServices library, VersionDetails details) throws IOException {
    VersionSummary version = details.summary();
    for (Unexamined part :
        unexamined(library).of(new ImageReference(version.image(), version.version())).all()) {
      if (details.disks().stream()
          .flatMap(disk -> disk.partitions().stream())
          .noneMatch(place -> place.name().equals(part.partition()) && place.problem() != null)) {
        program.note(part.text());
      }
    }
  }
}
