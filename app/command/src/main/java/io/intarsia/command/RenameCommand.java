package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import java.io.IOException;

final class RenameCommand extends LibraryCommand {
  private final Word<String> oldName = parameter("OLD", Arguments::name, "The current name.");
  private final Word<String> newName = parameter("NEW", Arguments::name, "The new name.");

  RenameCommand(Intarsia program) {
    super(program, "rename", "Rename an image.", "Its versions keep their numbers.");
    examples("intarsia rename debian debian-12");
  }

  @Override
  protected int run(Library library) throws IOException {
    library.rename(oldName.get(), newName.get());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("image", newName.get()).put("renamedFrom", oldName.get()).endObject();
      }
    }
    return ExitStatus.DONE;
  }
}
