package io.intarsia.command.vms;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveService.DiscardRequest;
import io.intarsia.live.MirrorBases;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

public final class DiscardCommand extends LibraryCommand {
  private final Argument<String> live =
      parameter("LIVE", Converters::name, "The live image to delete.");
  private final Argument<Boolean> force =
      flag(
          "--force",
          "Discard a live image although a client may reconnect to it, or although its host is gone"
              + " and may have changes, which are then kept under another name.");

  public DiscardCommand(Intarsia program) {
    super(
        program,
        "Delete a live image and its uncommitted changes.",
        "This includes the changes that a node has committed automatically. Versions committed from"
            + " it are kept.");
    examples("intarsia discard vm1");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Optional<ImageReference> base =
        program.stores().mirror() == null
            ? Optional.empty()
            : new MirrorBases(library, program.streams().environment())
                .protectedOnlyFor(live.get());
    LibraryServices here = program.stores().withLocalClone(library, live.get());
    try (LiveService images = here == null ? LiveService.of(library) : new LiveImages(here)) {
      if (force.get()) {
        List<LiveImage> before = images.list();
        images.discard(new DiscardRequest(live.get(), /* force= */ true));
        LeftBehind.report(program, live.get(), before, images.list());
      } else {
        images.discard(live.get());
      }
    }
    base.ifPresent(version ->
        program.hint(
            "its base is still protected; if nothing else needs it, run 'intarsia unprotect %s' in the mirrored store"
                .formatted(version)));
    printIfJson(() -> new DiscardJson(live.get()));
    return ExitStatus.DONE;
  }

  private record DiscardJson(String live) {}
}
