package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.Run;
import io.intarsia.boot.login.RunRequest;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.cli.command.BackgroundCommand;
import io.intarsia.cli.command.BootArtifacts;
import io.intarsia.cli.command.KeyWatch;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

/**
 * Boots a VM for {@code run} or {@code start}, and prints the next steps.
 *
 * @param output prints a line on standard output
 */
record VmLauncher(Intarsia program, Output output) {
  @FunctionalInterface
  interface Output {
    void line(String text) throws IOException;
  }

  /** Returns when the VM has ended. A dry run only prints the QEMU command. */
  int launch(LibraryServices library, RunRequest request, boolean dryRun) throws IOException {
    Run run =
        new Run(library, request, BootArtifacts.vmDirectory(program), program::hint, program::note);
    if (dryRun) {
      output.line(ShellQuoting.of(run.qemuCommand()));
      return ExitStatus.DONE;
    }
    try {
      return KeyWatch.during(
          program, library, run::note, () -> run.start(name -> detach(run, name)));
    } finally {
      for (String name : run.kept()) {
        program.hint(
            "kept the clone: save it with 'intarsia commit %s NEW_IMAGE', or delete it with 'intarsia discard %s'"
                .formatted(name, name));
      }
      if (run.kept().size() == 1) {
        program.hint(
            "to boot it again, use 'intarsia run live/%1$s', or 'intarsia start %1$s' for the background"
                .formatted(run.kept().getFirst()));
      }
    }
  }

  private void detach(Run run, String name) throws IOException {
    Signals.handle(run::stopInTime);
    program.hint(
        "the VM is running: log in with 'intarsia shell %s', or stop it with 'intarsia stop %s'"
            .formatted(name, name));
    output.line(name);
    BackgroundCommand.detach();
  }
}
