package io.intarsia.command.vms;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.CloudReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService;
import io.intarsia.live.UnsentChanges;
import java.io.IOException;

public class CommitCommand extends LibraryCommand {
  protected final Argument<String> live =
      parameter(
          "LIVE",
          "The live image to commit. You can also commit a disk file in a directory mounted with"
              + " 'intarsia mount --live', or that whole directory as a checkpoint.");
  protected final Argument<String> name =
      optionalParameter(
          "NAME",
          Converters::name,
          "The image to add the version to. Required if LIVE is a file. Default: the image that"
              + " LIVE was last committed to; the first time, a new image named LIVE.");
  protected final Argument<String> message = messageOption();
  protected final Argument<Boolean> keepDefault = keepDefaultFlag();
  protected final Argument<Boolean> replace = replaceFlag();

  public CommitCommand(Intarsia program) {
    super(
        program,
        "Store the current state of a live image as a new version.",
        "Afterwards, the live image uses the new version as its backing image. A VM can keep"
            + " writing during the commit; the version is then a crash-consistent snapshot of the"
            + " disk.",
        "The version becomes its image's default, unless it lacks a release that the image has"
            + " gained since LIVE was cloned. It is then a candidate, and the exit status is 1. The"
            + " image that LIVE was cloned from changes only if you name it.");
    examples(
        "intarsia commit vm1 web --message \"with nginx\"  # Save vm1 as the image web",
        "intarsia commit vm1 web --keep-default  # Add a version, but do not use it yet");
  }

  @Override
  protected void check() throws LibraryException {
    ImageReference.checkName(live.get());
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    CommitRequest request =
        new CommitRequest(name.orNull(), message.orNull(), null, keepDefault.get());
    if (replace.get()) {
      request = request.withRelease(ReleaseRequest.NONE.replacing());
    }
    LibraryServices here = program.stores().withLocalClone(library, live.get());
    CheckInResult result;
    if (here == null) {
      try (LiveService images = LiveService.of(library)) {
        result = images.commit(live.get(), request, program.progress());
      }
    } else {
      try (LiveImages images = new LiveImages(here)) {
        UnsentChanges unsent = new UnsentChanges(here, images);
        request = unsent.request(live.get(), request);
        result = unsent.resend(live.get(), request, program.progress());
      }
    }
    if (result == null) {
      program.note(
          "'" + live.get() + "' has not changed since its last version; no version was created");
    } else {
      result.warnings().forEach(program::note);

      CloudReport.afterChange(library, result.image(), result.version()).ifPresent(program::hint);
    }
    printVersion(result);
    return ExitStatus.of(result);
  }
}
