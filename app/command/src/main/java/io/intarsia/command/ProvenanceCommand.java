package io.intarsia.command;

import io.intarsia.command.report.ProvenanceReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;

final class ProvenanceCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();

  ProvenanceCommand(Intarsia program) {
    super(program, "Show the ancestors and descendants of a version as a tree.");
    withoutOtherStoreWarning();
    examples("intarsia provenance web");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ProvenanceNode root = library.provenance(image.get());
    printResult(
        json -> ProvenanceReport.json(json, root), text -> ProvenanceReport.text(text, root));
    return ExitStatus.DONE;
  }
}
