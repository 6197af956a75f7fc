package io.intarsia.command;

import io.intarsia.command.terminal.TypedSecret;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;

/** {@code intarsia login}. */
final class LoginCommand extends Command {
  private final Word<ServerAddress> server =
      parameter(ServerParameter.LABEL, ServerParameter::read, ServerParameter.DESCRIPTION);
  private final Intarsia program;

  LoginCommand(Intarsia program) {
    super(
        "login",
        "Keeps a token for a server, so that --store URL works without more words.",
        "The token is asked for, or read from standard input. The server's pages and 'intarsia"
            + " token create' make tokens. $INTARSIA_TOKEN counts before a kept one.");
    withoutJson();
    examples(
        "intarsia login https://images.example.org",
        "intarsia login https://images.example.org < token",
        "intarsia --store https://images.example.org list");
    this.program = program;
  }

  @Override
  public Integer call() throws IOException {
    ServerAddress address = server.get();
    KeptTokens tokens = new KeptTokens(program.streams().environment());
    String token =
        KeptTokens.requireToken(
            TypedSecret.ask("Token for " + address + ": ", program.streams()).strip());
    try (Library library = RemoteLibrary.open(tokens.access(address, token))) {
      library.list();
    } catch (LibraryException e) {
      throw new LibraryException("nothing is kept: " + e.getMessage(), e);
    }
    tokens.keep(address, token);
    program.hint("the token is kept in " + tokens.file() + "; 'intarsia logout' forgets it");
    return ExitStatus.DONE;
  }
}
