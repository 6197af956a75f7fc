package io.intarsia.command;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.command.terminal.Converters;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/** Ends a listing early, so that the Cockpit page need not wait for millions of files. */
public final class ResultLimit {
  private long remaining;

  private static final class Reached extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private ResultLimit(long remaining) {
    this.remaining = remaining;
  }

  public static OptionSpec.Builder option() {
    return Command.described("--max-results", "N", "Stop after N files, for the Cockpit page.")
        .converters(Converters.number(1, "a positive number"))
        .hidden(true);
  }

  /** Runs the listing until it has counted the maximum, if there is one. */
  public static void run(@Nullable Integer maximum, IoConsumer<ResultLimit> listing)
      throws IOException {
    try {
      listing.accept(new ResultLimit(maximum == null ? Long.MAX_VALUE : maximum));
    } catch (Reached expected) {
      // A visitor has no other way to stop.
    }
  }

  /** Call this after each result. */
  public void count() {
    if (--remaining == 0) {
      throw new Reached();
    }
  }
}
