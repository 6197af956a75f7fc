package io.intarsia.cli.command.modify;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.cli.command.DiskServingCommand;
import io.intarsia.cli.command.VmCommand;
import io.intarsia.cli.command.inspect.ScanCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.report.OptionsReport;
import io.intarsia.command.report.OptionsReport.ImageOptionsJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.packages.filter.FilterDocument;
import io.intarsia.packages.filter.FindingFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code patch} that can be saved with an image, and {@code --save} itself. */
abstract class ImageOptionsCommand extends DiskServingCommand {
  private static final String ALL = "all";
  private static final Set<String> SAVING =
      Set.of("--save", "--reset", "--unset", "--inherit-from");

  private final Argument<Boolean> security =
      flag("--security", "Install only security updates, and what they need.");
  private final Argument<String> command =
      option(
          "--run",
          "COMMAND",
          "Run the shell command COMMAND in a chroot after each update, before the tests. Reject"
              + " the version if it fails.");
  private final Argument<String> test =
      option(
          "--test",
          "COMMAND",
          "Run the shell command COMMAND as root in each booted version, and reject the version if"
              + " it fails.");
  private final Argument<Boolean> noBoot =
      flag("--no-boot", "Release versions without a boot test.");
  private final Argument<Firmware> firmware =
      option(
          "--firmware",
          "TYPE",
          VmCommand::firmware,
          "Boot with bios or uefi. Default: from the property hw_firmware_type or the disk.");
  private final Argument<Severity> rejectFindings =
      option(
          "--reject-findings",
          "SEVERITY",
          ScanCommand::severity,
          "Reject a version if its scan has become incomplete, or has a fixable finding of at least"
              + " this severity: UNKNOWN, LOW, MEDIUM, HIGH or CRITICAL.");
  private final Argument<List<Path>> ignoreFiles = options(ScanCommand.ignoreFileOption());
  private final Argument<List<Path>> vexFiles = options(ScanCommand.vexOption());
  private final Argument<List<String>> reset =
      options(
          list(
              "--reset",
              "Use the defaults for these options, whatever is saved or inherited. LIST is all, or"
                  + " names such as test,no-boot."));
  private final Argument<Boolean> save =
      flag(
          "--save",
          "Do not patch, but save the options from --security to --reset with the named images."
              + " Derived images inherit them.");
  private final Argument<Boolean> exclude =
      flag("--exclude", "With --save: leave the images out of --all and --derived-from.");
  private final Argument<List<String>> unset =
      options(list("--unset", "With --save: remove these saved options. LIST is as for --reset."));
  private final Argument<String> parent =
      option(
          "--inherit-from",
          "BASE",
          Converters::name,
          "With --save: inherit the options of BASE. Default: the image that the first version was"
              + " derived from.");

  ImageOptionsCommand(Intarsia program, String... description) {
    super(program, description);
  }

  private static OptionSpec.Builder list(String name, String description) {
    List<String> words =
        Stream.concat(Stream.of(Kind.values()).map(Kind::word), Stream.of(ALL)).toList();
    return described(name, "LIST", description)
        .splitRegex(",")
        .completionCandidates(words)
        .converters(word -> {
          if (!words.contains(word)) {
            throw new TypeConversionException(
                "invalid %s '%s': expected %s".formatted(name, word, String.join(", ", words)));
          }
          return word;
        });
  }

  private static List<Kind> kinds(Argument<List<String>> list) {
    return Stream.of(Kind.values())
        .filter(kind -> list.get().contains(ALL) || list.get().contains(kind.word()))
        .toList();
  }

  final boolean saves() {
    return save.get();
  }

  @Override
  protected void check() {
    refuseIf(noBoot.get() && !test.isAbsent(), "--test cannot be combined with --no-boot");
    refuseIf(!test.isAbsent() && test.get().isBlank(), "--test needs a command");
    refuseIf(!command.isAbsent() && command.get().isBlank(), "--run needs a command");
    refuseIf(
        !save.get() && (exclude.get() || !unset.get().isEmpty() || !parent.isAbsent()),
        "--exclude, --unset and --inherit-from require --save");
    refuseIf(
        !save.get() && reset.get().contains(Kind.EXCLUDE.word()),
        "to patch an excluded image, specify its name");
    if (save.get()) {
      List<String> others =
          spec().commandLine().getParseResult().matchedOptions().stream()
              .filter(option -> !option.inherited())
              .map(OptionSpec::longestName)
              .filter(name -> !name.equals("--save"))
              .toList();
      refuseIf(others.isEmpty(), "--save needs an option to save");
      for (String name : others) {
        refuseIf(
            !SAVING.contains(name)
                && Stream.of(Kind.values()).noneMatch(kind -> name.equals("--" + kind.word())),
            name + " cannot be combined with --save");
      }
    }
  }

  /** The options on the command line, with the contents of the files that they name. */
  final List<PatchOption> givenOptions() throws IOException {
    List<FilterDocument> ignored = FilterDocument.ignoreFiles(ignoreFiles.get());
    List<FilterDocument> vex = FilterDocument.vexFiles(vexFiles.get());
    FindingFilter.except(ignored, vex); // so that an error names the file
    List<PatchOption> given = new ArrayList<>();
    kinds(reset).forEach(kind -> given.add(PatchOption.of(kind)));
    add(given, Kind.TEST, test.orNull());
    add(given, Kind.RUN, command.orNull());
    add(given, Kind.NO_BOOT, noBoot.get() ? PatchOption.YES : null);
    add(
        given,
        Kind.FIRMWARE,
        firmware.isAbsent() ? null : firmware.get().name().toLowerCase(Locale.ROOT));
    add(
        given,
        Kind.REJECT_FINDINGS,
        rejectFindings.isAbsent() ? null : rejectFindings.get().name());
    addDocuments(given, Kind.IGNOREFILE, ignored);
    addDocuments(given, Kind.VEX, vex);
    add(given, Kind.SECURITY, security.get() ? PatchOption.YES : null);
    add(given, Kind.EXCLUDE, exclude.get() ? PatchOption.YES : null);
    return given;
  }

  private static void add(List<PatchOption> given, Kind kind, @Nullable String value) {
    if (value != null) {
      given.add(PatchOption.of(kind, value));
    }
  }

  private void addDocuments(List<PatchOption> given, Kind kind, List<FilterDocument> documents) {
    refuseIf(
        documents.size() > PatchOption.MAX_DOCUMENTS,
        "--" + kind.word() + " can be given at most " + PatchOption.MAX_DOCUMENTS + " times");
    if (!documents.isEmpty()) {
      given.add(new PatchOption(kind, documents.stream().map(FilterDocument::text).toList()));
    }
  }

  /** Prints the options that then apply to each image, and returns the exit status. */
  final int save(LibraryServices library, List<String> images) throws IOException {
    var change = new ImageOptions.Change(givenOptions(), kinds(unset), parent.orNull());
    for (String image : images) {
      library.image(image); // a mistyped name changes none
    }
    for (String image : images) {
      library.releases().saveOptions(image, change);
    }
    Map<String, ImageOptions> saved = new LinkedHashMap<>();
    for (String image : images) {
      saved.put(image, library.releases().options(image));
    }
    printResult(
        () ->
            saved.entrySet().stream()
                .map(each -> ImageOptionsJson.of(each.getKey(), each.getValue()))
                .toList(),
        text -> OptionsReport.text(text, saved));
    return ExitStatus.DONE;
  }
}
