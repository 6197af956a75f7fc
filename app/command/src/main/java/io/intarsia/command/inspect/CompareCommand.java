package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.ChangedLinesReport;
import io.intarsia.command.report.ChangedLinesReport.ChangedLinesJson;
import io.intarsia.command.report.ComparisonReport;
import io.intarsia.command.report.PackageChangesReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Relevance;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.patch.PatchVisitor;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class CompareCommand extends LibraryCommand {
  private final Argument<Side> a =
      parameter(
          "A[@V][:/path]",
          CompareCommand::side,
          "The first version, or a file or directory in it.");
  private final Argument<Side> b =
      parameter(
          "B[@V][:/path]",
          CompareCommand::side,
          "The second version, or a file or directory in it.");

  private final Argument<Boolean> packages =
      flag("--packages", "Compare installed packages instead of files.");
  private final Argument<Boolean> patch =
      flag(
          "--patch",
          "Print a unified diff of text files, suitable for 'patch -p1' and 'git apply'.");
  private final Argument<Boolean> stat =
      flag("--stat", "Show the number of lines added and removed in each text file.");

  private final Argument<Boolean> all =
      flag("--all", "Also list files that differ only in their timestamps. --json implies --all.");

  /** A whole version, or a file or directory in one. */
  private record Side(ImageReference image, @Nullable PathReference path) {}

  public CompareCommand(Intarsia program) {
    super(
        program,
        "Show the differences between two versions.",
        "Lists the files that were added (+), removed (-) or modified (~) in B relative to A.");
    withoutOtherStoreWarning();
    examples(
        "intarsia compare debian@1 debian@2",
        "intarsia compare debian web",
        "intarsia compare debian@1 debian@2 --packages",
        "intarsia compare debian@1:/etc web:/etc",
        "intarsia compare debian@1:/etc debian@2:/etc --patch");
  }

  private static Side side(String text) {
    PathReference path = text.contains(":") ? Converters.imagePath(text) : null;
    return new Side(path == null ? Converters.image(text) : path.image(), path);
  }

  @Override
  protected void check() {
    refuseIf(
        (a.get().path == null) != (b.get().path == null),
        "specify a path for both versions, as in A:/etc B:/etc, or for neither");
    refuseIf(
        Stream.of(packages, patch, stat).filter(Argument::get).count() > 1,
        "--packages, --patch and --stat are mutually exclusive");
    refuseIf(patch.get() && program.json(), "--patch cannot be used with --json");
    refuseIf(
        packages.get() && a.get().path != null,
        "--packages compares whole versions; omit the paths");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Relevance relevance = new Relevance(library.coverage());
    PathReference left = a.get().path;
    PathReference right = b.get().path;
    UnexaminedParts unexamined =
        unexamined(library)
            .of(
                left == null || right == null
                    ? relevance.ofComparison(a.get().image, b.get().image)
                    : relevance.ofComparison(left, right))
            .asGaps(packages.get() ? Question.TREE : Question.CONTENTS)
            .warn();
    if (packages.get()) {
      comparePackages(library);
    } else if (patch.get()) {
      try (TextOutput text = text()) {
        patch(library, each -> text.text(each.patch()));
      }
    } else if (stat.get()) {
      countLines(library, unexamined);
    } else {
      compareFiles(library);
    }
    return ExitStatus.DONE;
  }

  private void patch(LibraryServices library, PatchVisitor visitor) throws IOException {
    PathReference left = a.get().path;
    PathReference right = b.get().path;
    if (left == null || right == null) {
      library.patch(a.get().image, b.get().image, visitor);
    } else {
      library.patch(left, right, visitor);
    }
  }

  private void countLines(LibraryServices library, UnexaminedParts unexamined) throws IOException {
    printStream(
        out -> {
          patch(library, each -> out.accept(ChangedLinesJson.of(each)));
          unexamined
              .elements((_, keys) -> new ChangedLinesJson(new byte[0], 0L, 0L, keys))
              .forEach(out);
        },
        text -> {
          ChangedLinesReport report = new ChangedLinesReport(text);
          patch(library, report::add);
          report.end();
        });
  }

  private void comparePackages(LibraryServices library) throws IOException {
    PackageChangesReport report =
        new PackageChangesReport(
            PackageComparison.of(packages(library, a.get()), packages(library, b.get())));
    printResult(report::json, report::text);
  }

  private List<InstalledPackage> packages(LibraryServices library, Side side) throws IOException {
    InstalledSoftware software = library.software(side.image);
    unexamined(library).of(side.image, software).asGaps(Question.TREE).warn();
    return software.packages();
  }

  private void compareFiles(LibraryServices library) throws IOException {
    PathReference left = a.get().path;
    PathReference right = b.get().path;
    Inspection inspection = library.inspection();
    ComparisonReport report =
        new ComparisonReport((groups, visitor) -> {
          if (left == null || right == null) {
            inspection.differences(a.get().image, b.get().image, groups, visitor);
          } else {
            inspection.differencesBelow(left, right, groups, visitor);
          }
        });
    printResult(report::json, text -> report.text(text, all.get()));
  }
}
