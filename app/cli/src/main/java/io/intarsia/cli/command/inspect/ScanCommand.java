package io.intarsia.cli.command.inspect;

import io.intarsia.catalog.Gap;
import io.intarsia.cli.scan.Advisories;
import io.intarsia.cli.scan.AdvisoryJson;
import io.intarsia.cli.scan.AdvisoryReport;
import io.intarsia.cli.scan.AdvisoryScan;
import io.intarsia.cli.scan.AdvisoryText;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.maintain.scan.ScanSummary;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.packages.filter.FilterDocument;
import io.intarsia.packages.filter.FindingFilter;
import io.intarsia.packages.filter.IgnoreFile;
import io.intarsia.packages.filter.VexStatements;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

public final class ScanCommand extends LibraryCommand {
  private final Argument<List<ImageReference>> images =
      parameters(
          "NAME[@V]",
          Converters::image,
          "The versions to scan. A name alone means the default version.");

  private final Argument<Boolean> all = flag("--all", "Scan all versions of all images.");

  private final Argument<Boolean> defaultOnly =
      flag("--default-only", "With --all: scan only the default version of each image.");

  private final Argument<Path> advisories =
      directoryOption(
          "--advisories",
          "Use the advisories in DIR, from osv.dev or the Debian security tracker, and download"
              + " nothing.");

  private final Argument<List<Severity>> severities =
      options(
          described(
                  "--severity",
                  "LIST",
                  "Report only findings of these severities, a comma-separated list of: UNKNOWN,"
                      + " LOW, MEDIUM, HIGH, CRITICAL. Include UNKNOWN, because many advisories"
                      + " have no rating. Malware is always reported.")
              .splitRegex(",")
              .converters(ScanCommand::severity)
              .completionCandidates(Stream.of(Severity.values()).map(Severity::name).toList()));

  private final Argument<Boolean> ignoreUnfixed =
      flag(
          "--ignore-unfixed",
          "Report only findings for which the advisory names a fixed version. Malware is always"
              + " reported.");

  private final Argument<List<Path>> ignoreFiles = options(ignoreFileOption());

  private final Argument<List<Path>> vexFiles = options(vexOption());

  private final Argument<String> scanner =
      option(
          "--with",
          "COMMAND",
          "Scan files with COMMAND. The command receives file names as arguments. For each finding,"
              + " it must print one line with the file name and what it found.");

  private final Argument<String> rules =
      option(
          described(
                  "--with-version",
                  "TEXT",
                  "Any text that identifies the scanner's current signatures, such as their date."
                      + " Files already scanned with those signatures are skipped. Without it,"
                      + " every file is scanned again.")
              .defaultValue(""));

  private final Argument<Integer> exitCode =
      option(
          described(
                  "--exit-code",
                  "N",
                  "Exit with status N if a finding is reported, even if the scan is incomplete."
                      + " Without this option, findings do not affect the exit status.")
              .converters(Converters.number(0, 255, "an exit status from 0 to 255, such as 4"))
              .defaultValue("0"));

  public ScanCommand(Intarsia program) {
    super(
        program,
        "Scan image versions for vulnerable packages or malware.",
        "Checks the installed packages for known vulnerabilities. The advisories are downloaded"
            + " from osv.dev, or from $INTARSIA_ADVISORY_MIRROR, and cached. Use --with to check"
            + " the files with an external scanner instead, such as ClamAV.",
        "By default, the exit status is 0 if the scan is complete, and 5 if it is incomplete. That"
            + " includes a distribution without a feed, and a release past its end of life, unless"
            + " an --ignorefile names it. See also --exit-code.");
    withoutOtherStoreWarning();
    examples(
        "intarsia scan debian",
        "intarsia scan debian --ignore-unfixed --exit-code 4",
        "intarsia scan --all --default-only --advisories osv/");
  }

  public static OptionSpec.Builder ignoreFileOption() {
    return described(
            "--ignorefile",
            "FILE",
            "Suppress the CVEs and advisories listed in FILE, which has the format of .trivyignore."
                + " A line such as centos:9 accepts a system that gets no advisories. May be"
                + " repeated.")
        .auxiliaryTypes(Path.class);
  }

  public static OptionSpec.Builder vexOption() {
    return described(
            "--vex",
            "FILE",
            "Suppress the findings that the OpenVEX document FILE declares not_affected or fixed."
                + " May be repeated.")
        .auxiliaryTypes(Path.class);
  }

  public static Severity severity(String text) {
    return Stream.of(Severity.values())
        .filter(each -> each.name().equalsIgnoreCase(text.strip()))
        .findFirst()
        .orElseThrow(() ->
            new TypeConversionException(
                "invalid value '" + text + "': expected UNKNOWN, LOW, MEDIUM, HIGH or CRITICAL"));
  }

  @Override
  protected void check() {
    refuseIf(images.get().isEmpty() != all.get(), "specify either image names or --all");
    refuseIf(defaultOnly.get() && !all.get(), "--default-only requires --all");
    refuseIf(
        !advisories.isAbsent() && !scanner.isAbsent(),
        "specify either --advisories DIR or --with COMMAND");
    refuseIf(scanner.isAbsent() && !rules.get().isEmpty(), "--with-version requires --with");
    boolean isFiltered =
        ignoreUnfixed.get()
            || Stream.of(severities, ignoreFiles, vexFiles).anyMatch(each -> !each.get().isEmpty());
    refuseIf(
        isFiltered && !scanner.isAbsent(),
        "--severity, --ignore-unfixed, --ignorefile and --vex cannot be used with --with");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<VersionSummary> summaries = versions(library);
    List<ImageReference> versions =
        summaries.stream().map(each -> new ImageReference(each.image(), each.version())).toList();
    UnexaminedParts unexamined = unexamined(library);
    for (ImageReference version : versions) {
      unexamined.of(version);
    }
    return scanner.isAbsent()
        ? comparePackages(library, summaries, unexamined)
        : scanFiles(library, versions, unexamined);
  }

  private int status(boolean isFound) {
    return isFound ? exitCode.get() : ExitStatus.DONE;
  }

  private List<VersionSummary> versions(LibraryServices library) throws IOException {
    Set<VersionSummary> versions = new LinkedHashSet<>();
    for (ImageReference each : images.get()) {
      versions.add(library.show(each).summary());
    }
    if (all.get()) {
      versions.addAll(library.inspection().allVersions(defaultOnly.get()));
    }
    if (versions.isEmpty() && exitCode.get() != ExitStatus.DONE) {
      // A gate must not pass because of the wrong store or token.
      throw new LibraryException(
          "there are no images to scan; check the store and your permissions with 'intarsia list'");
    }
    return List.copyOf(versions);
  }

  /** Compares packages with advisories; returns the exit status. */
  private int comparePackages(
      LibraryServices library, List<VersionSummary> versions, UnexaminedParts unexamined)
      throws IOException {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    FindingFilter filter =
        new FindingFilter(
            Set.copyOf(severities.get()),
            ignoreUnfixed.get(),
            new IgnoreFile(FilterDocument.ignoreFiles(ignoreFiles.get()), today),
            new VexStatements(FilterDocument.vexFiles(vexFiles.get()), today));
    AdvisoryReport report;
    try (Advisories source =
        new Advisories(program, advisories.isAbsent() ? List.of() : List.of(advisories.get()))) {
      report =
          new AdvisoryScan(
                  library, source, program.gaps().accepted(), program.output().shortening())
              .run(versions, unexamined.all(), filter);
    }
    ScanSummary summary = new ScanSummary();
    report.addTo(summary);
    summary.report(library, "", program::note);
    program.gaps().addShown(report.gaps());
    printStream(new AdvisoryJson(report)::forEach, new AdvisoryText(report, all.get())::print);
    if (program.json()) {
      report.scope().forEach(program::hint); // programs count the array's elements as findings
    }
    report.warnings().forEach(program::note);
    unexamined.suggestRemedy();
    return status(report.hasFindings());
  }

  /** Runs the external scanner on the files; returns the exit status. */
  private int scanFiles(
      LibraryServices library, List<ImageReference> versions, UnexaminedParts unexamined)
      throws IOException {
    ContentScanner command = new ScannerProgram(scanner.get(), rules.get());
    Path temporary = Path.of(program.streams().environment().getOrDefault("TMPDIR", "/tmp"));
    FindingReport report = new FindingReport();
    ScanResult result;
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        result =
            library.scan(
                versions,
                command,
                temporary,
                report.to(json, program.gaps().accepted()),
                program.progress());
        unexamined
            .asGaps(Question.CONTENTS)
            .elements(FindingReport.FindingJson::none)
            .forEach(json::add);
        json.endArray();
      }
    } else {
      result = library.scan(versions, command, temporary, report, program.progress());
      try (TextOutput text = text()) {
        report.text(text);
      }
    }
    List<Gap> gaps = program.gaps().accepted().mark(result.gaps());
    program.gaps().addShown(gaps);
    Set<Gap> parts =
        unexamined.warn().all().stream().map(Unexamined::gap).collect(Collectors.toSet());
    result.gaps().stream()
        .filter(gap -> !parts.contains(gap))
        .forEach(gap -> program.note("not scanned: " + gap.warning()));
    report.tally(versions, gaps).report(library, scanner.get(), program::note);
    program.note(
        "scanned "
            + result.scanned()
            + " new of "
            + result.contents()
            + " distinct files ("
            + Sizes.text(result.scannedBytes())
            + ")");
    return status(!report.isEmpty());
  }
}
