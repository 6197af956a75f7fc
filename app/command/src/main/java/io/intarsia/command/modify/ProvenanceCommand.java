package io.intarsia.command.modify;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.FamilyTree;
import io.intarsia.command.report.ProvenanceReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

public final class ProvenanceCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();
  private final Argument<Boolean> all =
      flag("--all", "Show every version, instead of folding other branches and old versions.");

  public ProvenanceCommand(Intarsia program) {
    super(program, "Show the ancestors and descendants of a version as a tree.");
    withoutOtherStoreWarning();
    examples("intarsia provenance web");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ProvenanceNode root = library.provenance(image.get());
    printResult(() -> root, text -> print(text, library, root));
    return ExitStatus.DONE;
  }

  private void print(TextOutput text, LibraryServices library, ProvenanceNode root)
      throws IOException {
    List<FamilyTree.Row> rows = all.get() ? FamilyTree.whole(root) : folded(library, root);
    ProvenanceReport.text(text, rows);
    if (rows.stream().anyMatch(row -> !row.folded().isEmpty())) {
      text.line("To show every version, add --all.");
    }
  }

  private static List<FamilyTree.Row> folded(LibraryServices library, ProvenanceNode root)
      throws IOException {
    Map<String, Integer> defaults =
        library.list().stream()
            .collect(Collectors.toMap(ImageSummary::name, ImageSummary::defaultVersion));
    return FamilyTree.folded(root, name -> defaults.getOrDefault(name, 0));
  }
}
