package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.RunRequest;
import io.intarsia.boot.login.SavedOptions;
import io.intarsia.boot.login.UserFiles;
import io.intarsia.boot.qemu.PortInUseException;
import io.intarsia.cli.command.BackgroundCommand;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveStates;
import io.intarsia.live.LiveVm;
import io.intarsia.live.VmMarker;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

public final class StartCommand extends RunningVmCommand {
  private final Argument<String> vm = vmParameter();
  private final Argument<Duration> timeout =
      option(
          "--timeout",
          "TIME",
          Durations::parseOrSeconds,
          "How long to wait for the guest to boot, and again to shut down. Default: as in the last boot.");
  private final Argument<Long> disk =
      option(
          "--disk",
          "SIZE",
          Sizes::parseLong,
          "Enlarge the disk to SIZE, such as 20GiB, and grow the guest's root file system.");
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Print the QEMU command instead of running it.");

  public StartCommand(Intarsia program) {
    super(
        program,
        "Boot a stopped VM in the background.",
        "Boots a live image with the options of its last boot, such as --memory, --mount, --port and --no-network,"
            + " and returns when the guest is ready. If the VM is already running, nothing changes.",
        "To change the options, boot it once with 'intarsia run live/NAME --detach' and all the options that you"
            + " want.");
    examples("intarsia start dev", "intarsia start dev --disk 40GiB");
  }

  @Override
  public Integer call() throws IOException {
    if (!dryRun.get() && !BackgroundCommand.isThisProcess(program)) {
      check();
      return BackgroundCommand.start(program);
    }
    return super.call();
  }

  @Override
  protected void check() {
    program.refuseJson("start prints the VM's name");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    String name = vm.get();
    if (!dryRun.get() && keepsRunning(library, name)) {
      if (!disk.isAbsent()) {
        throw new LibraryException(
            "cannot enlarge '%1$s' while it runs; stop it with 'intarsia stop %1$s'"
                .formatted(name));
      }
      program.note("'" + name + "' is already running");
      printLine(name);
      return ExitStatus.DONE;
    }
    UserFiles files = userFiles(library, name);
    SavedOptions saved = read(files, name);
    RunRequest request;
    if (saved == null) {
      program.note("'" + name + "' has no saved options, so it boots with the defaults of 'run'");
      request = SavedOptions.defaults(library, name);
    } else {
      request = saved.request(library, name, files);
      if (!saved.asArguments().isEmpty()) {
        program.hint("using " + String.join(" ", saved.asArguments()));
      }
    }
    Signals.extendGracePeriod();
    try {
      return new VmLauncher(program, this::printLine)
          .launch(
              library,
              request.with(timeout.orElse(request.timeout()), disk.orNull()),
              dryRun.get());
    } catch (PortInUseException e) {
      throw saved == null
          ? e
          : new LibraryException(
              e.getMessage()
                  + "; free it, or adapt this command: "
                  + saved.runCommand(name)
                  + (disk.isAbsent() ? "" : " --disk " + disk.get()),
              e);
    }
  }

  /** Waits for a VM that is shutting down. */
  private boolean keepsRunning(LibraryServices library, String name) throws IOException {
    LiveImage image = new LiveStates(library).find(name).image();
    LiveVm state = image.vm();
    if (state == null || !state.state().equals(VmMarker.State.STOPPING.text())) {
      return image.running();
    }
    program.hint("waiting for '" + name + "' to shut down");
    try {
      find(library, name).stop(false);
    } catch (LibraryException e) {
      if (VmMarker.isRunning(library, name)) {
        throw e;
      }
    }
    return false;
  }

  private static @Nullable SavedOptions read(UserFiles files, String name) throws IOException {
    try {
      return SavedOptions.read(files);
    } catch (LibraryException e) {
      throw new LibraryException(
          "%s; give the options again with 'intarsia run live/%s --detach'"
              .formatted(e.getMessage(), name),
          e);
    }
  }
}
