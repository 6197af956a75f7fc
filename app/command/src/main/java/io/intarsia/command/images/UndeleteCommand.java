package io.intarsia.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Objects;

public final class UndeleteCommand extends LibraryCommand {
  private final Argument<ImageReference> image =
      parameter(
          "NAME[@V]",
          Converters::image,
          "The image and version. Without @V, the most recently removed version is recovered.");

  public UndeleteCommand(Intarsia program) {
    super(
        program,
        "Recover a removed version.",
        "Verifies the data, then restores the version under its old number. This is possible until"
            + " gc frees the data, normally after 7 days; the setting undelete.days changes that."
            + " Run 'intarsia list --removed' to see the removed versions.",
        "A damaged version comes back too, so that you can repair it. The exit status is then 3.");
    examples("intarsia undelete debian@1", "intarsia undelete debian");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ImageReference recovered = library.recovery().undelete(image.get(), program.progress());
    int number = Objects.requireNonNull(recovered.version());
    program.output().reportToJob(new JobResult("undeleted", recovered.toString()));
    printReport(
        () -> new UndeleteJson(recovered.name(), number),
        text -> text.line("undeleted " + recovered));
    return library.show(recovered).summary().lost() > 0 ? ExitStatus.DAMAGE_FOUND : ExitStatus.DONE;
  }

  public record UndeleteJson(String image, int version) {}
}
