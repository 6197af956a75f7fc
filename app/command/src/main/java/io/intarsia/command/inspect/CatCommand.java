package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.reference.PathReference;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

public final class CatCommand extends LibraryCommand {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Argument<PathReference> path = pathParameter();

  public CatCommand(Intarsia program) {
    super(program, "Print a file from a version to standard output.");
    withoutOtherStoreWarning();
    withoutJson();
    examples(
        "intarsia cat debian:/etc/os-release",
        "intarsia cat debian@1:p1:/boot/grub/grub.cfg > grub.cfg");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    unexamined(library).of(path.get()).asGaps(Question.ENTRIES).warn();
    OutputStream out = new BufferedOutputStream(program.streams().out(), BUFFER_BYTES);
    library.cat(path.get(), out);
    out.flush();
    return ExitStatus.DONE;
  }
}
