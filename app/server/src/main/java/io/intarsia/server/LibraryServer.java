package io.intarsia.server;

import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.api.ApiHandler;
import io.intarsia.server.api.ApiServices;
import io.intarsia.server.api.CommandWork;
import io.intarsia.server.glance.GlanceHandler;
import io.intarsia.server.http.AccessLog;
import io.intarsia.server.http.ClientConnectionLimit;
import io.intarsia.server.http.PrivateByDefault;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.ResponseBody;
import io.intarsia.server.http.SocketFile;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.job.Scheduler;
import io.intarsia.server.monitor.Metrics;
import io.intarsia.server.monitor.MonitorHandler;
import io.intarsia.server.notify.Notifications;
import io.intarsia.server.notify.Notifier;
import io.intarsia.server.page.LoginPage;
import io.intarsia.server.page.PageHandler;
import io.intarsia.server.publish.PublishHandler;
import io.intarsia.server.remote.CallHandler;
import io.intarsia.server.upload.Uploads;
import io.intarsia.server.user.Logins;
import io.intarsia.server.user.ServerUrl;
import io.intarsia.server.user.Users;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.jspecify.annotations.Nullable;

/** Serves a library to its users until it is closed. */
public final class LibraryServer implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 500;

  /**
   * A waiting request occupies a task, and so does the notification that its data has arrived. With
   * fewer tasks, they could deadlock.
   */
  private static final int MAX_TASKS = 4 * MAX_CONNECTIONS;

  private static final int MANY_IMAGES = 200;
  private static final int MAX_HEADER_BYTES = 16 << 10;
  private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /** During shutdown, the server waits this long for an idle client. */
  private static final long SHUTDOWN_IDLE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final Server server = new Server(new VirtualThreadPool(MAX_TASKS));
  private final GracefulHandler requests = new GracefulHandler();
  private final @Nullable Path socket;
  private @Nullable ServerConnector network;
  private @Nullable Logins logins;
  private @Nullable CallHandler calls;
  private @Nullable Jobs jobs;
  private @Nullable Scheduler scheduler;
  private @Nullable Notifier notifier;

  private LibraryServer(@Nullable Path socket) {
    this.socket = socket;
  }

  /**
   * Starts listening. Any local user who can enter the socket's directory can open the socket.
   *
   * @param library with administrator permissions; must outlive the server
   * @param log receives messages for the administrator
   * @param accessLog receives a line for each request; may be null
   * @throws LibraryException if the address is in use or cannot be bound
   */
  public static LibraryServer start(
      LocalServices library,
      ServerSettings settings,
      Users users,
      Consumer<String> log,
      @Nullable Consumer<String> accessLog)
      throws IOException {
    Path socket = settings.socket();
    if (socket != null) {
      SocketFile.claim(socket);
    }
    LibraryServer started = new LibraryServer(socket);
    Server server = started.server;
    if (socket != null) {
      started.add(socket);
    }
    InetSocketAddress address = settings.address();
    if (address != null) {
      ServerConnector connector = network(server, settings.tls());
      connector.setHost(address.getHostString());
      connector.setPort(address.getPort());
      started.network = connector;
      started.add(connector);
    }
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
    ClientConnectionLimit clientLimit = new ClientConnectionLimit(MAX_CONNECTIONS / 4);
    for (Connector connector : server.getConnectors()) {
      connector.addBean(clientLimit);
    }
    Metrics metrics = new Metrics();
    Logins logins = new Logins(library, settings.oidc());
    started.logins = logins;
    // a request's own credentials take precedence over the local user who runs the proxy
    RequestGate gate = new RequestGate(library, Users.firstOf(List.of(logins, users)), log);
    Jobs jobs = new Jobs(gate, library.serviceFiles(), log);
    started.jobs = jobs;
    Scheduler scheduler =
        new Scheduler(
            jobs,
            Principal.ofProcess(),
            CommandWork::of,
            log,
            Clock.system(ZoneId.systemDefault()));
    started.scheduler = scheduler;
    CallHandler calls = new CallHandler(gate);
    started.calls = calls;
    Uploads uploads = new Uploads(library.directory(), library.serviceFiles());
    started.requests.setHandler(
        ServerUrl.withProxyPrefix(
            new Handler.Sequence(
                new PrivateByDefault(),
                new MonitorHandler(library, gate, metrics),
                calls,
                new ApiHandler(new ApiServices(gate, jobs, uploads)),
                new PublishHandler(library, gate),
                new LoginPage(gate, logins),
                new GlanceHandler(library, gate),
                new PageHandler(Pages.ALL, library, gate, jobs, uploads))));
    metrics.setHandler(started.requests);
    server.setHandler(metrics);
    server.setErrorHandler(LibraryServer::handleInvalidRequest);
    server.setRequestLog(accessLog == null ? null : new AccessLog(accessLog));
    server.setStopTimeout(Long.MAX_VALUE);
    try {
      completeCopies(library, log);
      if (library.list().size() >= MANY_IMAGES) {
        warmUp(library, jobs, uploads);
      }
      started.listen(socket == null ? String.valueOf(address) : socket.toString());
      settings.schedules().forEach(scheduler::follow);
      scheduler.everyMinute(library::recordUsage);
      started.notifier =
          new Notifier(
              new Notifications(library, new OutboundConnections(System.getenv())), jobs, log);
      if (socket != null) {
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
      }
      return started;
    } catch (IOException | RuntimeException e) {
      started.close();
      throw e;
    } catch (Exception e) {
      started.close();
      throw new LibraryException("cannot start the server: " + e.getMessage(), e);
    }
  }

  private void listen(String address) throws LibraryException {
    try {
      server.start();
    } catch (Exception e) {
      throw new LibraryException(
          "cannot listen on '"
              + address
              + "': "
              + (e.getCause() == null ? e : e.getCause()).getMessage(),
          e);
    }
  }

  /** The previous server may have been of a release that does not maintain them. */
  private static void completeCopies(LocalServices library, Consumer<String> log) {
    try {
      library.serviceFiles().completeCopies();
    } catch (IOException e) {
      log.accept("cannot update the store's spare copies: " + e.getMessage());
    }
  }

  /** Renders the main pages in memory, so that the first visitor finds them compiled. */
  private static void warmUp(LocalServices library, Jobs jobs, Uploads uploads) throws Exception {
    // no user has this name, so no user receives the background results of these requests
    RequestGate gate = new RequestGate(library, _ -> new Principal("", Set.of(), true), _ -> {});
    Server server = new Server();
    LocalConnector connector = new LocalConnector(server);
    server.addConnector(connector);
    server.setHandler(new PageHandler(Pages.ALL, library, gate, jobs, uploads));
    try (AutoCloseable _ = server::stop) {
      server.start();
      for (String path : List.of("/images", "/store", "/search?q=x", "/", "/backups", "/")) {
        connector.getResponse("GET " + path + " HTTP/1.0\r\n\r\n");
      }
    }
  }

  /**
   * Serves only remote calls, all on behalf of one user, whatever credentials they carry. Nothing
   * runs in the background.
   *
   * @param socket must be in a private directory
   */
  public static LibraryServer startForUser(
      LocalServices library, Path socket, Principal user, Consumer<String> log) throws IOException {
    LibraryServer started = new LibraryServer(socket);
    started.add(socket);
    started.calls = new CallHandler(new RequestGate(library, _ -> user, log));
    started.requests.setHandler(started.calls);
    started.server.setHandler(started.requests);
    try {
      started.server.start();
      return started;
    } catch (Exception e) {
      started.close();
      throw new LibraryException("cannot listen on '" + socket + "': " + e.getMessage(), e);
    }
  }

  private static ServerConnector network(Server server, @Nullable SSLContext tls) {
    HttpConfiguration configuration = configuration();
    HttpConnectionFactory http = new HttpConnectionFactory(configuration);
    if (tls == null) {
      return new ServerConnector(server, 1, 1, http);
    }
    configuration.addCustomizer(new SecureRequestCustomizer(false));
    SslContextFactory.Server factory = new SslContextFactory.Server();
    factory.setSslContext(tls);
    return new ServerConnector(
        server, 1, 1, new SslConnectionFactory(factory, http.getProtocol()), http);
  }

  private void add(Path path) {
    UnixDomainServerConnector connector =
        new UnixDomainServerConnector(server, 1, 1, new HttpConnectionFactory(configuration()));
    connector.setUnixDomainPath(path);
    add(connector);
  }

  private void add(AbstractConnector connector) {
    connector.setIdleTimeout(IDLE_MILLIS);
    server.addConnector(connector);
  }

  /** The TCP port, or -1. */
  public int port() {
    return network == null ? -1 : network.getLocalPort();
  }

  /**
   * The path of a one-time link, valid for an hour, that logs in as the user who runs the server;
   * null if an administrator account exists.
   */
  public @Nullable String firstLogin() throws IOException {
    return logins != null && logins.lacksAdministrator() ? "/login?code=" + logins.newCode() : null;
  }

  /** Responds to requests that Jetty rejects as invalid HTTP. */
  private static boolean handleInvalidRequest(Request request, Response response, Callback callback)
      throws IOException {
    Object reason = request.getAttribute(ErrorHandler.ERROR_MESSAGE);
    new ResponseBody(response)
        .fail(
            response.getStatus() == HttpStatus.SERVICE_UNAVAILABLE_503
                ? new Failure(Failure.Kind.BUSY, "the server is stopping: try again later")
                : new Failure(
                    Failure.Kind.MALFORMED, reason == null ? "bad request" : reason.toString()));
    callback.succeeded();
    return true;
  }

  private static HttpConfiguration configuration() {
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    // Only PathPattern decodes paths, segment by segment: file names may contain any byte
    configuration.setUriCompliance(UriCompliance.UNSAFE);
    configuration.setRequestHeaderSize(MAX_HEADER_BYTES);
    configuration.setResponseHeaderSize(MAX_HEADER_BYTES);
    return configuration;
  }

  /** Stops accepting requests, waits for those in progress, and removes the socket. */
  @Override
  public void close() throws IOException {
    try {
      if (notifier != null) {
        notifier.close();
      }
      if (calls != null) {
        calls.close();
      }
      // Jetty's own shutdown gives clients only a second, which is too short on a busy host.
      CompletableFuture<Void> done = requests.shutdown();
      for (Connector connector : server.getConnectors()) {
        for (EndPoint client : connector.getConnectedEndPoints()) {
          if (client.getIdleTimeout() == 0) {
            client.close(); // an open disk: its reader reconnects to the next server
          } else {
            client.setIdleTimeout(SHUTDOWN_IDLE_MILLIS);
          }
        }
      }
      done.get();
      if (scheduler != null && jobs != null) {
        scheduler.close();
        jobs.close();
      }
      server.stop();
    } catch (Exception e) {
      throw new IOException("failed to stop the server: " + e.getMessage(), e);
    } finally {
      if (socket != null) {
        Files.deleteIfExists(socket);
      }
    }
  }
}
