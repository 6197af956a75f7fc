package io.intarsia.command;

import io.intarsia.command.report.ImageText;
import io.intarsia.command.report.VersionsReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.space.ImageSpace;
import io.intarsia.library.space.SpaceReport;
import io.intarsia.library.space.SpaceService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class ListCommand extends LibraryCommand {
  private final Argument<List<String>> labels =
      options(
          described(
                  "--label",
                  "KEY[=VALUE]",
                  "List only images that have this label. If a value is given, it must match too."
                      + " Repeatable.")
              .auxiliaryTypes(String.class));
  private final Argument<Boolean> removed =
      flag("--removed", "List the removed versions of all images, with the time of removal.");

  ListCommand(Intarsia program) {
    super(
        program,
        "list",
        "List the images in the store.",
        "SIZE is the size of the default version's disks. EXCLUSIVE and SHARED are the"
            + " space that the image takes in the store; see 'intarsia help stats'. Only"
            + " administrators see these two columns. In a large store that has changed since"
            + " the last 'stats', the values are estimates, marked with ~.",
        "The list also shows which versions 'verify' or 'repair' found to be damaged.");
    examples("intarsia list", "intarsia list --label team=web", "intarsia list --removed");
  }

  @Override
  protected void check() {
    if (removed.get() && !labels.get().isEmpty()) {
      throw program.wrongUsage("--removed cannot be used with --label");
    }
  }

  private boolean matchesLabels(ImageSummary image) {
    Map<String, String> has = image.details().labels();
    for (String label : labels.get()) {
      int equals = label.indexOf('=');
      String value = has.get(equals < 0 ? label : label.substring(0, equals));
      if (value == null || (equals >= 0 && !value.equals(label.substring(equals + 1)))) {
        return false;
      }
    }
    return true;
  }

  private int listRemoved(Library library) throws IOException {
    List<VersionSummary> versions = library.removed(null);
    printResult(
        json -> VersionsReport.json(json, versions),
        text -> VersionsReport.removed(text, versions));
    return ExitStatus.DONE;
  }

  @Override
  protected int run(Library library) throws IOException {
    if (removed.get()) {
      return listRemoved(library);
    }
    List<ImageSummary> images = library.list().stream().filter(this::matchesLabels).toList();
    SpaceReport report = images.isEmpty() ? SpaceReport.NONE : space(library);
    Map<String, ImageSpace> spaces = new HashMap<>();
    report.images().forEach(entry -> spaces.put(entry.image(), entry.space()));
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        for (ImageSummary image : images) {
          ImageSpace space = spaces.get(image.name());
          json.object()
              .put("image", image.name())
              .put("owner", image.owner())
              .put("versions", image.versions())
              .put("defaultVersion", image.defaultVersion())
              .put("virtualBytes", image.virtualBytes())
              .putOptional("exclusiveBytes", space == null ? null : space.exclusiveBytes())
              .putOptional("sharedBytes", space == null ? null : space.sharedBytes())
              .put("spaceEstimated", report.estimated())
              .put("created", image.created())
              .put("locked", image.locked())
              .array("damagedVersions");
          image.damagedVersions().forEach(json::add);
          json.endArray();
          ImageText.json(json, image.details());
          json.endObject();
        }
        json.endArray();
      }
      return ExitStatus.DONE;
    }
    List<String[]> rows = new ArrayList<>();
    rows.add(
        new String[] {
          "IMAGE",
          "VERSIONS",
          "DEFAULT",
          "SIZE",
          "EXCLUSIVE",
          "SHARED",
          "CREATED (UTC)",
          "OWNER",
          ""
        });
    String mark = report.estimated() ? "~" : "";
    for (ImageSummary image : images) {
      ImageSpace space = spaces.get(image.name());
      rows.add(
          new String[] {
            image.name(),
            Integer.toString(image.versions()),
            Integer.toString(image.defaultVersion()),
            Sizes.text(image.virtualBytes()),
            space == null ? "-" : mark + Sizes.text(space.exclusiveBytes()),
            space == null ? "-" : mark + Sizes.text(space.sharedBytes()),
            Times.text(image.created()),
            image.owner(),
            remark(image)
          });
    }
    try (TextOutput text = text()) {
      text.table(rows, "lrrrrrlll");
    }
    if (report.estimated() && program.streams().errIsTerminal()) {
      program.hint("run 'intarsia stats' to measure the space that each image takes");
    }
    return ExitStatus.DONE;
  }

  /** The list must also work if the index is damaged, or the server is of an older release. */
  private static SpaceReport space(Library library) {
    try {
      return SpaceService.of(library).estimate();
    } catch (IOException e) {
      return SpaceReport.NONE;
    }
  }

  /** An image's lock and damage status, followed by its labels and description. */
  private static String remark(ImageSummary image) {
    List<String> remarks = new ArrayList<>();
    if (image.locked()) {
      remarks.add(ImageText.locked(image.details()));
    }
    if (!image.damagedVersions().isEmpty()) {
      remarks.add("damaged: @" + VersionNumbers.text(image.damagedVersions()));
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
}
