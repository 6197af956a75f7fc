package io.intarsia.command.disks;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.vms.LiveCommand.LiveJson;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;

public final class ResizeCommand extends LibraryCommand {
  private final Argument<String> live =
      parameter("LIVE", Converters::name, "The live image to resize.");
  private final Argument<Long> size =
      parameter(
          "SIZE",
          Sizes::parseLong,
          "The new size, such as 20GiB. It must be larger than the current size.");

  public ResizeCommand(Intarsia program) {
    super(
        program,
        "Grow the disk of a live image.",
        "The live image must not be in use. Afterwards, grow the partition and file system"
            + " in the guest, for example with growpart and resize2fs.");
    examples("intarsia resize vm1 40GiB");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    LiveImage resized;
    try (LiveService images = LiveService.of(library)) {
      images.resize(live.get(), size.get());
      resized = images.find(live.get());
    }
    printReport(
        () -> LiveJson.of(resized),
        text -> text.line(resized.name() + ": " + Sizes.text(resized.virtualBytes())));
    return ExitStatus.DONE;
  }
}
