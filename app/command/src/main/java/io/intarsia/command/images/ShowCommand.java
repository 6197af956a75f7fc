package io.intarsia.command.images;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.AttemptJson;
import io.intarsia.command.report.AttemptReport;
import io.intarsia.command.report.ShowJson;
import io.intarsia.command.report.ShowReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.List;

public final class ShowCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();
  private final Argument<Boolean> attempts =
      flag("--attempts", "List the attempts to patch the image; with @V, those for that version.");
  private final Argument<String> attempt =
      option(
          "--attempt",
          "ID",
          "Show an attempt with its logs, changed packages and counts of advisories. 'latest'"
              + " selects the most recent attempt that has them.");

  public ShowCommand(Intarsia program) {
    super(
        program,
        "Show the details of a version.",
        "Shows the operating system, disks, partitions and"
            + " file systems, and anything that could not be parsed.");
    withoutOtherStoreWarning();
    examples(
        "intarsia show debian",
        "intarsia --json show debian@2",
        "intarsia show debian --attempt latest");
  }

  @Override
  protected void check() {
    refuseIf(attempts.get() && !attempt.isAbsent(), "--attempts cannot be combined with --attempt");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (attempts.get() || !attempt.isAbsent()) {
      showAttempts(library.releases());
      return ExitStatus.DONE;
    }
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
        () -> ShowJson.of(details, software, imageSummary, options, cloud),
        text -> ShowReport.text(text, details, software, imageSummary, options, cloud));
    return ExitStatus.DONE;
  }

  private void showAttempts(ReleaseService releases) throws IOException {
    String name = image.get().name();
    Integer version = image.get().version();
    List<String> withEvidence = releases.attemptsWithEvidence(name);
    List<PatchAttempt> all =
        releases.attempts(name, ReleaseService.MAX_ATTEMPTS).stream()
            .filter(each -> version == null || version.equals(each.to()))
            .toList();
    if (attempts.get()) {
      printResult(
          () ->
              all.stream()
                  .map(each -> AttemptJson.of(each, withEvidence.contains(each.id()), null))
                  .toList(),
          text -> AttemptReport.list(text, all, withEvidence));
      return;
    }
    PatchAttempt chosen =
        attempt.get().equals("latest")
            ? latest(all, withEvidence)
            : releases.attempt(name, attempt.get());
    PatchEvidence evidence = releases.evidence(name, chosen.id());
    printResult(
        () -> AttemptJson.of(chosen, evidence != null, evidence),
        text -> AttemptReport.text(text, chosen, evidence));
  }

  private PatchAttempt latest(List<PatchAttempt> all, List<String> withEvidence)
      throws NotFoundException {
    if (all.isEmpty()) {
      throw new NotFoundException(
          "there is no attempt to patch %s that you may see; only an image's writers see its attempts"
              .formatted(image.get()));
    }
    return all.stream()
        .filter(each -> withEvidence.contains(each.id()))
        .findFirst()
        .orElse(all.getFirst());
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
