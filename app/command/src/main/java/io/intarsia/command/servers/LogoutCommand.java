package io.intarsia.command.servers;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.SavedTokens;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;

public final class LogoutCommand extends Subcommand {
  private final Argument<ServerAddress> server =
      parameter(ServerParameter.LABEL, ServerParameter::read, ServerParameter.DESCRIPTION);

  public LogoutCommand(Intarsia program) {
    super(
        program,
        "Delete the saved access token for a server.",
        "The token itself remains valid. Use 'intarsia token revoke' to revoke it.");
    withoutJson();
    examples("intarsia logout https://images.example.org");
  }

  @Override
  public Integer call() throws IOException {
    if (!new SavedTokens(program.streams().environment()).delete(server.get())) {
      throw new LibraryException("no saved token for " + server.get());
    }
    return ExitStatus.DONE;
  }
}
