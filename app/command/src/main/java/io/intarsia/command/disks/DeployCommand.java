package io.intarsia.command.disks;

import io.intarsia.command.ChosenDisk;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.LocalPath;
import java.io.IOException;

public final class DeployCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();

  private final Argument<String> file =
      parameter("FILE", "The raw disk file or block device to update.");

  private final Argument<String> cache =
      option(
          "--cache",
          "DIR",
          "A directory that contains previously deployed disks, or data from 'intarsia cache fill'."
              + " Where possible, data is copied from these local files instead of being read from"
              + " the store.");
  private final Argument<String> disk =
      diskOption("The disk to deploy if the version has several: " + ChosenDisk.FORMS + ".");

  public DeployCommand(Intarsia program) {
    super(
        program,
        "Make a raw disk match a version, writing only the differences.",
        "FILE is modified in place. A small companion file, FILE.intarsia, records which version"
            + " FILE contains. If FILE.intarsia is missing, all of FILE is read and compared with"
            + " the version.",
        "If the command is interrupted, FILE is inconsistent until you run the command again.");
    withoutOtherStoreWarning();
    examples(
        "intarsia deploy web /srv/vm/web.raw",
        "intarsia deploy web@latest /srv/vm/web.raw --cache /srv/vm/base",
        "intarsia deploy debian@2 /dev/vg0/debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    String cached = cache.orNull();
    ChosenDisk chosen = ChosenDisk.of(library, image.get(), disk.orNull());
    DeployResult result =
        library.deploy(
            new DeployRequest(
                chosen.image(),
                outputFile(file.get()),
                chosen.number(),
                cached == null ? null : LocalPath.ofCache(FileArguments.path(cached))),
            program.progress());
    result.warnings().forEach(program::note);
    printReport(
        () -> result,
        text -> {
          text.print(
              result.version() + ": " + Sizes.text(result.virtualBytes()) + " in " + file.get());
          text.line(
              ", "
                  + Sizes.text(result.writtenBytes())
                  + " written"
                  + (result.copiedBytes() == 0
                      ? ""
                      : ", " + Sizes.text(result.copiedBytes()) + " from " + result.from())
                  + (result.cachedBytes() == 0
                      ? ""
                      : ", " + Sizes.text(result.cachedBytes()) + " from the cache")
                  + ", "
                  + Durations.text(result.seconds()));
        });
    return ExitStatus.DONE;
  }
}
