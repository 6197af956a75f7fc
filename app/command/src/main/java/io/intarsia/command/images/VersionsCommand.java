package io.intarsia.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.VersionsReport;
import io.intarsia.command.report.VersionsReport.VersionJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.List;

public final class VersionsCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();
  private final Argument<Boolean> removed =
      flag("--removed", "List the removed versions, with the time of removal.");

  public VersionsCommand(Intarsia program) {
    super(
        program,
        "List the versions of an image.",
        "Versions are listed oldest first. The default" + " version is marked with *.");
    withoutOtherStoreWarning();
    examples("intarsia versions debian", "intarsia versions debian --removed");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (removed.get()) {
      List<VersionSummary> versions = library.removed(name.get());
      printList(versions, VersionJson::of, text -> VersionsReport.removed(text, versions));
    } else {
      List<VersionSummary> versions = library.versions(name.get());
      printList(versions, VersionJson::of, text -> VersionsReport.text(text, versions));
    }
    return ExitStatus.DONE;
  }
}
