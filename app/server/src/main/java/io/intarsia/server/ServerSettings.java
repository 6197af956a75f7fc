package io.intarsia.server;

import io.intarsia.server.issuer.IssuerSettings;
import io.intarsia.server.job.Schedule;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Where a server listens, and what it does by itself.
 *
 * @param socket a Unix socket, or null for none
 * @param address of TCP, or null for none; port 0 stands for any free one
 * @param tls encrypts what comes over TCP, or null for plain HTTP
 * @param issuer of OpenID Connect, whose users may log in, or null for none
 * @param schedules of work on the whole store
 */
public record ServerSettings(
    @Nullable Path socket,
    @Nullable InetSocketAddress address,
    @Nullable SSLContext tls,
    @Nullable IssuerSettings issuer,
    List<Schedule> schedules) {
  public ServerSettings {
    schedules = List.copyOf(schedules);
  }

  /** Without schedules. */
  public ServerSettings(
      @Nullable Path socket,
      @Nullable InetSocketAddress address,
      @Nullable SSLContext tls,
      @Nullable IssuerSettings issuer) {
    this(socket, address, tls, issuer, List.of());
  }

  /** Without an issuer. */
  public ServerSettings(
      @Nullable Path socket, @Nullable InetSocketAddress address, @Nullable SSLContext tls) {
    this(socket, address, tls, null);
  }

  /** Only a Unix socket. */
  public static ServerSettings ofSocket(Path socket) {
    return new ServerSettings(socket, null, null);
  }
}
