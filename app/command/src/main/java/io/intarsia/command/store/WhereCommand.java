package io.intarsia.command.store;

import io.intarsia.command.DefaultStore;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.StoreAccess;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code intarsia where}: prints the location of the store without opening it. */
public final class WhereCommand extends Subcommand {
  private final Argument<Boolean> host =
      flag("--host", "Print only the store configured in /etc/intarsia/config.toml, if any.");

  public WhereCommand(Intarsia program) {
    super(
        program,
        "Print the location of the store that commands use.",
        "The location is taken from the first of these that applies: (1) the --store option, (2)"
            + " $INTARSIA_STORE, (3) your configuration file, ~/.config/intarsia/config.toml, (4)"
            + " an existing store in ~/.intarsia, (5) the system-wide configuration file,"
            + " /etc/intarsia/config.toml. If none applies, the first check-in creates ~/.intarsia."
            + " A configuration file contains one line, such as: store = \"/srv/images\"",
        "Commands that write warn you if the system-wide file, the service or the nightly job names"
            + " another store, unless you pass --store. To switch to the service's store, copy your"
            + " images with 'sudo intarsia push --all unix:/run/intarsia/socket', and name that"
            + " store in your configuration file.");
    examples("intarsia where", "intarsia where --host");
  }

  @Override
  public Integer call() throws IOException {
    DefaultStore store =
        host.get()
            ? DefaultStore.ofHost(program.streams().environment())
            : program.stores().chosen();
    String location =
        store == null
            ? null
            : host.get() ? StoreAccess.locationText(store.location()) : program.stores().name();
    String source = store == null ? null : store.source();
    printIfJson(() -> new LocationJson(location, source));
    if (!program.json() && location != null) {
      try (TextOutput text = new TextOutput(program.streams().out(), false)) {
        text.line(location);
      }
    }
    if (!host.get()) {
      program.stores().warnOfOtherStores();
    }
    return ExitStatus.DONE;
  }

  /// @param store null if, with `--host`, no store is configured
  /// @param source `--store`, `$INTARSIA_STORE` or a configuration file; null for `~/.intarsia`
  private record LocationJson(@Nullable String store, @Nullable String source) {}
}
