package io.intarsia.command;

import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.DefaultVersion;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveService;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code intarsia commit}. */
public class CommitCommand extends LibraryCommand {
  protected final Word<String> live = parameter("LIVE", "The live image.");
  protected final Word<String> name =
      optionalParameter(
          "NAME",
          Arguments::name,
          "The image that gets the version; else that of the version which LIVE stands on.");
  protected final Word<String> message =
      option("--message", "M", "A note to keep with the version.");
  protected final Word<Boolean> keepDefault = keepDefaultFlag();

  protected CommitCommand(Intarsia program) {
    super(
        program,
        "commit",
        "Makes a version of a live image, which then stands on that version.",
        "A virtual machine may write on meanwhile: the version has the disk as it was at one"
            + " moment, as after a power failure.");
    examples("intarsia commit vm1", "intarsia commit vm1 web --message \"with nginx\"");
  }

  @Override
  protected void check() {
    try {
      ImageReference.checkName(live.get());
    } catch (LibraryException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    CheckInResult result;
    try (LiveService images = LiveService.of(library)) {
      CommitRequest request =
          new CommitRequest(name.orNull(), message.orNull(), null, keepDefault.get());
      result = images.commit(live.get(), request, program.progress());
    }
    if (result == null) {
      program.note(
          "nothing was written to '" + live.get() + "' since its last version: no new one is made");
    } else {
      result.notes().forEach(program::note);
      new DefaultVersion(library).afterCommit(result).forEach(program::note);
    }
    print(result);
    return ExitStatus.DONE;
  }

  protected final void print(@Nullable CheckInResult result) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        if (result == null) {
          json.none();
        } else {
          CheckInReport.json(json, result);
        }
      }
    } else if (result != null) {
      try (TextOutput text = report()) {
        CheckInReport.text(text, result);
      }
    }
  }
}
