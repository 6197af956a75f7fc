package io.intarsia.cli.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.maintain.mount.MountedDirectory;
import java.io.IOException;
import java.nio.file.Path;

public final class UmountCommand extends Subcommand {
  private final Argument<Path> directory = parameter("DIR", Path.class, "The mount point.");

  public UmountCommand(Intarsia program) {
    super(program, "Unmount a directory mounted with 'intarsia mount'.");
    withoutJson();
    examples("intarsia umount /mnt");
  }

  @Override
  public Integer call() throws IOException {
    Path path = directory.get().toAbsolutePath().normalize();
    MountedDirectory image = MountedDirectory.find(path);
    if (image == null) {
      Mount.unmount(path);
    } else {
      image.unmount();
      program.hint(WritableMount.nextSteps(image.live()));
    }
    return ExitStatus.DONE;
  }
}
