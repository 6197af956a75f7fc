package io.intarsia.cli.command.servers;

import io.intarsia.cli.command.DiskServerCommand;
import io.intarsia.cli.command.KeyWatch;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.cluster.node.ServerHeartbeat;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.PasswordInput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.TlsIdentity;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.server.glance.KeystoneUsers;
import io.intarsia.server.job.BackgroundIndexer;
import io.intarsia.server.job.Schedule;
import io.intarsia.server.oidc.Admission;
import io.intarsia.server.oidc.OidcSettings;
import io.intarsia.server.user.LocalUsers;
import io.intarsia.server.user.Users;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

public final class ServeCommand extends LibraryCommand {
  private static final ListenAddress LOOPBACK =
      new ListenAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8470));

  private final Argument<Path> socket =
      option("--socket", "PATH", Path.class, "Listen on this Unix socket for local users.");
  private final Argument<ListenAddress> listen =
      option(
          "--listen",
          "HOST:PORT",
          ServeCommand::address,
          "Listen on this address for browsers and remote clients. Default: "
              + LOOPBACK
              + ", unless you give --socket.");
  private final Argument<Path> certificate =
      fileOption(
          "--tls-cert",
          "Enable TLS, using this certificate (PEM, followed by any intermediate certificates).");
  private final Argument<Path> key =
      fileOption("--tls-key", "The private key for the certificate (PEM).");
  private final Argument<Boolean> insecure =
      flag(
          "--insecure",
          "Allow connections from other hosts without TLS, for example behind a proxy that"
              + " terminates TLS.");
  private final Argument<List<String>> administrators =
      options(
          "--administrator",
          "USER|@GROUP",
          "Make this local user or group an administrator. The following are always administrators:"
              + " root, the store's owner, and the user who runs the server. Repeatable.");

  private final Argument<URI> keystone =
      option(
          "--keystone",
          "URL",
          ServeCommand::keystone,
          "Accept tokens from the OpenStack identity service (Keystone) at URL. Without this"
              + " option, the Image API at /image accepts only Intarsia's own credentials.");
  private final Argument<String> issuer =
      option(
          "--oidc-issuer",
          "URL",
          "Also allow login through this OpenID Connect identity provider.");
  private final Argument<String> client =
      option("--oidc-client", "ID", "The client ID of this server at the identity provider.");
  private final Argument<Path> secretFile =
      fileOption("--oidc-secret-file", "Read the OpenID Connect client secret from FILE.");
  private final Argument<List<String>> groups =
      options(
          "--oidc-group",
          "GROUP",
          "Admit only the members of this group at the identity provider. Repeatable. Without this"
              + " option or --oidc-anyone, the provider's users get no new accounts.");
  private final Argument<Boolean> anyone =
      flag(
          "--oidc-anyone", "Give an account to everyone whom the identity provider authenticates.");

  private final Argument<List<Schedule>> schedules =
      options(
          described(
                  "--schedule",
                  "WHEN",
                  "Run gc, verify or optimize on a schedule, such as 'gc daily 03:00', 'verify"
                      + " weekly sunday 04:00' or 'gc every 6h'. Repeatable.")
              .auxiliaryTypes(Schedule.class)
              .converters(text -> Converters.parsed(() -> Schedule.parse(text))));

  public ServeCommand(Intarsia program) {
    super(
        program,
        "Serve the store to other users, with a web UI and an HTTP API.",
        "The server enforces each user's permissions, so users need no access to the store's files"
            + " or key. If you give --socket PATH, local users can connect with --store unix:PATH."
            + " They need access to the socket's directory.",
        "The server runs until you press Ctrl-C or send SIGTERM. It finishes the requests in"
            + " progress before it exits.");
    examples(
        "intarsia serve",
        "intarsia serve --socket /run/intarsia/socket",
        "intarsia --store unix:/run/intarsia/socket list",
        "intarsia serve --schedule 'gc daily 03:00' --schedule 'verify weekly sunday 04:00'",
        "intarsia serve --listen 0.0.0.0:8443 --tls-cert server.pem --tls-key server.key");
  }

  private static ListenAddress address(String text) {
    ListenAddress address = DiskServerCommand.address(text);
    if (!address.isUnix()) {
      return address;
    }
    throw new TypeConversionException(
        "--listen takes HOST:PORT; use --socket PATH for a Unix socket");
  }

  private static URI keystone(String text) {
    return Converters.parsed(
        () -> NotifySettings.address(text, "https://cloud:5000/v3", "http", "https"));
  }

  @Override
  protected void check() {
    refuseIf(
        certificate.isAbsent() != key.isAbsent(), "--tls-cert and --tls-key must be used together");
    refuseIf(
        issuer.isAbsent() != client.isAbsent() || client.isAbsent() != secretFile.isAbsent(),
        "--oidc-issuer, --oidc-client and --oidc-secret-file must be used together");
    refuseIf(
        issuer.isAbsent() && hasAdmissionRule(),
        "--oidc-group and --oidc-anyone require --oidc-issuer");
    refuseIf(
        anyone.get() && !groups.get().isEmpty(),
        "--oidc-anyone cannot be combined with --oidc-group");
    if (!issuer.isAbsent() && !hasAdmissionRule()) {
      program.note(
          "only existing accounts can log in through the identity provider; to admit others, add"
              + " --oidc-group or --oidc-anyone");
    }
    ListenAddress address = network();
    refuseIf(address == null && !certificate.isAbsent(), "TLS requires --listen HOST:PORT");
    refuseIf(
        address != null && !address.isLocal() && certificate.isAbsent() && !insecure.get(),
        address
            + " is reachable from other hosts; add --tls-cert and --tls-key, or --insecure to send"
            + " passwords unencrypted");
  }

  private boolean hasAdmissionRule() {
    return anyone.get() || !groups.get().isEmpty();
  }

  private @Nullable ListenAddress network() {
    return listen.isAbsent() && socket.isAbsent() ? LOOPBACK : listen.orNull();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.list(); // asks for the key, if one is needed
    ListenAddress address = network();
    OutboundConnections outward = new OutboundConnections(program.streams().environment());
    Path path = socket.isAbsent() ? null : socket.get().toAbsolutePath();
    ServerSettings settings =
        new ServerSettings(
            path,
            address == null ? null : (InetSocketAddress) address.address(),
            certificate.isAbsent()
                ? null
                : TlsIdentity.load(certificate.get(), key.get(), null, program::note).context(),
            issuer.isAbsent()
                ? null
                : new OidcSettings(
                    issuer.get(),
                    client.get(),
                    PasswordInput.choose(secretFile.get()),
                    new Admission(Set.copyOf(groups.get()), anyone.get()),
                    outward),
            schedules.get());
    Users users = new LocalUsers(allowed(library));
    if (!keystone.isAbsent()) {
      LocalServices.of(library).cloudImages().start();
      users = Users.firstOf(List.of(new KeystoneUsers(keystone.get(), outward), users));
    }
    // Indexing is costliest at its start, so it begins while the server warms up.
    try (BackgroundIndexer _ = new BackgroundIndexer(library, program::note);
        LibraryServer server =
            LibraryServer.start(
                LocalServices.of(library), settings, users, program::note, program::note);
        ServerHeartbeat _ = heartbeat(address, server.port())) {
      String url = address == null ? null : url(address, server.port());
      printAddresses(path, url, url == null ? null : server.firstLogin());
      return KeyWatch.await(program, library, Signals::forever);
    }
  }

  /** In a cluster, registers this server so that 'nodes' lists it. */
  private @Nullable ServerHeartbeat heartbeat(@Nullable ListenAddress address, int port)
      throws IOException {
    if (!program.stores().isCluster()) {
      return null;
    }
    return new ServerHeartbeat(
        StoreLocator.cluster(program),
        address == null
            ? null
            : new InetSocketAddress(((InetSocketAddress) address.address()).getAddress(), port));
  }

  private String url(ListenAddress address, int port) {
    String host = ((InetSocketAddress) address.address()).getHostString();
    return (certificate.isAbsent() ? "http://" : "https://")
        + (host.contains(":") ? "[" + host + "]" : host)
        + ":"
        + port;
  }

  private Set<String> allowed(LibraryServices library) throws IOException {
    Set<String> names = new TreeSet<>(administrators.get());
    names.add("root");
    names.add(Files.getOwner(library.directory()).getName());
    names.add(System.getProperty("user.name", "root"));
    return names;
  }

  private void printAddresses(
      @Nullable Path path, @Nullable String url, @Nullable String firstLogin) throws IOException {
    printResult(
        () ->
            new ServeJson(
                path == null ? Objects.requireNonNull(url) : "unix:" + path,
                url,
                firstLogin == null ? null : url + firstLogin),
        text -> {
          text.line("listening on " + (path == null ? url : path) + "; press Ctrl-C to stop");
          if (path != null) {
            text.line("  intarsia --store unix:" + path + " list");
            if (url != null) {
              text.line("  " + url);
            }
          }
          if (firstLogin != null) {
            text.line("log in as administrator with this link (valid once, for one hour):");
            text.line("  " + url + firstLogin);
          }
        });
  }

  /// @param listen `unix:PATH`, as accepted by `--store`, or the address in `url`
  /// @param url for browsers and remote clients
  /// @param login single-use administrator login link, valid for an hour; null if an administrator
  ///   account exists
  private record ServeJson(String listen, @Nullable String url, @Nullable String login) {}
}
