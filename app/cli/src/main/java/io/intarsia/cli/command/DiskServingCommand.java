package io.intarsia.cli.command;

import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

/** A command whose process will serve a disk that the kernel mounts. */
public abstract class DiskServingCommand extends LibraryCommand {
  protected DiskServingCommand(Intarsia program, String... description) {
    super(program, description);
  }

  @Override
  protected LibraryServices open() throws IOException {
    DiskServer.prepare();
    Signals.extendGracePeriod();
    return super.open();
  }
}
