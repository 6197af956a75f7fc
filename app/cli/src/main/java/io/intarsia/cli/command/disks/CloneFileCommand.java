package io.intarsia.cli.command.disks;

import io.intarsia.command.Intarsia;
import io.intarsia.command.disks.CloneCommand;
import io.intarsia.command.images.ImageExtensions;
import io.intarsia.directory.DirectoryFile;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import java.io.IOException;

/** The command-line variant of {@code clone}, which can also create files in a live directory. */
public final class CloneFileCommand extends CloneCommand {

  public CloneFileCommand(Intarsia program) {
    super(program);
    examples(
        "intarsia clone debian /srv/images/vm1.raw  # Create a disk file, after 'intarsia mount --live /srv/images'");
  }

  @Override
  protected void checkName(String name) throws LibraryException {
    if (!isFile()) {
      super.checkName(name);
    } else if (!durability.isAbsent()) {
      throw program.wrongUsage("--durability cannot be used when cloning into a live directory");
    } else if (!size.isAbsent() || !disk.isAbsent()) {
      throw program.wrongUsage(
          "--size and --disk cannot be used when cloning into a live directory");
    }
  }

  private boolean isFile() {
    return !live.isAbsent() && DirectoryFile.isPathArgument(live.get());
  }

  @Override
  protected LiveImage create(LibraryServices library) throws IOException {
    if (!isFile()) {
      return super.create(library);
    }
    DirectoryFile file = DirectoryFile.of(live.get());
    VersionSummary version = library.show(ImageReference.parse(image.get())).summary();
    ImageReference base = new ImageReference(version.image(), version.version());
    file.create(base);
    String implied = ImageExtensions.impliedFormat(live.get());
    if (implied != null) {
      program.note(
          "'%s' is a raw disk despite its name; for a %s image, use 'intarsia checkout --format %s'"
              .formatted(live.get(), implied, implied));
    }
    return new LiveImage(live.get(), base.toString(), file.size(), 0, null);
  }
}
