package io.intarsia.command.servers;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.SavedTokens;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TypedSecret;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;

public final class LoginCommand extends Subcommand {
  private final Argument<ServerAddress> server =
      parameter(ServerParameter.LABEL, ServerParameter::read, ServerParameter.DESCRIPTION);

  public LoginCommand(Intarsia program) {
    super(
        program,
        "Save an access token for a server.",
        "Afterwards, commands that use --store URL log in automatically.",
        "The command prompts for the token or reads it from standard input. Create a token"
            + " in the server's web UI or with 'intarsia token create'. If $INTARSIA_TOKEN is set,"
            + " it overrides the saved token.");
    withoutJson();
    examples(
        "intarsia login https://images.example.org",
        "intarsia login https://images.example.org < token",
        "intarsia --store https://images.example.org list");
  }

  @Override
  public Integer call() throws IOException {
    ServerAddress address = server.get();
    SavedTokens tokens = new SavedTokens(program.streams().environment());
    String token =
        SavedTokens.requireToken(
            TypedSecret.ask("Token for " + address + ": ", program.streams()).strip());
    try (Library library = RemoteLibrary.open(tokens.access(address, token))) {
      library.chunkSize(); // any call checks the token
    } catch (LibraryException e) {
      throw new LibraryException("token not saved: " + e.getMessage(), e);
    }
    tokens.save(address, token);
    program.hint("token saved in " + tokens.file() + "; run 'intarsia logout' to delete it");
    return ExitStatus.DONE;
  }
}
