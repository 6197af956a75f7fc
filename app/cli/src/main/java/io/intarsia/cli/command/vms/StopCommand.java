package io.intarsia.cli.command.vms;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

public final class StopCommand extends RunningVmCommand {
  private final Argument<String> vm = vmParameter();
  private final Argument<Boolean> force =
      flag("--force", "Cut the power instead of shutting down. The guest may lose data.");

  public StopCommand(Intarsia program) {
    super(
        program,
        "Shut down a running VM.",
        "Stops a VM that 'intarsia run' has started, and waits until it has ended. Its live image is kept for"
            + " 'intarsia start', unless the VM was started with --rm. If the guest does not shut down within the --timeout of 'run', its"
            + " power is cut and the exit status is 1.");
    examples("intarsia stop dev", "intarsia stop dev --force");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    find(library, vm.get()).stop(force.get());
    program.hint("stopped " + vm.get());
    return ExitStatus.DONE;
  }
}
