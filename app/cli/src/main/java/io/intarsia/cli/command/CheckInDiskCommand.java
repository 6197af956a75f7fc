package io.intarsia.cli.command;

import io.intarsia.command.CheckInCommand;
import io.intarsia.command.Intarsia;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The command-line variant of {@code checkin}, which can also read from an NBD server. */
final class CheckInDiskCommand extends CheckInCommand {

  CheckInDiskCommand(Intarsia program) {
    super(program);
    examples("intarsia checkin nbd://HOST/EXPORT vm9  # Read the disk from an NBD server");
  }

  private boolean isServed() {
    return NbdAddress.isMeant(file.get());
  }

  @Override
  protected void check() {
    super.check();
    if (isServed() && (layers.get() || keepFile.get() || !backing.isAbsent())) {
      throw program.wrongUsage(
          "--layers, --keep-file and --backing require a file, not an NBD URI");
    }
  }

  @Override
  protected @Nullable Path path() throws IOException {
    return isServed() ? null : super.path();
  }

  /**
   * Never probe the format: a guest can write anything to its disk, including a container header.
   */
  @Override
  protected @Nullable String format() {
    return isServed() && format.isAbsent() ? "raw" : super.format();
  }

  @Override
  protected CheckInResult checkIn(Library library, CheckInRequest request) throws IOException {
    if (!isServed()) {
      return super.checkIn(library, request);
    }
    GivenImage disk =
        new GivenImage(
            null,
            RemoteDisk.open(NbdAddress.parse(file.get())),
            BackingFiles.none("the disk"),
            () -> {});
    return library.checkIn(disk, request, program.progress());
  }
}
