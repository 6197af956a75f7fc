package io.intarsia.cli.command.disks;

import io.intarsia.cli.command.DiskServingCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.PathReference;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.edit.PutFile;
import java.io.IOException;

public final class PutCommand extends DiskServingCommand {
  private final Argument<PathReference> target =
      parameter(
          "LIVE:[PART:]/path",
          Converters::imagePath,
          "The file to write in a live image. It is created if it does not exist.");
  private final Argument<String> sha256 =
      parameter(
          "SHA256",
          Converters::sha256,
          "The SHA-256 of the new content. A file with that content must exist in some stored version.");

  public PutCommand(Intarsia program) {
    super(
        program,
        "Replace a file in a live image with content from the store.",
        "The live image must not be in use. The file keeps its owner and mode. Run 'commit'"
            + " afterwards to create a version.");
    withoutJson();
    examples("intarsia put vm1:/usr/bin/openssl $(sha256sum < openssl | cut -c 1-64)");
  }

  @Override
  protected void check() {
    refuseIf(
        !target.get().image().selectsDefault(),
        "versions are read-only; specify a live image, as created by 'intarsia clone'");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    try (LiveImages images = new LiveImages(library)) {
      new PutFile(systems(library, images)).run(target.get(), sha256.get());
    }
    return ExitStatus.DONE;
  }
}
