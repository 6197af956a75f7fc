package io.intarsia.command;

import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;

/** {@code intarsia where}: prints the location of the store without opening it. */
public final class WhereCommand extends Subcommand {
  private final Argument<Boolean> host =
      flag("--host", "Print only the store configured in /etc/intarsia/config.toml, if any.");

  public WhereCommand(Intarsia program) {
    super(
        program,
        "where",
        "Print the location of the store that commands use.",
        "The --store option takes precedence, followed by $INTARSIA_STORE and then ~/.config/intarsia/config.toml. If"
            + " none of these is set, the store is ~/.intarsia. If that directory does not exist yet, the host's"
            + " store from /etc/intarsia/config.toml is preferred. A configuration file contains one line, such as:"
            + " store = \"/srv/images\"");
    examples("intarsia where", "intarsia where --host");
  }

  @Override
  public Integer call() throws IOException {
    DefaultStore store =
        host.get() ? DefaultStore.ofHost(program.streams().environment()) : program.chosen();
    String location = store == null ? null : text(store);
    String source = store == null ? null : store.source();
    printIfJson(json -> json.object().put("store", location).put("source", source).endObject());
    if (!program.json() && location != null) {
      try (TextOutput text = new TextOutput(program.streams().out(), false)) {
        text.line(location);
      }
    }
    return ExitStatus.DONE;
  }

  private static String text(DefaultStore store) throws LibraryException {
    ServerAddress server = ServerAddress.parse(store.location().toString());
    return server == null
        ? LocalPath.ofStore(store.location()).toAbsolutePath().normalize().toString()
        : server.toString();
  }
}
