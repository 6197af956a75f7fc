package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.maintenance.GcResult;
import java.io.IOException;

/** What gc did, for people and as JSON. */
public final class GcReport {
  private GcReport() {}

  /** Into an object that is begun. */
  public static void json(JsonOutput json, GcResult result) {
    json.put("freedBytes", result.freedBytes())
        .put("waitingBytes", result.waitingBytes())
        .put("blockedBytes", result.blockedBytes())
        .put("rewrittenPacks", result.rewrittenPacks())
        .put("dryRun", result.dryRun())
        .put("keptBytes", result.keptBytes());
  }

  public static void text(TextOutput text, GcResult result) throws IOException {
    long freed = result.freedBytes();
    if (freed < 0) {
      text.line((result.dryRun() ? "would take " : "took ") + Sizes.text(-freed) + " for now");
    } else {
      text.line((result.dryRun() ? "would free " : "freed ") + Sizes.text(freed));
    }
    if (result.waitingBytes() > 0) {
      text.line(Sizes.text(result.waitingBytes()) + " wait for processes that may still use them");
    }
    if (result.keptBytes() > 0) {
      text.line(
          Sizes.text(result.keptBytes())
              + " of deleted files stay in the bucket for backups, for as long as gc.keep-days"
              + " says");
    }
    if (result.blockedBytes() > 0) {
      text.line(
          Sizes.text(result.blockedBytes())
              + " could not be rewritten, as the disk is full: make room on it and run gc again");
    }
  }
}
