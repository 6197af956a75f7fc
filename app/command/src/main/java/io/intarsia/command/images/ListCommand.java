package io.intarsia.command.images;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.ImageText;
import io.intarsia.command.report.ImageText.DetailKeys;
import io.intarsia.command.report.VersionsReport;
import io.intarsia.command.report.VersionsReport.VersionJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.space.ImageSpace;
import io.intarsia.library.space.SpaceReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

public final class ListCommand extends LibraryCommand {
  private final Argument<List<String>> labels =
      options(
          "--label",
          "KEY[=VALUE]",
          "List only images that have this label. If you give a VALUE, the label must have that"
              + " value. Repeatable.");
  private final Argument<Boolean> removed =
      flag("--removed", "List the removed versions of all images, with the time of removal.");

  public ListCommand(Intarsia program) {
    super(
        program,
        "List the images in the store.",
        "SIZE is the disk size of an image's default version. EXCLUSIVE is the space used only by"
            + " that image. SHARED is the space used jointly with other images, divided among the"
            + " files and disks that contain it. Only administrators see EXCLUSIVE and SHARED. A ~"
            + " marks an estimate; run 'intarsia stats' to update the figures.",
        "The list also shows any damaged versions found by 'verify' or 'repair'.");
    withoutOtherStoreWarning();
    examples("intarsia list", "intarsia list --label team=web", "intarsia list --removed");
  }

  @Override
  protected void check() {
    refuseIf(removed.get() && !labels.get().isEmpty(), "--removed cannot be used with --label");
  }

  private boolean matchesLabels(ImageSummary image) {
    return labels.get().stream().allMatch(label -> ImageText.hasLabel(image, label));
  }

  private int listRemoved(LibraryServices library) throws IOException {
    List<VersionSummary> versions = library.removed(null);
    printList(versions, VersionJson::of, text -> VersionsReport.removed(text, versions));
    return ExitStatus.DONE;
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (removed.get()) {
      return listRemoved(library);
    }
    List<ImageSummary> images = library.list().stream().filter(this::matchesLabels).toList();
    SpaceReport report = images.isEmpty() ? SpaceReport.NONE : space(library);
    Map<String, ImageSpace> spaces = new HashMap<>();
    report.images().forEach(entry -> spaces.put(entry.image(), entry.space()));
    printList(
        images,
        image -> ImageJson.of(image, spaces.get(image.name()), report),
        text -> text(text, images, spaces, report.estimated() ? "~" : ""));
    if (report.estimated() && !program.json() && program.streams().errIsTerminal()) {
      program.hint("run 'intarsia stats' to measure the space that each image takes");
    }
    return ExitStatus.DONE;
  }

  private static void text(
      TextOutput text, List<ImageSummary> images, Map<String, ImageSpace> spaces, String prefix)
      throws IOException {
    new Columns<ImageSummary>()
        .left("IMAGE", ImageSummary::name)
        .right("VERSIONS", ImageSummary::versions)
        .right("DEFAULT", ImageSummary::defaultVersion)
        .right("SIZE", image -> Sizes.text(image.virtualBytes()))
        .right(
            "EXCLUSIVE",
            image -> size(prefix, spaces.get(image.name()), ImageSpace::exclusiveBytes))
        .right("SHARED", image -> size(prefix, spaces.get(image.name()), ImageSpace::sharedBytes))
        .left("CREATED (UTC)", image -> Times.text(image.created()))
        .left("OWNER", ImageSummary::owner)
        .left("", image -> remark(image, text.shortening()))
        .print(text, images);
  }

  private static String size(
      String prefix, @Nullable ImageSpace space, ToLongFunction<ImageSpace> part) {
    return space == null ? "-" : prefix + Sizes.text(part.applyAsLong(space));
  }

  /** The list must also work if the index is damaged. */
  private static SpaceReport space(LibraryServices library) {
    try {
      return library.space().estimate();
    } catch (IOException e) {
      DebugLog.ignored("cannot measure the space of the images", e);
      return SpaceReport.NONE;
    }
  }

  /** An image's lock and damage status, followed by its labels and description. */
  private static String remark(ImageSummary image, Shortening shortening) {
    List<String> remarks = new ArrayList<>();
    if (image.locked()) {
      remarks.add(ImageText.locked(image.details()));
    }
    if (!image.damagedVersions().isEmpty()) {
      remarks.add("damaged: @" + shortening.part(VersionNumbers.of(image.damagedVersions())));
    }
    String labels = ImageText.labels(image.details());
    if (!labels.isEmpty()) {
      remarks.add(labels);
    }
    if (image.details().description() != null) {
      remarks.add(MessageLine.of(image.details().description()));
    }
    return String.join(", ", remarks);
  }

  /// @param versions number of versions, excluding removed ones
  /// @param virtualBytes size of the default version
  /// @param exclusiveBytes as in [space](#space); null unless you are an administrator, or if a
  ///   large store has never been measured
  /// @param sharedBytes likewise
  /// @param spaceEstimated whether these two sizes are estimates until `stats` runs
  /// @param created creation time of the default version
  /// @param pinned whether a user has [pinned](releases.md#the-default-version) the default version
  /// @param damagedVersions versions in which the last `verify` or `repair` found data loss
  record ImageJson(
      String image,
      String owner,
      long versions,
      int defaultVersion,
      long virtualBytes,
      @Nullable Long exclusiveBytes,
      @Nullable Long sharedBytes,
      boolean spaceEstimated,
      String created,
      boolean locked,
      boolean pinned,
      List<Integer> damagedVersions,
      DetailKeys detailKeys) {
    static ImageJson of(ImageSummary image, @Nullable ImageSpace space, SpaceReport report) {
      return new ImageJson(
          image.name(),
          image.owner(),
          image.versions(),
          image.defaultVersion(),
          image.virtualBytes(),
          space == null ? null : space.exclusiveBytes(),
          space == null ? null : space.sharedBytes(),
          report.estimated(),
          image.created(),
          image.locked(),
          image.pinned(),
          image.damagedVersions(),
          DetailKeys.of(image.details()));
    }
  }
}
