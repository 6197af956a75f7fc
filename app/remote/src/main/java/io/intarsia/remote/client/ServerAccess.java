package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server, and how to come in.
 *
 * @param token says who one is; null on a Unix socket, where the kernel does
 * @param authorities a file with certificates (PEM) that vouch for servers; null for those of the
 *     system
 * @param allowsPlain whether HTTP without TLS may leave this machine
 * @param scratch a directory for images that are taken apart here, before the new parts are sent;
 *     null to have the server read them
 * @param proxy on the way to the server; null for none
 */
public record ServerAccess(
    ServerAddress address,
    @Nullable String token,
    @Nullable Path authorities,
    boolean allowsPlain,
    @Nullable Path scratch,
    @Nullable WebProxy proxy) {

  /** One without a proxy. */
  public ServerAccess(
      ServerAddress address,
      @Nullable String token,
      @Nullable Path authorities,
      boolean allowsPlain,
      @Nullable Path scratch) {
    this(address, token, authorities, allowsPlain, scratch, null);
  }

  /** One that has the server read the images that are checked in. */
  public ServerAccess(
      ServerAddress address,
      @Nullable String token,
      @Nullable Path authorities,
      boolean allowsPlain) {
    this(address, token, authorities, allowsPlain, null);
  }

  /** That of a Unix socket. */
  public static ServerAccess ofSocket(Path socket) {
    return new ServerAccess(ServerAddress.ofSocket(socket), null, null, false);
  }

  /**
   * The same, by the proxy that the environment names.
   *
   * @throws LibraryException if it names what is none
   */
  public ServerAccess through(Map<String, String> environment) throws LibraryException {
    return address.socket() != null
        ? this
        : new ServerAccess(
            address,
            token,
            authorities,
            allowsPlain,
            scratch,
            WebProxy.of(environment, address.tls(), address.host()));
  }

  /** Whether requests themselves go to a proxy, which has to be told where they lead. */
  private boolean asksProxy() {
    return proxy != null && !address.tls();
  }

  /** What requests have before the server's own paths. */
  String target() {
    return asksProxy() ? address.toString() : address.prefix();
  }

  /** Headers of a request for the proxy, each with a new line before it. */
  String proxyHeaders() {
    return proxy != null && asksProxy() ? proxy.authorization() : "";
  }

  /** Names no token. */
  @Override
  public String toString() {
    return address.toString();
  }
}
