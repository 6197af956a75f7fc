package io.intarsia.cli.command;

import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command that opens systems. Its process may serve a disk that the kernel mounts. */
public abstract class DiskServingCommand extends LibraryCommand {
  private final Argument<BackendKind> backend = option(BackendArguments.backend());
  private @Nullable Argument<List<String>> variables;
  private @Nullable Argument<List<AllowedAddress>> addresses;
  private @Nullable Argument<List<String>> binds;

  protected DiskServingCommand(Intarsia program, String... description) {
    super(program, description);
  }

  /** Adds the options of a command that runs an image's programs. */
  protected final void runsPrograms() {
    variables = options(BackendArguments.variables());
    addresses = options(BackendArguments.addresses());
    binds = options(BackendArguments.binds());
  }

  /** The images that the command line names. Only they get the files of {@code --bind}. */
  protected List<String> namedImages() throws LibraryException {
    return List.of();
  }

  /** The values of {@code --bind}. */
  protected final List<String> binds() {
    return binds == null ? List.of() : binds.get();
  }

  /** The values of {@code --env}. */
  protected final List<String> variables() {
    return variables == null ? List.of() : variables.get();
  }

  protected final Systems systems(LibraryServices library, LiveImages images) throws IOException {
    refuseIf(
        !binds().isEmpty() && namedImages().isEmpty(),
        "--bind requires the names of images; with --all or --derived-from, list each image's binds in "
            + program.hostConfigFile(BindSettings.FILE));
    List<Bind> given = new ArrayList<>();
    for (String text : binds()) {
      given.add(Bind.read(text));
    }
    return BackendArguments.systems(
        program,
        library,
        images,
        backend.orNull(),
        variables(),
        addresses == null ? List.of() : addresses.get(),
        new ImageBinds(program, library, given, namedImages()));
  }

  @Override
  protected LibraryServices open() throws IOException {
    DiskServer.prepare();
    Signals.extendGracePeriod();
    return super.open();
  }
}
