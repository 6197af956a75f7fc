package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.ResultLimit;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.HitJson;
import io.intarsia.command.report.PackagesReport;
import io.intarsia.command.report.SearchReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.FileRanges;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Relevance;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.PackageCondition;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.SearchVisitor;
import io.intarsia.library.search.UnhashedFiles;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class SearchCommand extends LibraryCommand {
  private static final FileConditions.Mode SETUID =
      new FileConditions.Mode(FileConditions.Mode.Match.ALL, 04000);

  private final Argument<String> glob =
      optionalParameter(
          "GLOB",
          "A file name pattern with the wildcards *, ? and [...]. A pattern that contains a"
              + " slash is matched against the whole path.");

  private final Argument<String> sha256 =
      option("--sha256", "HEX", Converters::sha256, "Find files whose content has this SHA-256.");
  private final Argument<ImageReference> image =
      versionOption("--image", "Search only this image or version.");
  private final Argument<Boolean> defaultOnly =
      flag("--default-only", "Search only the default version of each image.");

  private final Argument<Boolean> ignoreCase = flag("-i", "Ignore case when matching GLOB.");

  private final Argument<String> text =
      option(
          "--text",
          "WORDS",
          "Find text files that contain all of these words, in any order and ignoring case.");
  private final Argument<FileConditions.Range> size =
      option(
          "--size",
          "SIZE",
          FileRanges::size,
          "Find files by size, such as '>10MB', '<4KiB' or 1MB..2MB.");
  private final Argument<FileConditions.Range> changed =
      option(
          "--changed",
          "DATE",
          FileRanges::time,
          "Find files by modification time (UTC), such as '>2026-12-01' or"
              + " 2026-12-01..2026-12-24.");
  private final Argument<String> owner =
      option(
          "--owner",
          "USER",
          "Find files owned by USER: a numeric user ID, or a user name as defined in the image.");
  private final Argument<FileConditions.Mode> mode =
      option(
          "--mode",
          "MODE",
          FileRanges::mode,
          "Find files by permission bits: 0644 matches exactly that mode, /6000 matches if any of"
              + " those bits is set, and -022 matches if all of those bits are set. Write the last"
              + " form as --mode=-022.");
  private final Argument<Boolean> setuid =
      flag("--setuid", "Find files that have the setuid bit set.");

  private final Argument<List<PackageCondition>> packages =
      options(
          described(
                  "--package",
                  "PACKAGE",
                  "Find image versions in which PACKAGE is installed. Examples: 'openssl<3.0.15',"
                      + " 'openssl>=3,<3.0.15', 'python:requests'. If you repeat the option, all"
                      + " the packages must be installed.")
              .auxiliaryTypes(PackageCondition.class)
              .converters(text -> Converters.parsed(() -> PackageCondition.parse(text))));

  private final Argument<Integer> maxResults = option(ResultLimit.option());

  public SearchCommand(Intarsia program) {
    super(
        program,
        "Find files or packages across all images.",
        "Finds files in all versions by name, checksum, text or attributes. A file must match all"
            + " of the given conditions. Each result shows the size, the modification time and the"
            + " newest version that contains the file.",
        "--text uses a full-text index, which 'intarsia reindex --text' creates.");
    withoutOtherStoreWarning();
    examples(
        "intarsia search 'libssl*'",
        "intarsia search '/etc/*.conf' --image debian --default-only",
        "intarsia search -i ntuser.dat",
        "intarsia search --setuid --owner root --changed '>2026-12-01'",
        "intarsia search '/etc/*' --text PermitRootLogin",
        "intarsia search --package 'openssl<3.0.15'",
        "intarsia search --sha256 $(sha256sum < suspect | cut -c 1-64)");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ImageReference reference = image.orNull();
    Integer selectedVersion =
        reference != null && reference.hasVersion()
            ? library.show(reference).summary().version()
            : null;
    Predicate<@Nullable Integer> isSelected =
        version -> selectedVersion == null || selectedVersion.equals(version);
    UnexaminedParts unexamined = unexamined(library);
    if (packages.get().isEmpty()) {
      searchFiles(library, isSelected, unexamined);
    } else {
      searchPackages(library, isSelected, unexamined);
    }
    unexamined.warn();
    return ExitStatus.DONE;
  }

  private @Nullable String imageName() {
    return image.isAbsent() ? null : image.get().name();
  }

  private void search(
      LibraryServices library,
      SearchQuery query,
      Predicate<@Nullable Integer> isSelected,
      SearchVisitor visitor)
      throws IOException {
    ResultLimit.run(
        maxResults.orNull(),
        limit ->
            library.search(
                query,
                hit -> {
                  if (isSelected.test(hit.version())) {
                    visitor.hit(hit);
                    limit.count();
                  }
                }));
  }

  private void searchPackages(
      LibraryServices library, Predicate<@Nullable Integer> isSelected, UnexaminedParts unexamined)
      throws IOException {
    PackagesReport report = new PackagesReport(true);
    unexamined.ofImages(imageName(), !defaultOnly.get(), isSelected);
    library.searchPackages(
        new PackageQuery(packages.get(), imageName(), !defaultOnly.get()),
        (version, installed) -> {
          if (isSelected.test(version.version())) {
            report.add(version, installed);
          }
        });
    unexamined.ofPackages(imageName(), !defaultOnly.get(), isSelected);
    unexamined.asGaps(Question.TREE);
    if (report.isEmpty() && !program.json()) {
      program.hint(
          packages.get().size() == 1
              ? "no version has a matching package"
              : "no version has all of these packages");
    } else {
      printResult(() -> PackagesCommand.json(report, unexamined), report::text);
    }
  }

  private void searchFiles(
      LibraryServices library, Predicate<@Nullable Integer> isSelected, UnexaminedParts unexamined)
      throws IOException {
    SearchQuery query = query();
    List<ImageReference> unindexed = new TextCatchUp(program, library).run(query, isSelected);
    unexamined.of(
        new Relevance(library.coverage())
            .ofSearch(query, unindexed).stream()
                .filter(part -> isSelected.test(part.version().version()))
                .toList());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        search(library, query, isSelected, hit -> json.add(HitJson.of(hit)));
        addUnhashed(library, query, isSelected, unexamined);
        unexamined.elements(HitJson::none).forEach(json::add);
        json.endArray();
      }
    } else {
      try (TextOutput text = text();
          SearchReport report = new SearchReport(text)) {
        search(library, query, isSelected, report::add);
        if (report.isEmpty() && !glob.isAbsent() && glob.get().indexOf('*') < 0) {
          program.note(
              "no file is named '%1$s'; try '*%1$s*' to match part of a name, or -i to ignore case"
                  .formatted(glob.get()));
        }
      }
      addUnhashed(library, query, isSelected, unexamined);
    }
  }

  /** Completes the gaps after a search, which may have computed missing checksums. */
  private void addUnhashed(
      LibraryServices library,
      SearchQuery query,
      Predicate<@Nullable Integer> isSelected,
      UnexaminedParts unexamined)
      throws IOException {
    List<SearchHit> files =
        UnhashedFiles.after(query, (large, visitor) -> search(library, large, isSelected, visitor));
    String count = Counts.text(files.size(), "large file", "large files");
    if (size.isAbsent() && !files.isEmpty()) {
      program.note(
          "skipped "
              + count
              + " whose SHA-256 is unknown; to search large files too, add --size with the size of"
              + " the file you are looking for");
    } else {
      String reason =
          "cannot compute the SHA-256 of " + count + ": the store is read-only or damaged";
      unexamined.of(
          files.stream()
              .map(hit ->
                  Unexamined.ofContent(
                      new ImageReference(hit.image(), hit.version()), hit.partition(), reason))
              .toList());
    }
    unexamined.asGaps(Relevance.question(query));
  }

  private SearchQuery query() {
    return new SearchQuery(
        glob.isAbsent() ? null : NameBytes.encode(glob.get()),
        sha256.orNull(),
        imageName(),
        !defaultOnly.get(),
        ignoreCase.get(),
        new FileConditions(
            size.orNull(), changed.orNull(), owner.orNull(), setuid.get() ? SETUID : mode.orNull()),
        text.orNull());
  }

  @Override
  protected void check() {
    boolean hasNoFileCondition =
        Stream.of(glob, sha256, text, size, changed, owner, mode).allMatch(Argument::isAbsent)
            && !setuid.get();
    if (!packages.get().isEmpty()) {
      refuseIf(!hasNoFileCondition, "--package cannot be combined with file search criteria");
      return;
    }
    refuseIf(
        hasNoFileCondition,
        "specify what to search for: a GLOB, --sha256, --text, --package or a file attribute");
    refuseIf(
        setuid.get() && !mode.isAbsent(),
        "--setuid and --mode are mutually exclusive; --setuid is the same as --mode=-4000");
  }
}
