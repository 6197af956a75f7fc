package io.intarsia.cli;

import io.intarsia.cli.command.inspect.FstabLine;
import io.intarsia.cli.terminal.RawArguments;
import io.intarsia.command.terminal.Streams;

public final class Main {
  private Main() {}

  /** Runs one command and ends the process with its exit status. */
  public static void main(String[] args) {
    Interruption.install();
    SoftHeapLimit.start();
    int status = run(args, Streams.ofProcess());
    if (!Interruption.isInProgress()) {
      // The command has closed all its resources. System.exit would initialize logging first, which
      // adds a tenth to the start-up time.
      Runtime.getRuntime().halt(status);
    }
  }

  static int run(String[] args, Streams streams) {
    return Invocation.run(FstabLine.command(RawArguments.recover(args)), streams);
  }
}
