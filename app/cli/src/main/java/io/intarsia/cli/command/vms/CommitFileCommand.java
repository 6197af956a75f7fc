package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.RunningVm;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.vms.CommitCommand;
import io.intarsia.directory.DirectoryFile;
import io.intarsia.directory.DirectoryMaintenance;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The command-line variant of {@code commit}, which also accepts a live directory or a file in it,
 * and flushes the caches of a guest that {@code run} has started.
 */
public final class CommitFileCommand extends CommitCommand {

  public CommitFileCommand(Intarsia program) {
    super(program);
    examples(
        "intarsia commit /srv/images/vm1.raw web  # Commit a disk file, after 'intarsia mount"
            + " --live /srv/images'",
        "intarsia commit /srv/images  # Take a checkpoint of that whole directory");
  }

  private boolean isFile() {
    return DirectoryFile.isFound(live.get());
  }

  private boolean isDirectory() {
    return isFile() && Files.isDirectory(Path.of(live.get()));
  }

  private int checkpoint(LocalServices library) throws IOException {
    if (!DirectoryMaintenance.isAt(library, Path.of(live.get()))) {
      throw new LibraryException(live.get() + " is not the live directory of this store");
    }
    List<String> failures = DirectoryMaintenance.checkpoint(library, program::note);
    for (String failure : failures) {
      program.note("the checkpoint lacks the latest writes to " + failure);
    }
    printVersion(null);
    return failures.isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  @Override
  protected void check() throws LibraryException {
    if (!isFile()) {
      super.check();
    } else if (isDirectory()) {
      refuseIf(
          !name.isAbsent() || !message.isAbsent() || keepDefault.get() || replace.get(),
          "the checkpoint of a live directory takes no name or options");
    } else if (name.isAbsent()) {
      throw program.wrongUsage(
          "specify the image to add the version to, as in 'commit " + live.get() + " web'");
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (isDirectory()) {
      return checkpoint(LocalServices.of(library));
    }
    if (!isFile()) {
      if (program.stores().opensStoreItself()) {
        RunningVm.syncIfRunning(library, live.get(), program::note);
      }
      return super.run(library);
    }
    CheckInRequest request =
        CheckInRequest.builder(name.get())
            .message(message.orNull())
            .release(ReleaseRequest.of(null, replace.get()))
            .build()
            .withKeepDefault(keepDefault.get());
    CheckInResult result =
        DirectoryFile.of(live.get()).commit(library, request, program.progress());
    result.warnings().forEach(program::note);

    printVersion(result);
    return ExitStatus.of(result);
  }
}
