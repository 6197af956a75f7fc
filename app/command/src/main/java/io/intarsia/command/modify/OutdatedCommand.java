package io.intarsia.command.modify;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.UnbootableReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.inspection.UnbootableVersion;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

public final class OutdatedCommand extends LibraryCommand {
  private final Argument<List<String>> names =
      optionalParameters("NAME", "The images to check. Default: all images.");
  private final Argument<Boolean> unbootable =
      flag(
          "--unbootable",
          "Instead, list images that no longer find their root file system or a required mount."
              + " Nothing is booted.");

  private final Argument<Integer> exitCode =
      option(
          described("--exit-code", "N", "Exit with status N if an image is listed.")
              .converters(Converters.number(0, 255, "an exit status from 0 to 255, such as 4"))
              .defaultValue("0"));

  public OutdatedCommand(Intarsia program) {
    super(
        program,
        "List images whose base image has a newer version.",
        "Use 'intarsia rebase' to apply the base image's updates to these images. In a chain of"
            + " images, an image waits until its own base has been rebased."
            + " The exit status is 5 if you cannot read the base image of a NAME.",
        "An image is also listed if it contains a withdrawn version: one whose image has gone back"
            + " to an older default version.");
    withoutOtherStoreWarning();
    examples(
        "intarsia outdated",
        "intarsia outdated web --exit-code 4",
        "intarsia outdated --unbootable",
        "intarsia rebase --derived-from debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    for (String name : names.get()) {
      library.image(name); // a mistyped name must not pass as up to date
    }
    if (unbootable.get()) {
      return listUnbootable(library);
    }
    List<OutdatedImage> outdated =
        library.outdated().stream()
            .filter(each -> names.get().isEmpty() || names.get().contains(each.image()))
            .toList();
    for (String name : names.get()) {
      if (outdated.stream().noneMatch(each -> each.image().equals(name))) {
        reportHiddenBases(library, name);
      }
    }
    printResult(() -> outdated, text -> text(text, outdated));
    return outdated.isEmpty() ? ExitStatus.DONE : exitCode.get();
  }

  private int listUnbootable(LibraryServices library) throws IOException {
    List<UnbootableVersion> found = new ArrayList<>();
    boolean isComplete = true;
    for (String name :
        names.get().isEmpty()
            ? library.list().stream().map(ImageSummary::name).toList()
            : names.get()) {
      try {
        Optional.ofNullable(library.inspection().unbootable(new ImageReference(name, null)))
            .ifPresent(found::add);
      } catch (LibraryException e) {
        program.note("'" + name + "' was not checked: " + e.getMessage());
        isComplete = false;
      }
    }
    printResult(() -> found, text -> UnbootableReport.text(text, found));
    if (!isComplete) {
      return ExitStatus.FAILED;
    }
    return found.isEmpty() ? ExitStatus.DONE : exitCode.get();
  }

  /** It is a gap if the image has a base, but nothing to compare it with is readable. */
  private void reportHiddenBases(LibraryServices library, String name) throws IOException {
    ImageReference image = new ImageReference(name, null);
    if (library.provenance(image).isVisible()) {
      return;
    }
    String reason =
        "'"
            + name
            + "' is derived from an image that you cannot read, so its updates and withdrawn"
            + " versions were not checked; ask for read permission, or use a token that includes"
            + " it";
    program.note(reason);
    if (library.ancestors(image).stream().allMatch(each -> each.image().equals(name))) {
      program.gaps().addShown(List.of(Gap.of(GapKind.UPSTREAM, name, null, "base", reason)));
    }
  }

  private static void text(TextOutput text, List<OutdatedImage> outdated) throws IOException {
    if (!outdated.isEmpty()) {
      new Columns<OutdatedImage>()
          .left("IMAGE", each -> each.image() + "@" + each.version())
          .left("BASE", OutdatedImage::base)
          .left("NEWEST", OutdatedImage::newest)
          .left("", OutdatedCommand::remark)
          .printFirstRows(text, outdated);
    }
  }

  private static String remark(OutdatedImage image) {
    StringJoiner remark = new StringJoiner("; ");
    if (image.hasHiddenParent()) {
      remark.add("waits for an image that you cannot read");
    } else if (image.waitsFor() != null) {
      remark.add("waits for " + image.waitsFor());
    }
    if (image.withdrawn() != null) {
      remark.add(image.withdrawn() + " was withdrawn");
    }
    return remark.toString();
  }
}
