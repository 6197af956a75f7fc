package io.intarsia.command;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.OutdatedImage;
import java.io.IOException;
import java.util.List;

final class OutdatedCommand extends LibraryCommand {
  OutdatedCommand(Intarsia program) {
    super(
        program,
        "List images whose base image has a newer version.",
        "Use 'intarsia rebase' to apply the base image's updates to these images.");
    withoutOtherStoreWarning();
    examples("intarsia outdated", "sudo intarsia rebase --derived-from debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<OutdatedImage> outdated = library.outdated();
    printList(outdated, OutdatedCommand::json, text -> text(text, outdated));
    return ExitStatus.DONE;
  }

  private static void json(JsonOutput json, OutdatedImage each) {
    json.object()
        .put("image", each.image())
        .put("version", each.version())
        .put("base", each.base())
        .put("newest", each.newest())
        .endObject();
  }

  private static void text(TextOutput text, List<OutdatedImage> outdated) throws IOException {
    if (!outdated.isEmpty()) {
      new Columns<OutdatedImage>()
          .left("IMAGE", each -> each.image() + "@" + each.version())
          .left("BASE", OutdatedImage::base)
          .left("NEWEST", OutdatedImage::newest)
          .print(text, outdated);
    }
  }
}
