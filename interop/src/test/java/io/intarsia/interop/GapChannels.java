package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.GapKind;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.server.user.LocalUsers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The ways in which a gap reaches a user: commands, a server, Java and alerts. */
public final class GapChannels implements AutoCloseable {
  private final Cli local;
  private final Path socket;
  private final LocalServices library;
  private final LibraryServer server;

  public GapChannels(Cli local) throws IOException {
    this.local = local;
    socket = local.store().resolveSibling("socket");
    library = LocalServices.of(Libraries.open(local.store()));
    server =
        LibraryServer.start(
            library,
            new ServerSettings(socket, null, null, null, List.of()),
            new LocalUsers(Set.of(System.getProperty("user.name", ""))),
            _ -> {},
            null);
  }

  /** The command line on the store's directory, and through the server. */
  public List<Cli> commandLines() {
    return List.of(local, remote());
  }

  public Cli remote() {
    return Cli.at(Path.of("unix:" + socket));
  }

  public LocalServices library() {
    return library;
  }

  public String alerts() throws IOException {
    return HealthCheck.of(library, null, Instant.now()).alerts().toString();
  }

  /** A command with {@code --json} must have exited with 5, and have reported this gap. */
  public static void assertOpen(Cli.Outcome outcome, GapKind kind, String name, String acceptance) {
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(5);
    assertThat(outcome.err()).contains("to accept that, use ", acceptance);
    assertThat(JsonMapper.shared().readTree(outcome.out()).findParents("acceptance"))
        .map(gap ->
            Stream.of("kind", "name", "acceptance", "accepted")
                .map(key -> gap.get(key).asString())
                .toList())
        .contains(List.of(kind.word(), name, acceptance, "false"));
  }

  @Override
  public void close() throws IOException {
    try (library) {
      server.close();
    }
  }
}
