package io.intarsia.command;

import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code intarsia remove}. */
final class RemoveCommand extends LibraryCommand {
  private final Word<ImageReference> image = imageParameter();

  private final Word<Boolean> all =
      flag("--all", "Remove all versions of NAME, the default one too.");
  private final Word<Integer> keepLast =
      keep("--keep-last", "Remove all versions of NAME but the newest N and the default one.");
  private final Word<Integer> keepDaily =
      keep(
          "--keep-daily",
          "Keep the newest version of each of the last N days that have one (UTC).");
  private final Word<Integer> keepWeekly =
      keep("--keep-weekly", "Keep the newest version of each of the last N weeks that have one.");
  private final Word<Integer> keepMonthly =
      keep("--keep-monthly", "Keep the newest version of each of the last N months that have one.");
  private final Word<Boolean> dryRun =
      flag("--dry-run", "Only say what would be removed, and how much gc would free then.");

  RemoveCommand(Intarsia program) {
    super(
        program,
        "remove",
        "Removes a version, all versions, or all but those that a --keep option keeps.",
        "'gc' frees their space; it runs by itself where 'config gc.auto' says so. Numbers of"
            + " removed versions are never used again.");
    examples(
        "intarsia remove debian@1",
        "intarsia remove debian --keep-last 3 --dry-run",
        "intarsia remove debian --keep-daily 7 --keep-weekly 4 --keep-monthly 12",
        "intarsia remove debian --all");
  }

  private Word<Integer> keep(String name, String description) {
    return option(
        name,
        "N",
        Arguments.number(1, "no number of versions to keep; 1 is the least"),
        description);
  }

  private boolean keepsSome() {
    return !(keepLast.isAbsent()
        && keepDaily.isAbsent()
        && keepWeekly.isAbsent()
        && keepMonthly.isAbsent());
  }

  private RemoveResult remove(Library library) throws IOException {
    if (!all.get() && !keepsSome()) {
      return library.remove(image.get(), dryRun.get());
    }
    Retention stay =
        new Retention(
            keepLast.orElse(0), keepDaily.orElse(0), keepWeekly.orElse(0), keepMonthly.orElse(0));
    return library.removeAllBut(image.get().name(), stay, dryRun.get());
  }

  @Override
  protected int run(Library library) throws IOException {
    RemoveResult result = remove(library);
    GcResult gc = dryRun.get() ? forecast(library, result) : gcIfDue(library);
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("image", result.image()).array("versions");
        for (int version : result.versions()) {
          json.add(version);
        }
        json.endArray().put("dryRun", result.dryRun());
        if (gc == null) {
          json.put("gc", (String) null);
        } else {
          json.object("gc");
          GcReport.json(json, gc);
          json.endObject();
        }
        json.endObject();
      }
    } else {
      try (TextOutput text = report(!dryRun.get())) {
        for (int version : result.versions()) {
          text.line((dryRun.get() ? "would remove " : "removed ") + result.image() + "@" + version);
        }
        if (gc != null) {
          GcReport.text(text, gc);
        }
      }
    }
    return ExitStatus.DONE;
  }

  /** Says nothing where it cannot be found out, such as of a store that may only be read. */
  private @Nullable GcResult forecast(Library library, RemoveResult result) {
    try {
      return library.gcWithout(result.image(), result.versions(), program.progress());
    } catch (IOException e) {
      program.note("how much would become free is not known: " + e.getMessage());
      return null;
    }
  }

  /** The versions are removed, whatever becomes of gc. */
  private @Nullable GcResult gcIfDue(Library library) {
    try {
      return library.gcIfDue(program.progress());
    } catch (IOException e) {
      program.note("removed, but gc, which gc.auto asks for, failed: " + e.getMessage());
      return null;
    }
  }

  @Override
  protected void check() {
    if (all.get() && keepsSome()) {
      throw program.wrongUsage("--all keeps nothing: leave it out, or the --keep options");
    }
    if ((all.get() || keepsSome()) && image.get().hasVersion()) {
      throw program.wrongUsage("--all and the --keep options take a NAME without a version");
    }
  }
}
