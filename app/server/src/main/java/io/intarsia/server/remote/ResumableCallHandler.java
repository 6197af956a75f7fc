package io.intarsia.server.remote;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.remote.protocol.Wire;
import io.intarsia.server.http.AccessLog;
import io.intarsia.server.http.RequestGate;
import java.io.IOException;
import java.util.Objects;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Handles the requests of resumable calls ({@link RoundTrip}). Each call runs on its own thread and
 * continues between requests.
 */
final class ResumableCallHandler implements AutoCloseable {
  private final RequestGate gate;
  private final OpenCalls calls = new OpenCalls();

  ResumableCallHandler(RequestGate gate) {
    this.gate = gate;
  }

  void answer(Request request, Response response, Operation operation) throws IOException {
    RoundTrip roundTrip =
        Objects.requireNonNull(RoundTrip.parse(request.getHeaders().get(RoundTrip.HEADER)));
    Principal user = gate.user(request);
    String what = request.getMethod() + " " + request.getHttpURI().getPath();
    boolean acceptsZstd = request.getHeaders().contains(Wire.ACCEPTS_HEADER, Wire.ZSTD);
    ResumableCall call =
        calls.find(
            user,
            roundTrip,
            operation,
            created ->
                Thread.ofVirtual()
                    .name(what)
                    .start(() -> work(created, operation, user, what, acceptsZstd)));
    ResumableCall.Reply reply =
        (state, status, length) -> {
          response.setStatus(status);
          if (length >= 0) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, length);
          }
          response.getHeaders().put(RoundTrip.HEADER, state.name());
          response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/x-ndjson");
          if (status == HttpStatus.SERVICE_UNAVAILABLE_503
              || status == HttpStatus.TOO_MANY_REQUESTS_429) {
            response.getHeaders().put(HttpHeader.RETRY_AFTER, 1);
          }
          return Content.Sink.asOutputStream(response);
        };
    if (call == null) {
      reply.begin(RoundTrip.State.UNKNOWN, HttpStatus.OK_200, 0);
      return;
    }
    boolean isComplete = call.take(roundTrip, Content.Source.asInputStream(request), reply);
    long bytes = call.count(Response.getContentBytesWritten(response));
    if (!isComplete) {
      AccessLog.markIntermediate(request);
      return;
    }
    AccessLog.markLast(request, call.begunNanos(), bytes);
    Failure failure = call.failure();
    if (failure != null && roundTrip.next() != RoundTrip.Next.GONE) {
      AccessLog.setFailure(request, failure);
    }
  }

  private void work(
      ResumableCall call, Operation operation, Principal user, String what, boolean acceptsZstd) {
    Wire wire = new Wire(call.input(), call.output(), CallHandler.MAX_MESSAGE);
    wire.compressWhen(() -> acceptsZstd);
    Failure failure = null;
    int status = HttpStatus.OK_200;
    try (Heartbeat heartbeat = new Heartbeat()) {
      if (CallHandler.wantsHeartbeat(operation)) {
        heartbeat.start(wire, Heartbeat.INTERVAL);
      }
      gate.enter(
          user,
          operation.isLong(),
          (library, _) -> CallHandler.run(new Call(operation, wire, heartbeat), library));
    } catch (IOException | RuntimeException | Error e) {
      failure = gate.failure(what, e);
      status = wire.isUsed() ? status : failure.kind().status();
    }
    try {
      if (failure != null) {
        wire.send(Failure.MESSAGE, failure);
      }
      wire.flush();
    } catch (IOException e) {
      DebugLog.ignored("cannot send the result of a call", e);
      // the client has disconnected
    } finally {
      call.end(status, failure);
      calls.hasEnded(call);
    }
  }

  /** Rejects new calls and waits for those whose clients are still polling. */
  @Override
  public void close() {
    calls.close();
  }
}
