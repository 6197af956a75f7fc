package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

public final class LockCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();
  private final Argument<String> reason =
      option(
          "--reason", "TEXT", "The reason for the lock, shown to anyone whose change is refused.");
  private final Argument<Boolean> mine =
      flag("--mine", "Lock out only other users; you can still add versions.");

  public LockCommand(Intarsia program) {
    super(
        program,
        "Lock an image so that versions cannot be added or removed.",
        "The lock can be released by the user who set it, or by anyone with the admin"
            + " permission on the image.");
    examples(
        "intarsia lock debian", "intarsia lock debian --mine --reason \"upgrade until Friday\"");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.lock(name.get(), reason.orNull(), mine.get());
    printIfJson(() -> new LockJson(name.get(), true));
    return ExitStatus.DONE;
  }

  record LockJson(String image, boolean locked) {}
}
