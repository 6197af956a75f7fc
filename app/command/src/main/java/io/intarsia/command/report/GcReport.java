package io.intarsia.command.report;

import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.maintenance.GcResult;
import java.io.IOException;

public final class GcReport {
  private GcReport() {}

  static String summary(GcResult result) {
    long freed = result.freedBytes();
    if (freed >= 0) {
      return (result.dryRun() ? "would free " : "freed ") + Sizes.text(freed);
    }
    return (result.dryRun() ? "would use an extra " : "used an extra ")
        + Sizes.text(-freed)
        + (result.waitingBytes() > 0 ? " temporarily" : "");
  }

  public static void text(TextOutput text, GcResult result) throws IOException {
    text.line(summary(result));
    if (result.waitingBytes() > 0) {
      text.line(
          Sizes.text(result.waitingBytes())
              + " pending deletion: running processes may still be using the data");
    }
    if (result.keptBytes() > 0) {
      text.line(
          Sizes.text(result.keptBytes())
              + " of deleted files are retained in the bucket for backups (see gc.keep-days)");
    }
    if (result.deferredBytes() > 0) {
      text.line(
          Sizes.text(result.deferredBytes())
              + " of garbage left to limit uploads; 'intarsia optimize' repacks it all at once");
    }
    if (result.blockedBytes() > 0) {
      text.line(
          Sizes.text(result.blockedBytes())
              + " could not be repacked because the disk is full; free some space and run gc"
              + " again");
    }
  }
}
