package io.intarsia.command.report;

import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.layers.Layer;
import java.io.IOException;
import java.util.List;

public final class CheckInReport {
  private static final int WIDTH = 9;

  private CheckInReport() {}

  public static void json(JsonOutput json, CheckInResult result) {
    json(json, result, List.of());
  }

  /** Also lists the image's backing chain, if that was stored. */
  public static void json(JsonOutput json, CheckInResult result, List<Layer> layers) {
    json.object()
        .put("image", result.image())
        .put("version", result.version())
        .put("id", result.id())
        .put("virtualBytes", result.virtualBytes())
        .put("dataBytes", result.dataBytes())
        .put("newBytes", result.newBytes())
        .put("newFileBytes", result.newFileBytes())
        .put("newSkeletonBytes", result.newSkeletonBytes())
        .put("matchedBlocks", result.blocks().matched())
        .put("loadedFrames", result.blocks().loadedFrames())
        .put("metadataBytes", result.metadataBytes())
        .put("storedBytes", result.storedBytes())
        .put("droppedBytes", result.droppedBytes());
    ShowReport.json(json, result.dropped());
    json.putSeconds("seconds", result.seconds()).array("understood");
    for (Understood each : result.understood()) {
      json.object()
          .put("disk", each.disk())
          .put("partition", each.partition())
          .put("place", each.place())
          .put("filesystem", each.filesystem())
          .put("files", each.files())
          .put("problem", each.problem())
          .endObject();
    }
    json.endArray().put("leftOut", result.leftOut()).put("notes", result.notes());
    if (!layers.isEmpty()) {
      LayerReport.json(json, layers);
    }
    json.endObject();
  }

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
}
