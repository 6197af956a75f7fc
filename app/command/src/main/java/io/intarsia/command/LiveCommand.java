package io.intarsia.command;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

final class LiveCommand extends LibraryCommand {

  LiveCommand(Intarsia program) {
    super(
        program,
        "live",
        "List live images.",
        "Shows the backing version of each live image, its size, and how"
            + " much data has been written to it. Use 'clone' to create a live image.");
    examples("intarsia live", "intarsia --json live");
  }

  @Override
  protected int run(Library library) throws IOException {
    List<LiveImage> images;
    try (LiveService live = LiveService.of(library)) {
      images = live.list();
    }
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        images.forEach(image -> json(json, image));
        json.endArray();
      }
      return ExitStatus.DONE;
    }
    List<String[]> rows = new ArrayList<>();
    boolean hasHosts = images.stream().anyMatch(image -> image.host() != null);
    rows.add(new String[] {"LIVE", "BASE", "SIZE", "WRITTEN", hasHosts ? "HOST" : ""});
    for (LiveImage image : images) {
      rows.add(
          new String[] {
            image.name(),
            image.base() == null ? "" : image.base(),
            Sizes.text(image.virtualBytes()),
            Sizes.text(image.writtenBytes()),
            place(image)
          });
    }
    try (TextOutput text = text()) {
      text.table(rows, "llrrl");
    }
    return ExitStatus.DONE;
  }

  /** The owning host in a cluster, and the process that has the image open. */
  private static String place(LiveImage image) {
    String host = image.host();
    String state =
        image.gone() ? "gone" : image.usedBy() == null ? "" : "in use by " + image.usedBy();
    return host == null ? state : state.isEmpty() ? host : host + ", " + state;
  }

  static void json(JsonOutput json, LiveImage image) {
    json.object()
        .put("live", image.name())
        .put("base", image.base())
        .put("virtualBytes", image.virtualBytes())
        .put("writtenBytes", image.writtenBytes())
        .put("usedBy", image.usedBy())
        .put("host", image.host())
        .put("gone", image.gone())
        .endObject();
  }
}
