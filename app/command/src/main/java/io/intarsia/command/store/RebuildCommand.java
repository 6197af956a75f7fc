package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;

public final class RebuildCommand extends LibraryCommand {
  private final Argument<Target> target =
      parameter("index|catalog", Target.class, "What to rebuild.");

  public RebuildCommand(Intarsia program) {
    super(
        program,
        "Rebuild the store's chunk index or its image catalog.",
        "The index locates stored chunks and is rebuilt from the packs. The catalog lists images"
            + " and versions and is rebuilt from the store's log of changes.");
    examples("intarsia rebuild index", "intarsia rebuild catalog");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    switch (target.get()) {
      case index -> library.rebuildIndex(program.progress());
      case catalog -> library.rebuildCatalog();
    }
    printIfJson(() -> new RebuildJson(target.get().name()));
    return ExitStatus.DONE;
  }

  enum Target {
    index,
    catalog
  }

  /// @param rebuilt `index` or `catalog`
  private record RebuildJson(String rebuilt) {}
}
