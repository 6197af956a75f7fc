package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.maintenance.GcResult;
import java.io.IOException;

public final class GcCommand extends LibraryCommand {
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show how much space would be freed, but change nothing.");

  public GcCommand(Intarsia program) {
    super(
        program,
        "Free the space used by unreferenced data.",
        "Garbage collection deletes data that no version needs any more. It keeps removed versions"
            + " for 7 days (undelete.days), unless 'remove --purge' has ended that. Check-ins and"
            + " reads can continue while gc runs.",
        "In a store that has a mirror, gc repacks only about twice as much data as was added since"
            + " its last run, because the mirror has to upload it again. If the disk is short of"
            + " space, gc repacks enough to end the shortage. There is no limit if gc.slack is 0,"
            + " or for 'intarsia optimize'.");
    examples("intarsia gc --dry-run", "intarsia gc");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (!dryRun.get()) {
      MirrorBaseGuard.protect(library, program);
    }
    GcResult result =
        dryRun.get()
            ? library.gc(true, program.progress())
            : recorded(library, "", () -> library.gc(false, program.progress()));
    MirrorBaseGuard.warn(library, program);
    program.output().reportToJob(JobResult.of(result));
    printReport(!dryRun.get(), () -> result, text -> GcReport.text(text, result));
    return ExitStatus.DONE;
  }
}
