package io.intarsia.command.other;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;

public final class DemoCommand extends Subcommand {
  /** System property with the path of the demo script. */
  private static final String SCRIPT = "intarsia.demo";

  /** System property with the launcher that the script runs for each step. */
  private static final String LAUNCHER = "intarsia.launcher";

  public DemoCommand(Intarsia program) {
    super(
        program,
        "Run a one-minute demonstration.",
        "Builds two disk images from files on this machine,"
            + " checks them in, inspects them, and checks them out again.",
        "The demo does not need root and deletes its files when it finishes.");
    examples(
        "intarsia demo",
        "TMPDIR=/srv/tmp intarsia demo  # Put the temporary files (about 1 GB) elsewhere");
    withoutJson();
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    program.refuseJson("demo prints text");
    String script = System.getProperty(SCRIPT);
    String launcher = System.getProperty(LAUNCHER);
    if (script == null || launcher == null) {
      throw new LibraryException(
          "the demo must be started through the launcher script; run 'intarsia demo'");
    }
    ProcessBuilder demo = ProgramInput.ifTerminal(new ProcessBuilder("sh", script, launcher));
    int status = Programs.start(ProgramOutput.inherited(demo)).waitFor();
    return status == 0 ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
