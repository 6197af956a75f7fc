package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;

/** {@code intarsia demo}. */
final class DemoCommand extends Command {
  /** The script, as the launcher names it. */
  private static final String SCRIPT = "intarsia.demo";

  /** The command with which the script starts the program for each step. */
  private static final String LAUNCHER = "intarsia.launcher";

  private final Intarsia program;

  DemoCommand(Intarsia program) {
    super(
        "demo",
        "Shows in a minute what Intarsia does, on two disks made on the spot from files of this"
            + " machine.",
        "Needs no root and leaves nothing behind.");
    examples("intarsia demo", "TMPDIR=/srv/tmp intarsia demo      with its 1 GB elsewhere");
    withoutJson();
    this.program = program;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    program.refuseJson("demo writes text");
    String script = System.getProperty(SCRIPT);
    String launcher = System.getProperty(LAUNCHER);
    if (script == null || launcher == null) {
      throw new LibraryException("the demo needs the program's launcher: run 'intarsia demo'");
    }
    int status = new ProcessBuilder("sh", script, launcher).inheritIO().start().waitFor();
    return status == 0 ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
