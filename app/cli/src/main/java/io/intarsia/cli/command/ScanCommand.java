package io.intarsia.cli.command;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.SearchCommand;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.advisory.AdvisoryFiles;
import io.intarsia.packages.advisory.Findings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

final class ScanCommand extends LibraryCommand {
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
          "Check installed packages against the advisories in DIR. You must first download the advisories from"
              + " osv.dev or the Debian security tracker.");

  private final Argument<String> scanner =
      option(
          "--with",
          "COMMAND",
          "Scan files with COMMAND. The command receives file names as arguments. For each finding, it must print"
              + " one line with the file name and what it found.");

  private final Argument<String> rules =
      option(
          described(
                  "--with-version",
                  "TEXT",
                  "Any text that identifies the scanner's current signatures, such as their date. Files already"
                      + " scanned with those signatures are skipped.")
              .defaultValue(""));

  private final Argument<Integer> exitCode =
      option(
          described(
                  "--exit-code",
                  "N",
                  "Exit with status N if anything is found, even if the scan is incomplete. Without this option,"
                      + " findings do not affect the exit status.")
              .converters(Converters.number(0, "an exit status, such as 4"))
              .defaultValue("0"));

  ScanCommand(Intarsia program) {
    super(
        program,
        "Scan image versions for vulnerable packages or malware.",
        "Use --advisories to check the installed packages for known vulnerabilities. Use"
            + " --with to check the files with an external scanner, such as ClamAV.",
        "By default, the exit status is 0 if the scan is complete, and 5 if it is incomplete. See also --exit-code.");
    withoutOtherStoreWarning();
    examples(
        "intarsia scan debian --advisories osv/",
        "intarsia scan --all --default-only --advisories osv/ --exit-code 4");
  }

  @Override
  protected void check() {
    refuseIf(images.get().isEmpty() != all.get(), "specify either image names or --all");
    refuseIf(defaultOnly.get() && !all.get(), "--default-only requires --all");
    refuseIf(
        advisories.isAbsent() == scanner.isAbsent(),
        "specify either --advisories DIR or --with COMMAND");
    refuseIf(scanner.isAbsent() && !rules.get().isEmpty(), "--with-version requires --with");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<ImageReference> versions = versions(library);
    UnexaminedParts unexamined = unexamined(library);
    for (ImageReference version : versions) {
      unexamined.of(version);
    }
    return scanner.isAbsent()
        ? comparePackages(library, versions, unexamined)
        : scanFiles(library, versions, unexamined);
  }

  /** Findings take precedence over an incomplete scan. */
  private int status(boolean isFound, boolean isComplete) {
    int found = isFound ? exitCode.get() : ExitStatus.DONE;
    return found == ExitStatus.DONE && !isComplete ? ExitStatus.SCAN_INCOMPLETE : found;
  }

  private List<ImageReference> versions(LibraryServices library) throws IOException {
    List<ImageReference> versions = new ArrayList<>();
    for (ImageReference each : images.get()) {
      VersionSummary found = library.show(each).summary();
      versions.add(new ImageReference(found.image(), found.version()));
    }
    if (all.get()) {
      for (ImageSummary image : library.list()) {
        for (VersionSummary version : library.versions(image.name())) {
          if (version.isDefault() || !defaultOnly.get()) {
            versions.add(new ImageReference(image.name(), version.version()));
          }
        }
      }
    }
    return versions;
  }

  /** Compares packages with advisories; returns the exit status. */
  private int comparePackages(
      LibraryServices library, List<ImageReference> versions, UnexaminedParts unexamined)
      throws IOException {
    Map<ImageReference, InstalledSoftware> software = new LinkedHashMap<>();
    Findings findings = new Findings();
    for (ImageReference version : versions) {
      InstalledSoftware installed = library.software(version);
      software.put(version, installed);
      findings.ask(installed);
    }
    AdvisoryFiles.Read read = AdvisoryFiles.read(advisories.get(), findings);
    if (read.documents() == 0) {
      for (AdvisoryFiles.Unread file : read.unread()) {
        program.note(file.name() + ": " + file.reason());
      }
      throw new LibraryException(
          advisories.get()
              + " contains no advisories; expected files from osv.dev, such as all.zip, or JSON from"
              + " the Debian security tracker");
    }
    AdvisoryReport report = new AdvisoryReport();
    ScanSummary tally = new ScanSummary(unexamined.all());
    unexamined.all().forEach(part -> report.addGap(part.version(), part.message()));
    software.forEach((version, installed) -> {
      Findings.Result result = findings.of(installed);
      result
          .vulnerable()
          .forEach((each, advisories) ->
              advisories.forEach(advisory -> report.add(version, each, advisory)));
      result.gaps().forEach(gap -> report.addGap(version, gap));
      tally.add(version, result, read.unread().isEmpty());
    });
    tally.report(library, "", program::note);
    read.unread().forEach(report::addGap);
    printResult(report::json, text -> report.text(text, versions.size() > 1));
    unexamined.suggestRemedy();
    return status(!report.isEmpty(), report.isComplete());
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
        result = library.scan(versions, command, temporary, report.to(json), program.progress());
        unexamined.addTo(
            json,
            part ->
                SearchCommand.beginEmptyHit(json, part)
                    .put("finding", part.message())
                    .put("notScanned", true));
        json.endArray();
      }
    } else {
      result = library.scan(versions, command, temporary, report, program.progress());
      try (TextOutput text = text()) {
        report.text(text);
      }
    }
    List<String> notes = new ArrayList<>(result.notes());
    notes.removeAll(
        unexamined.warn().all().stream().map(Unexamined::text).collect(Collectors.toSet()));
    report
        .tally(versions, notes.isEmpty(), unexamined.all())
        .report(library, scanner.get(), program::note);
    for (String note : notes) {
      program.note("not scanned: " + note);
    }
    program.note(
        "scanned "
            + result.scanned()
            + " new of "
            + result.contents()
            + " distinct files ("
            + Sizes.text(result.scannedBytes())
            + ")");
    return status(!report.isEmpty(), result.notes().isEmpty());
  }
}
