package io.intarsia.command;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.library.history.OutdatedImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

final class OutdatedCommand extends LibraryCommand {
  OutdatedCommand(Intarsia program) {
    super(
        program,
        "outdated",
        "List images whose base image has a newer version.",
        "Use 'rebase' to apply the changes in the base to these images.");
    examples("intarsia outdated", "intarsia rebase --derived-from debian");
  }

  @Override
  protected int run(Library library) throws IOException {
    List<OutdatedImage> outdated = library.outdated();
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        for (OutdatedImage each : outdated) {
          json.object()
              .put("image", each.image())
              .put("version", each.version())
              .put("base", each.base())
              .put("newest", each.newest())
              .endObject();
        }
        json.endArray();
      }
    } else if (!outdated.isEmpty()) {
      List<String[]> rows = new ArrayList<>();
      rows.add(new String[] {"IMAGE", "BASE", "NEWEST"});
      for (OutdatedImage each : outdated) {
        rows.add(new String[] {each.image() + "@" + each.version(), each.base(), each.newest()});
      }
      try (TextOutput text = text()) {
        text.table(rows, "lll");
      }
    }
    return ExitStatus.DONE;
  }
}
