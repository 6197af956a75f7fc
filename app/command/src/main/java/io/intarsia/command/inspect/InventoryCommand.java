package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.inventory.InventoryExport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import java.io.IOException;

public final class InventoryCommand extends LibraryCommand {
  private final Argument<String> directory =
      parameter("DIR", "The output directory. It is created if it does not exist.");

  private final Argument<Boolean> defaultOnly =
      flag("--default-only", "Include only the default version of each image.");

  private final Argument<Boolean> partsOnly =
      flag(
          "--parts-only",
          "Write only the per-version files, not the combined packages.csv and files.csv. Useful"
              + " for large stores.");

  private final Argument<Boolean> spreadsheet =
      flag(
          "--spreadsheet",
          "For Excel and LibreOffice: put an apostrophe before any text that looks like a"
              + " formula.");

  public InventoryCommand(Intarsia program) {
    super(
        program,
        "Export the file and package lists of all versions to CSV files.",
        "Writes versions.csv, packages.csv and files.csv to DIR, replacing earlier copies. You can"
            + " query them with tools such as DuckDB, SQLite or Spark. The subdirectories"
            + " DIR/packages and DIR/files contain the same rows, split into one file per version.",
        "When you run the command again, it processes only the new versions and deletes the CSV"
            + " files of removed versions.");
    withoutOtherStoreWarning();
    examples(
        "intarsia inventory tables",
        "intarsia inventory tables --default-only",
        "intarsia inventory tables --parts-only");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    InventoryExport.Request request =
        new InventoryExport.Request(
            FileArguments.path(directory.get()),
            defaultOnly.get(),
            spreadsheet.get(),
            partsOnly.get());
    InventoryExport.Result result =
        new InventoryExport(library, request, program::note).run(program.progress());
    unexamined(library).ofImages(null, !defaultOnly.get(), _ -> true).asGaps(Question.TREE).warn();
    report(result);
    return result.damaged() == 0 ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }

  private void report(InventoryExport.Result result) throws IOException {
    if (program.json()) {
      printIfJson(() ->
          new InventoryJson(
              directory.get(),
              result.versions(),
              result.packages(),
              result.files(),
              result.added(),
              result.removed()));
    } else {
      String end = partsOnly.get() ? "/   " : ".csv";
      try (TextOutput text = report()) {
        text.line("versions.csv  " + result.versions() + " rows");
        text.line("packages" + end + "  " + result.packages() + " rows");
        text.line("files" + end + "     " + result.files() + " rows");
        text.line("versions: " + result.added() + " added, " + result.removed() + " removed");
      }
    }
  }

  /// @param versions rows in that table, or in all its parts
  /// @param packages likewise
  /// @param files likewise
  /// @param added versions whose parts this run wrote
  /// @param removed versions whose parts it deleted
  private record InventoryJson(
      String directory, long versions, long packages, long files, long added, long removed) {}
}
