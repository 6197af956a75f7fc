package io.intarsia.server.remote;

import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.protocol.Compatibility;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.remote.protocol.Wire;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.ResponseBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Handles {@code POST /library/...}: remote calls of {@link Operations}. Clients on a Unix socket
 * use one full-duplex request for each call.
 */
public final class CallHandler extends Handler.Abstract implements AutoCloseable {

  static final long MAX_MESSAGE = 1 << 20;
  private static final int KEEPALIVE_IDLE_SECONDS = 300;

  private final RequestGate gate;
  private final ResumableCallHandler resumableCalls;

  public CallHandler(RequestGate gate) {
    this.gate = gate;
    this.resumableCalls = new ResumableCallHandler(gate);
  }

  /** Ends resumable calls; other calls end with their request. */
  @Override
  public void close() {
    resumableCalls.close();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = Request.getPathInContext(request);
    if (!path.startsWith(Compatibility.PREFIX) || !request.getMethod().equals("POST")) {
      return false;
    }
    response.getHeaders().put(Protocol.VERSION_HEADER, Compatibility.responseVersion(path));
    response.getHeaders().put(Wire.ACCEPTS_HEADER, Wire.ZSTD);
    Operation operation;
    try {
      operation = Compatibility.accept(path);
    } catch (LibraryException e) {
      new ResponseBody(response).fail(gate.failure(request, e));
      awaitEnd(Content.Source.asInputStream(request));
      callback.succeeded();
      return true;
    }
    if (request.getHeaders().contains(RoundTrip.HEADER)) {
      try {
        resumableCalls.answer(request, response, operation);
      } catch (IOException | RuntimeException | Error e) {
        if (response.isCommitted()) {
          callback.failed(
              e); // aborts the connection, so that the client sees an incomplete response
          return true;
        }
        response.getHeaders().put(RoundTrip.HEADER, RoundTrip.State.ENDED.name());
        new ResponseBody(response).fail(gate.failure(request, e));
      }
      callback.succeeded();
      return true;
    }
    EndPoint client = request.getConnectionMetaData().getConnection().getEndPoint();
    long idleTimeout = client.getIdleTimeout();
    ResponseBody answer = new ResponseBody(response);
    InputStream body = Content.Source.asInputStream(request);
    Wire wire = new Wire(body, answer, MAX_MESSAGE);
    boolean acceptsZstd = request.getHeaders().contains(Wire.ACCEPTS_HEADER, Wire.ZSTD);
    wire.compressWhen(() -> acceptsZstd);
    answer.sentBy(wire);
    try (Heartbeat heartbeat = new Heartbeat()) {
      if (wantsHeartbeat(operation)) {
        heartbeat.start(wire, Heartbeat.INTERVAL);
      }
      gate.enter(
          request,
          operation.isLong(),
          (library, _) -> {
            if (operation.opensDisk()) {
              keepOpen(client);
            }
            run(new Call(operation, wire, heartbeat), library);
          });
    } catch (IOException | RuntimeException | Error e) {
      if (operation.opensDisk() && e instanceof EofException) {
        // The reader reconnects after a broken connection, but would pass an error on to its VM.
        callback.failed(new Request.Handler.AbortException(e));
        return true;
      }
      answer.fail(gate.failure(request, e));
    }
    if (operation.opensDisk()) {
      client.setIdleTimeout(idleTimeout);
    }
    if (operation.isInteractive() || operation.sendsBytes()) {
      awaitEnd(body);
    }
    callback.succeeded();
    return true;
  }

  /** The reader of a disk expects only replies. */
  static boolean wantsHeartbeat(Operation operation) {
    return !operation.opensDisk();
  }

  /** An idle VM's disk stays open for weeks. TCP keepalive detects a dead client. */
  private static void keepOpen(EndPoint client) throws IOException {
    client.setIdleTimeout(0);
    Object below = client.getTransport();
    if ((below instanceof EndPoint tls ? tls.getTransport() : below)
            instanceof SocketChannel channel
        && channel.getRemoteAddress() instanceof InetSocketAddress) {
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
    }
  }

  /** Runs a call on the service that has its method. */
  static void run(Call call, LocalServices library) throws IOException {
    Class<?> service = call.operation().service();
    if (service == LiveService.class) {
      try (LiveImages live = new LiveImages(library)) {
        call.run(live, library);
      }
    } else if (service == AccountService.class) {
      try (AccountService accounts = Accounts.of(library)) {
        call.run(accounts, library);
      }
    } else {
      call.run(Operations.serviceOf(library, service), library);
    }
  }

  /**
   * Waits until the client has read the response and ended its request. Closing a connection with
   * unread input would discard the response.
   */
  private static void awaitEnd(InputStream body) {
    try {
      body.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The request has ended.
    }
  }
}
