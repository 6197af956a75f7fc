package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

public final class RenameCommand extends LibraryCommand {
  private final Argument<String> oldName = parameter("OLD", Converters::name, "The current name.");
  private final Argument<String> newName = parameter("NEW", Converters::name, "The new name.");

  public RenameCommand(Intarsia program) {
    super(program, "Rename an image.", "Its versions keep their numbers.");
    examples("intarsia rename debian debian-12");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.rename(oldName.get(), newName.get());
    printIfJson(() -> new RenameJson(newName.get(), oldName.get()));
    return ExitStatus.DONE;
  }

  private record RenameJson(String image, String renamedFrom) {}
}
