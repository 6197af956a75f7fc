package io.intarsia.command.report;

import io.intarsia.command.report.LayerReport.LayerJson;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.layers.Layer;
import io.intarsia.library.record.Dropped;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

public final class CheckInReport {
  private static final int WIDTH = 9;

  private CheckInReport() {}

  public static void text(TextOutput text, CheckInResult result) throws IOException {
    text.line(result.image() + "@" + result.version());
    text.pair(
        WIDTH,
        "  disk",
        Sizes.text(result.virtualBytes()) + ", " + Sizes.text(result.dataBytes()) + " of data");
    text.pair(
        WIDTH,
        "  new",
        Sizes.text(result.newBytes())
            + " (files "
            + Sizes.text(result.newFileBytes())
            + ", other blocks "
            + Sizes.text(result.newSkeletonBytes())
            + ")");
    text.pair(
        WIDTH,
        "  stored",
        Sizes.text(result.storedBytes()) + " in " + Durations.text(result.seconds()));
    if (result.droppedBytes() > 0) {
      text.pair(WIDTH, "  dropped", Sizes.text(result.droppedBytes()));
    }
    for (Understood each : result.understood()) {
      text.pair(WIDTH, "  " + each.place(), text(each));
    }
    for (String leftOut : result.leftOut()) {
      text.pair(WIDTH, "  omitted", leftOut);
    }
  }

  private static String text(Understood place) {
    String problem = place.problem();
    if (place.filesystem() != null && problem != null && problem.startsWith(place.filesystem())) {
      return problem;
    }
    String what =
        place.filesystem() == null
            ? "blocks"
            : place.filesystem() + ", " + Counts.text(place.files(), "file", "files");
    return what + (problem == null ? "" : "; " + problem);
  }

  /// @param dataBytes bytes read, excluding holes
  /// @param newBytes bytes in new chunks
  /// @param newFileBytes how many of those are inside files
  /// @param newSkeletonBytes how many are outside files
  /// @param matchedBlocks 4 KiB blocks outside files that were found within existing chunks
  /// @param loadedFrames frames read to match those blocks
  /// @param metadataBytes manifests, trees and block maps written
  /// @param droppedBytes bytes replaced with zeros by `--free-space drop` and `--drop`
  /// @param understood the result of parsing each partition
  /// @param leftOut container features that were not kept, such as snapshots
  /// @param notes other remarks about the container
  /// @param layers with `--layers`: the chain, base first
  public record CheckinJson(
      String image,
      int version,
      String id,
      long virtualBytes,
      long dataBytes,
      long newBytes,
      long newFileBytes,
      long newSkeletonBytes,
      long matchedBlocks,
      long loadedFrames,
      long metadataBytes,
      long storedBytes,
      long droppedBytes,
      List<Dropped> dropped,
      double seconds,
      List<Understood> understood,
      List<String> leftOut,
      List<String> notes,
      Optional<List<LayerJson>> layers) {
    public static CheckinJson of(CheckInResult result, List<Layer> layers) {
      return new CheckinJson(
          result.image(),
          result.version(),
          result.id(),
          result.virtualBytes(),
          result.dataBytes(),
          result.newBytes(),
          result.newFileBytes(),
          result.newSkeletonBytes(),
          result.blocks().matched(),
          result.blocks().loadedFrames(),
          result.metadataBytes(),
          result.storedBytes(),
          result.droppedBytes(),
          result.dropped(),
          result.seconds(),
          result.understood(),
          result.leftOut(),
          result.notes(),
          LayerJson.of(layers));
    }
  }
}
