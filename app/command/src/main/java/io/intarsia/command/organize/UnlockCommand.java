package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

public final class UnlockCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();

  public UnlockCommand(Intarsia program) {
    super(program, "Unlock an image, so that versions can be added and removed.");
    examples("intarsia unlock debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.setLocked(name.get(), false);
    printIfJson(() -> new LockCommand.LockJson(name.get(), false));
    return ExitStatus.DONE;
  }
}
