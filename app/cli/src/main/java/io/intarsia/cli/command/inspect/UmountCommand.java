package io.intarsia.cli.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.mount.ServedSystem;
import io.intarsia.maintain.system.OpenSystem;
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
    String live = ServedSystem.liveImageAt(path);
    if (live == null) {
      Mount.unmount(path);
    } else {
      unmountWritable(path, live);
      program.hint(WritableMount.nextSteps(live));
    }
    return ExitStatus.DONE;
  }

  private static void unmountWritable(Path path, String live) throws IOException {
    IOException loss = null;
    try {
      ServedSystem.save(path);
    } catch (IOException e) {
      loss = e;
    }
    Mount.unmount(path);
    if (!ServerProcess.awaitExit(path, OpenSystem.TIMEOUT)) {
      throw new LibraryException(
          path + " is unmounted, but the process that serves '" + live + "' has not exited");
    } else if (loss != null) {
      throw new LibraryException(
          "%s is unmounted, but not all changes have reached the live image '%s' (%s); discard it, and repeat them. 'intarsia commit' refuses it, and gives the cause"
              .formatted(path, live, loss.getMessage()),
          loss);
    }
  }
}
