package io.intarsia.cli;

import io.intarsia.bytes.Budget;
import io.intarsia.cli.command.FstabLine;
import io.intarsia.cli.terminal.RawArguments;
import io.intarsia.command.terminal.Streams;

public final class Main {
  /** The heap in a container of about 220 MB, where the JVM's other memory no longer fits. */
  private static final long MIN_HEAP_BYTES = 110L << 20;

  private Main() {}

  /** Runs one command and ends the process with its exit status. */
  public static void main(String[] args) {
    Interruption.install();
    SoftHeapLimit.startFor(args);
    if (Budget.maxHeap() < MIN_HEAP_BYTES) {
      // The kernel would kill the process without a message.
      System.err.println(
          "intarsia: warning: too little memory; commands that read or write disks need at least 256 MB");
    }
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
