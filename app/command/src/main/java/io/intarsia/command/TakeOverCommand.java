package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;

/** {@code intarsia takeover}. */
final class TakeOverCommand extends LibraryCommand {
  private final Word<String> live = parameter("LIVE", Arguments::name, "The live image.");

  TakeOverCommand(Intarsia program) {
    super(
        program,
        "takeover",
        "Has a live image of another host go on here, from its last commit.",
        "What was written there since then stays on that host as a live image with another name.");
    examples("intarsia --store cluster.toml takeover vm1");
  }

  @Override
  protected int run(Library library) throws IOException {
    LiveImage taken;
    try (LiveService images = LiveService.of(library)) {
      images.takeOver(live.get());
      taken = images.find(live.get());
    }
    if (program.json()) {
      try (JsonOutput json = json()) {
        LiveCommand.json(json, taken);
      }
    } else {
      try (TextOutput text = report()) {
        text.line(taken.name() + ": goes on here from " + taken.base());
      }
    }
    return ExitStatus.DONE;
  }
}
