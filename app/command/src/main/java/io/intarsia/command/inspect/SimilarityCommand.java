package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.report.NotExaminedKeys;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.similarity.SharedBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.TypeConversionException;

public final class SimilarityCommand extends LibraryCommand {
  private final Argument<List<ImageReference>> images =
      parameters(
          "NAME[@V]",
          Converters::image,
          "The versions to compare with each other. If you give only one, it is compared with"
              + " all images. Default: compare all images.");

  private final Argument<String> by =
      option("--by", "system", SimilarityCommand::system, "Group images by operating system.");

  public SimilarityCommand(Intarsia program) {
    super(
        program,
        "Show how much data is shared between images.",
        "Files with identical content are counted once, regardless of their names. Each"
            + " image is represented by its default version unless you specify another.");
    withoutOtherStoreWarning();
    examples(
        "intarsia similarity",
        "intarsia similarity web",
        "intarsia similarity debian@1 debian@2 web",
        "intarsia similarity --by system");
  }

  private static String system(String word) {
    if (!word.equals("system")) {
      throw new TypeConversionException("invalid value '" + word + "': expected 'system'");
    }
    return word;
  }

  @Override
  protected void check() {
    refuseIf(
        !by.isAbsent() && images.get().size() == 1,
        "--by system needs at least two images; name several, or omit the names to compare all"
            + " images");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<SharedBytes> all = library.similarity(images.get(), !by.isAbsent());
    program
        .output()
        .reportToJob(JobResult.of("measured the shared data", null, text -> text(text, all)));
    UnexaminedParts unexamined = unexamined(library);
    if (images.get().size() <= 1) {
      unexamined.ofImages(null, false, _ -> true);
    }
    for (ImageReference each : images.get()) {
      unexamined.of(each);
    }
    unexamined.asGaps(Question.TREE);
    printList(all, each -> SimilarityJson.of(each, unexamined), text -> text(text, all));
    unexamined.warn();
    return ExitStatus.DONE;
  }

  /** For each image, the data shared with any other, and the most similar image. */
  private void text(TextOutput text, List<SharedBytes> all) throws IOException {
    if (!images.get().isEmpty()) {
      printPairs(text, all);
      return;
    }
    new Columns<SharedBytes>()
        .left(by.isAbsent() ? "IMAGE" : "SYSTEM", each -> name(each.name()))
        .right("FILES", each -> Sizes.text(each.bytes()))
        .right("SHARED", each -> Sizes.text(each.sharedBytes()))
        .left("", each -> percent(each.sharedBytes(), each.bytes()))
        .left(
            "MOST SIMILAR",
            each -> each.others().isEmpty() ? "" : name(each.others().getFirst().name()))
        .printFirstRows(text, all);
  }

  /** The data shared by each pair of images. */
  private static void printPairs(TextOutput text, List<SharedBytes> all) throws IOException {
    record Pair(SharedBytes first, SharedBytes.Other other) {}
    List<Pair> pairs = new ArrayList<>();
    Set<String> printed = new HashSet<>();
    for (SharedBytes each : all) {
      printed.add(each.name());
      for (SharedBytes.Other other : each.others()) {
        if (!printed.contains(other.name())) {
          pairs.add(new Pair(each, other));
        }
      }
    }
    new Columns<Pair>()
        .left("IMAGE", pair -> name(pair.first.name()))
        .right("FILES", pair -> Sizes.text(pair.first.bytes()))
        .right("SHARED", pair -> Sizes.text(pair.other.sharedBytes()))
        .left("", pair -> percent(pair.other.sharedBytes(), pair.first.bytes()))
        .left("WITH", pair -> name(pair.other.name()))
        .printFirstRows(text, pairs);
  }

  private static String name(String name) {
    return name.isEmpty() ? "(no system)" : name;
  }

  private static String percent(long part, long whole) {
    return whole == 0 ? "" : Math.round(100.0 * part / whole) + "%";
  }

  /// @param name `NAME@V`; with `--by system`, the operating system, such as `debian 12`, or empty
  ///   if none was found
  /// @param versions each `NAME@V` in this group
  /// @param bytes total size of its files
  /// @param sharedBytes bytes shared with at least one other entry
  /// @param others up to 100, most shared first
  record SimilarityJson(
      String name,
      List<ImageReference> versions,
      long bytes,
      long sharedBytes,
      List<SharedBytes.Other> others,
      NotExaminedKeys notExaminedKeys) {
    static SimilarityJson of(SharedBytes each, UnexaminedParts parts) {
      List<Unexamined> own =
          parts.all().stream().filter(part -> each.versions().contains(part.version())).toList();
      return new SimilarityJson(
          each.name(),
          each.versions(),
          each.bytes(),
          each.sharedBytes(),
          each.others(),
          parts.keys(own));
    }
  }
}
