package io.intarsia.command.images;

import io.intarsia.command.ChosenDisk;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Objects;

public final class DigestCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();

  private final Argument<String> disk =
      diskOption("The disk to hash: " + ChosenDisk.FORMS + ". Default: 0.");

  public DigestCommand(Intarsia program) {
    super(
        program,
        "Print the SHA-256 of a version's raw disk.",
        "The checksum is computed on first use" + " and then cached.");
    withoutOtherStoreWarning();
    examples("intarsia digest debian", "intarsia digest debian@1");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ChosenDisk chosen = ChosenDisk.of(library, image.get(), disk.orNull());
    String sha256 =
        library.digest(
            chosen.image(), Objects.requireNonNullElse(chosen.number(), 0), program.progress());
    program.output().reportToJob(new JobResult("SHA-256 " + sha256, null));
    printResult(
        () -> new DigestJson(image.get().name(), sha256),
        text -> text.line(sha256 + "  " + image.get()));
    return ExitStatus.DONE;
  }

  /// @param sha256 of the raw disk
  private record DigestJson(String image, String sha256) {}
}
