package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.PackagesReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

public final class PackagesCommand extends LibraryCommand {
  private static final List<String> MANAGERS =
      Arrays.stream(VersionOrder.values()).map(VersionOrder::manager).toList();

  private final Argument<ImageReference> image =
      optionalVersion("The image and version. Without @V, the default version is used.");

  private final Argument<Boolean> all =
      flag(
          "--all",
          "List the packages in all images, and show which image versions contain each package.");

  private final Argument<Boolean> defaultOnly =
      flag("--default-only", "With --all: include only the default version of each image.");

  private final Argument<String> manager =
      option(
          "--manager",
          "MANAGER",
          "List only packages from this package manager: " + String.join(", ", MANAGERS) + ".");

  private final Argument<String> section =
      option(
          "--section",
          "TEXT",
          "List only packages whose section or group contains this text, such as 'database'.");

  public PackagesCommand(Intarsia program) {
    super(
        program,
        "List the packages installed in an image version.",
        "Includes system packages and Windows programs, as well as Python, Node, Java, Ruby and Go"
            + " packages.");
    withoutOtherStoreWarning();
    examples(
        "intarsia packages debian",
        "intarsia packages debian@2 --manager python",
        "intarsia packages --all --section database");
  }

  @Override
  protected void check() {
    refuseIf(image.isAbsent() != all.get(), "specify either one image or --all");
    refuseIf(defaultOnly.get() && !all.get(), "--default-only requires --all");
    if (!manager.isAbsent() && !MANAGERS.contains(manager.get())) {
      throw program.wrongUsage(
          "unknown package manager '"
              + manager.get()
              + "': expected one of "
              + String.join(", ", MANAGERS));
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    PackagesReport report = new PackagesReport(all.get());
    UnexaminedParts unexamined = unexamined(library);
    if (all.get()) {
      unexamined.ofImages(null, !defaultOnly.get(), _ -> true);
      for (VersionSummary version : library.inspection().allVersions(defaultOnly.get())) {
        add(report, unexamined, library, new ImageReference(version.image(), version.version()));
      }
    } else {
      unexamined.of(image.get());
      add(report, unexamined, library, image.get());
    }
    unexamined.asGaps(Question.TREE);
    if (report.isEmpty() && !program.json()) {
      program.hint("no packages found");
    } else {
      printResult(() -> json(report, unexamined), report::text);
    }
    unexamined.warn();
    return ExitStatus.DONE;
  }

  private void add(
      PackagesReport report,
      UnexaminedParts unexamined,
      LibraryServices library,
      ImageReference version)
      throws IOException {
    InstalledSoftware software = library.software(version);
    software.packages().stream()
        .filter(this::matchesFilters)
        .forEach(each -> report.add(version, each));
    unexamined.of(version, software);
  }

  private boolean matchesFilters(InstalledPackage each) {
    String group = each.section();
    return (manager.isAbsent() || manager.get().equals(each.manager()))
        && (section.isAbsent()
            || (group != null
                && group
                    .toLowerCase(Locale.ROOT)
                    .contains(section.get().toLowerCase(Locale.ROOT))));
  }

  static List<Record> json(PackagesReport report, UnexaminedParts unexamined) {
    List<Record> all = new ArrayList<>(report.json());
    all.addAll(unexamined.elements((_, keys) -> report.none(keys)));
    return all;
  }
}
