package io.intarsia.command;

import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.library.repair.HealResult;
import java.io.IOException;

/** {@code intarsia heal}. */
final class HealCommand extends LibraryCommand {
  HealCommand(Intarsia program) {
    super(
        program,
        "heal",
        "Reads all packs, and heals damaged ones from the measurements that they have of"
            + " themselves.",
        "Needs no other copy, and no key of an encrypted store. About 3 % of a pack may be damaged"
            + " in one piece.",
        "Exit status 3 if more is damaged: then 'intarsia repair' takes the rest from elsewhere.");
    examples("intarsia heal", "intarsia --store /backup/store heal");
  }

  @Override
  protected int run(Library library) throws IOException {
    HealResult result = library.heal(program.progress());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object()
            .put("packs", result.packs())
            .put("healed", result.healed())
            .put("damaged", result.damaged())
            .put("unprotected", result.unprotected())
            .putSeconds("seconds", result.seconds())
            .endObject();
      }
    } else {
      try (TextOutput text = report(result.damaged().isEmpty() && result.healed().isEmpty())) {
        text(text, result);
      }
    }
    return result.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }

  private static void text(TextOutput text, HealResult result) throws IOException {
    for (String file : result.healed()) {
      text.line("healed: " + file);
    }
    for (String file : result.damaged()) {
      text.line("too much is damaged: " + file);
    }
    text.line(
        "compared "
            + Counts.text(result.packs() - result.unprotected(), "pack", "packs")
            + "; "
            + result.healed().size()
            + " healed, "
            + result.damaged().size()
            + " still damaged");
    if (result.unprotected() > 0) {
      text.line(VerifyReport.unprotected(result.unprotected()));
    }
  }
}
