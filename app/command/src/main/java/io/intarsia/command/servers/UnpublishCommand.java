package io.intarsia.command.servers;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;

public final class UnpublishCommand extends LibraryCommand {
  private final Argument<ImageReference> image =
      parameter("NAME[@V]", Converters::image, "The image, or one of its versions.");
  private final Argument<String> link =
      option(
          "--link",
          "ID",
          StoredPublications::linkId,
          "Revoke only one link that was created by 'intarsia publish --secret'. Give its URL, or"
              + " its ID from 'intarsia publish'. The ID 'public' ends public access and keeps the"
              + " secret links.");

  public UnpublishCommand(Intarsia program) {
    super(program, "Stop publishing an image, and revoke its download links.");
    examples("intarsia unpublish debian", "intarsia unpublish debian --link 1f0c9a3b");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.publishing().unpublish(image.get(), link.orNull());
    printReport(
        () -> new UnpublishJson(image.get()),
        text ->
            text.line(
                switch (link.orElse("")) {
                  case "" -> "unpublished " + image.get();
                  case PublishService.PUBLIC -> image.get() + " is no longer public";
                  default -> "revoked the link";
                }));
    return ExitStatus.DONE;
  }

  /// @param unpublished `NAME` or `NAME@V`
  private record UnpublishJson(ImageReference unpublished) {}
}
