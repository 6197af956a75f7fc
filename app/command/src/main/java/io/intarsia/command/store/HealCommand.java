package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.repair.HealResult;
import java.io.IOException;

public final class HealCommand extends LibraryCommand {
  public HealCommand(Intarsia program) {
    super(
        program,
        "Repair damaged packs from their parity data.",
        "This is the first step of 'intarsia repair', but it also works without the encryption key."
            + " It reads every pack, and needs no second copy of the store. In each pack, parity"
            + " can correct one contiguous damaged range of up to about 3% of the pack's size.",
        "The exit status is 3 if damage remains. In that case, use 'intarsia repair' to"
            + " restore the data from other sources.");
    examples("intarsia heal", "intarsia --store /backup/store heal");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    HealResult result = library.heal(program.progress());
    printReport(
        result.damaged().isEmpty() && result.healed().isEmpty(),
        () -> result,
        text -> text(text, result));
    return result.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }

  private static void text(TextOutput text, HealResult result) throws IOException {
    for (String file : result.healed()) {
      text.line("repaired: " + file);
    }
    for (String file : result.damaged()) {
      text.line("too damaged to repair from parity: " + file);
    }
    text.line(
        "checked "
            + Counts.text(result.packs() - result.unprotected(), "pack", "packs")
            + "; "
            + result.healed().size()
            + " repaired, "
            + result.damaged().size()
            + " still damaged");
    if (result.unprotected() > 0) {
      text.line(VerifyReport.unprotected(result.unprotected()));
    }
  }
}
