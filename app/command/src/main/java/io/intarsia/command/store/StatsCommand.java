package io.intarsia.command.store;

import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.space.ImageSpace;
import io.intarsia.library.space.SpaceReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

public final class StatsCommand extends LibraryCommand {
  private static final int WIDTH = 9;

  private final Argument<String> name =
      optionalParameter("NAME", Converters::name, "Show only this image.");

  public StatsCommand(Intarsia program) {
    super(
        program,
        "Show the size of the store and what uses the space.",
        "For each image, EXCLUSIVE is the space used only by that image. You can free about that"
            + " much by removing the image and its clones, and then running 'gc'. SHARED is the"
            + " space used jointly with other images, divided among the files and disks that"
            + " contain it. The row '(other)' covers metadata, the live directory, and unused data"
            + " that 'gc' has not yet freed. All rows add up to the size of the store.",
        "The output also shows the space saved, compared with storing every version as a separate"
            + " sparse file. The read cache, which speeds up running VMs, does not count as stored"
            + " data, nor does pending data in the live directory.");
    withoutOtherStoreWarning();
    examples("intarsia stats", "intarsia stats debian", "intarsia --json stats");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    String image = name.orNull();
    return image == null ? showStore(library) : showImage(library, image);
  }

  private int showImage(LibraryServices library, String image) throws IOException {
    List<VersionSummary> versions = library.versions(image);
    ImageSpace space = library.space().measure(program.progress()).of(image);
    if (space == null) {
      throw new LibraryException("image '" + image + "' has no versions");
    }
    long virtualBytes = versions.stream().mapToLong(VersionSummary::virtualBytes).sum();
    long dataBytes = versions.stream().mapToLong(VersionSummary::dataBytes).sum();
    long savedBytes = Math.max(0, dataBytes - space.totalBytes());
    printResult(
        () ->
            new FootprintJson(
                SpaceJson.of(image, space), versions.size(), virtualBytes, dataBytes, savedBytes),
        text -> {
          text.pair(WIDTH, "image", image);
          text.pair(WIDTH, "versions", Integer.toString(versions.size()));
          text.pair(WIDTH, "disks", Sizes.text(virtualBytes));
          text.pair(WIDTH, "data", Sizes.text(dataBytes));
          text.pair(WIDTH, "exclusive", Sizes.text(space.exclusiveBytes()));
          text.pair(WIDTH, "shared", Sizes.text(space.sharedBytes()));
          text.pair(WIDTH, "saved", saving(savedBytes, dataBytes));
        });
    return ExitStatus.DONE;
  }

  private static String saving(long savedBytes, long dataBytes) {
    int percent = (int) (100.0 * savedBytes / Math.max(1, dataBytes));
    return Sizes.text(savedBytes) + " (" + percent + "% of the data)";
  }

  private int showStore(LibraryServices library) throws IOException {
    SpaceReport space = SpaceReport.NONE;
    IOException failure = null;
    try {
      space = library.space().measure(program.progress());
    } catch (IOException e) {
      failure = e; // the totals may still be available
    }
    LibraryStats stats = library.stats();
    if (failure != null) {
      program
          .gaps()
          .add(
              Gap.ofStep(
                  "space", "cannot measure the space of each image: " + failure.getMessage()));
    }
    SpaceReport measured = space;
    printResult(
        () ->
            new StatsJson(
                stats,
                stats.savedBytes(),
                measured.otherBytes(stats.storedBytes()),
                measured.images().stream()
                    .map(each -> SpaceJson.of(each.image(), each.space()))
                    .toList()),
        text -> text(text, stats, measured));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, LibraryStats stats, SpaceReport space)
      throws IOException {
    text.pair(WIDTH, "images", Long.toString(stats.images()));
    text.pair(WIDTH, "versions", Long.toString(stats.versions()));
    text.pair(WIDTH, "disks", Sizes.text(stats.virtualBytes()));
    text.pair(WIDTH, "data", Sizes.text(stats.dataBytes()));
    text.pair(
        WIDTH, "chunks", stats.chunks() + ", " + Sizes.text(stats.chunkBytes()) + " uncompressed");
    text.pair(WIDTH, "stored", Sizes.text(stats.storedBytes()));
    text.pair(WIDTH, "index", Sizes.text(stats.indexBytes()));
    text.pair(WIDTH, "saved", saving(stats.savedBytes(), stats.dataBytes()));
    if (stats.directoryFiles() > 0) {
      text.pair(
          WIDTH,
          "directory",
          "%s, %s deduplicated, %s pending"
              .formatted(
                  Counts.text(stats.directoryFiles(), "file", "files"),
                  Sizes.text(stats.directoryBytes()),
                  Sizes.text(stats.directoryPendingBytes())));
    }
    if (stats.readCacheBytes() > 0) {
      text.pair(
          WIDTH,
          "cache",
          Sizes.text(stats.readCacheBytes())
              + " of at most "
              + Sizes.text(stats.readCacheLimitBytes()));
    }
    if (!space.images().isEmpty()) {
      text.line();
      text.table(rows(space, space.otherBytes(stats.storedBytes()), text.shortening()), "lrrr");
    }
  }

  /** Omitted images share a row, so that the rows still add up to the size of the store. */
  private static List<String[]> rows(SpaceReport report, long otherBytes, Shortening shortening) {
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"IMAGE", "EXCLUSIVE", "SHARED", "TOTAL"});
    List<SpaceReport.Entry> shown = shortening.firstRows(report.images());
    shown.forEach(entry -> rows.add(row(entry.image(), List.of(entry))));
    List<SpaceReport.Entry> rest = report.images().subList(shown.size(), report.images().size());
    if (!rest.isEmpty()) {
      rows.add(row("(" + rest.size() + " more)", rest));
    }
    rows.add(new String[] {"(other)", "", "", Sizes.text(otherBytes)});
    return rows;
  }

  private static String[] row(String name, List<SpaceReport.Entry> images) {
    long exclusiveBytes = images.stream().mapToLong(each -> each.space().exclusiveBytes()).sum();
    long sharedBytes = images.stream().mapToLong(each -> each.space().sharedBytes()).sum();
    return new String[] {
      name,
      Sizes.text(exclusiveBytes),
      Sizes.text(sharedBytes),
      Sizes.text(exclusiveBytes + sharedBytes)
    };
  }

  /// @param savedBytes `dataBytes` minus the exclusive and shared bytes, or 0
  private record FootprintJson(
      SpaceJson spaceKeys, long versions, long virtualBytes, long dataBytes, long savedBytes) {}

  /// @param savedBytes `dataBytes` minus `storedBytes`, or 0
  /// @param otherBytes the part of `storedBytes` that is not in `byImage`
  /// @param byImage largest first
  private record StatsJson(
      LibraryStats totalKeys, long savedBytes, long otherBytes, List<SpaceJson> byImage) {}

  /// @param exclusiveBytes see [What takes the space](../guides/usage.md#what-takes-the-space)
  /// @param sharedBytes see [What takes the space](../guides/usage.md#what-takes-the-space)
  record SpaceJson(String image, long exclusiveBytes, long sharedBytes) {
    static SpaceJson of(String image, ImageSpace space) {
      return new SpaceJson(image, space.exclusiveBytes(), space.sharedBytes());
    }
  }
}
