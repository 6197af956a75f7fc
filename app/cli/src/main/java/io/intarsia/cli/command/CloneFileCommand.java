package io.intarsia.cli.command;

import io.intarsia.command.CloneCommand;
import io.intarsia.command.Intarsia;
import io.intarsia.directory.DirectoryFile;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import java.io.IOException;

/** {@code intarsia clone} of a terminal, which also makes files of a live directory. */
final class CloneFileCommand extends CloneCommand {

  CloneFileCommand(Intarsia program) {
    super(program);
    example("intarsia clone debian /srv/images/vm4.raw    a file of 'mount --live /srv/images'");
  }

  @Override
  protected void checkName(String name) throws LibraryException {
    if (!isFile()) {
      super.checkName(name);
    } else if (!size.isAbsent() || !disk.isAbsent()) {
      throw program.wrongUsage(
          "a file begins as the whole first disk: leave out --size and --disk");
    }
  }

  private boolean isFile() {
    return !live.isAbsent() && DirectoryFile.isMeant(live.get());
  }

  @Override
  protected LiveImage create(Library library) throws IOException {
    if (!isFile()) {
      return super.create(library);
    }
    DirectoryFile file = DirectoryFile.of(live.get());
    VersionSummary version = library.show(ImageReference.parse(image.get())).summary();
    ImageReference base = new ImageReference(version.image(), version.version());
    file.create(base);
    return new LiveImage(live.get(), base.toString(), file.size(), 0, null);
  }
}
