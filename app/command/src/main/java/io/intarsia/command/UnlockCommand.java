package io.intarsia.command;

import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

final class UnlockCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();

  UnlockCommand(Intarsia program) {
    super(program, "Unlock an image, so that versions can be added and removed.");
    examples("intarsia unlock debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.setLocked(name.get(), false);
    printIfJson(json -> json.object().put("image", name.get()).put("locked", false).endObject());
    return ExitStatus.DONE;
  }
}
