package io.intarsia.remote.client;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.BulkOutputStream;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.remote.protocol.Wire;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a resumable call ({@link RoundTrip}). Output is buffered until the client
 * reads or the buffer is full. A request whose response is lost is sent again.
 */
final class ResumableExchange implements Exchange {
  static final int MAX_BODY_BYTES = 4 << 20;

  private final StallDetector stalls;
  private final Connections connections;
  private final String path;
  private final String call = UUID.randomUUID().toString();
  private final ByteArrayOutputStream pendingOutput = new ByteArrayOutputStream();
  private final Wire wire = new Wire(new FromServer(), new ToServer(), Long.MAX_VALUE);
  private int number;
  private @Nullable PendingResponse pendingResponse;
  private long receivedBytes;
  private @Nullable ResponseHead head;
  private boolean requestEnded;

  /** Whether the server may already have received the current round trip. */
  private boolean mayHaveArrived;

  /** Whether the server has nothing more to send. */
  private boolean isFinished;

  ResumableExchange(StallDetector stalls, String path) {
    this.stalls = stalls;
    this.connections = stalls.connections();
    this.path = path;
    wire.compressWhen(() -> head != null && head.acceptsZstd());
  }

  /**
   * A response that is being read.
   *
   * @param connection null if the whole response is buffered
   */
  private record PendingResponse(InputStream body, @Nullable Connection connection) {
    boolean isConsumed() throws IOException {
      return connection == null && body.available() == 0;
    }
  }

  @Override
  public Wire wire() {
    return wire;
  }

  @Override
  public ResponseHead head() throws IOException {
    if (head == null) {
      roundTrip(requestEnded ? RoundTrip.Next.END : RoundTrip.Next.LISTEN);
    }
    return Objects.requireNonNull(head);
  }

  @Override
  public void endRequest() throws IOException {
    wire.flush();
    requestEnded = true;
  }

  private void roundTrip(RoundTrip.Next next) throws IOException {
    byte[] body = pendingOutput.toByteArray();
    pendingOutput.reset();
    number++;
    long received = receivedBytes;
    receivedBytes = 0;
    mayHaveArrived = false;
    Retries.Attempt<RoundTrip.State> attempt =
        () -> sendOnce(new RoundTrip(call, number, next, received, mayHaveArrived), body);
    isFinished = true; // reset below on success
    RoundTrip.State state = withRetries(attempt);
    if (state == RoundTrip.State.UNKNOWN) {
      throw TransientException.unknownCall(connections.access().address());
    }
    isFinished = state == RoundTrip.State.ENDED;
  }

  /** Does not retry if the server has never responded. */
  private RoundTrip.State withRetries(Retries.Attempt<RoundTrip.State> attempt) throws IOException {
    if (!connections.hasAnswered()) {
      try {
        return Objects.requireNonNull(attempt.run());
      } catch (IOException e) {
        if (!connections.hasAnswered()) {
          throw e;
        }
      }
    }
    return Retries.untilAnswered(connections.access().address(), attempt);
  }

  private RoundTrip.State sendOnce(RoundTrip roundTrip, byte[] body) throws IOException {
    Connection connection = connections.take(stalls.forRoundTrip());
    boolean isRead = false;
    mayHaveArrived = true;
    try {
      ResponseBody response = new ResponseBody(connection.in(), connections);
      send(connection, response, roundTrip, body);
      ResponseHead responseHead = response.head();
      head = responseHead;
      RoundTrip.State state = responseHead.callState();
      if (state == null
          && responseHead.isBusy()
          && (roundTrip.number() > 1 || roundTrip.isRepeated())) {
        mayHaveArrived = roundTrip.isRepeated(); // this attempt was not accepted
        throw TransientException.busy("the server is stopping", responseHead.retryAfter());
      }
      if (state == null || state == RoundTrip.State.STREAMED) {
        pendingResponse = new PendingResponse(response, connection);
        isRead = true;
        return state == null ? RoundTrip.State.ENDED : state;
      }
      pendingResponse =
          new PendingResponse(new ByteArrayInputStream(response.readNBytes(MAX_BODY_BYTES)), null);
      if (response.isDone()) {
        connections.release(connection);
        isRead = true;
      }
      return state;
    } catch (IOException e) {
      if (e instanceof TransientException || Retries.isBroken(e)) {
        connections.outage().failed(e);
      }
      throw e;
    } finally {
      if (!isRead) {
        connection.close();
      }
    }
  }

  /** A server or proxy may reject the request before reading all of it. */
  private void send(Connection connection, ResponseBody response, RoundTrip roundTrip, byte[] body)
      throws IOException {
    try {
      OutputStream out = connection.out();
      out.write(
          RequestHead.of(
              connections,
              path,
              RoundTrip.HEADER + ": " + roundTrip,
              "Content-Length: " + body.length));
      out.write(body);
      out.flush();
    } catch (SocketException e) {
      response.head();
      throw e;
    }
  }

  private int read(byte[] target, int offset, int length) throws IOException {
    long waitingSince = System.nanoTime();
    while (true) {
      PendingResponse current = pendingResponse;
      if (current != null) {
        int n = current.body.read(target, offset, length);
        if (n >= 0) {
          receivedBytes += n;
          return n;
        }
        end(current);
      } else if (isFinished) {
        return -1;
      } else {
        if (System.nanoTime() - waitingSince >= stalls.stallTimeout().toNanos()) {
          throw stalls.callStalled(); // empty responses show only that the server is running
        }
        roundTrip(requestEnded ? RoundTrip.Next.END : RoundTrip.Next.LISTEN);
      }
    }
  }

  /** Releases the connection of a response that has been read. */
  private void end(PendingResponse read) throws IOException {
    pendingResponse = null;
    if (read.connection != null) {
      if (((ResponseBody) read.body).isDone()) {
        connections.release(read.connection);
      } else {
        read.connection.close();
      }
    }
  }

  @Override
  public void done() throws IOException {
    isFinished = true;
    if (pendingResponse != null) {
      end(pendingResponse);
    }
  }

  /** Asks the server to cancel an unfinished call. */
  @Override
  public void close() throws IOException {
    PendingResponse unread = pendingResponse;
    pendingResponse = null;
    if (unread != null && unread.connection != null) {
      unread.connection.close();
    }
    if (!isFinished && number > 0) {
      isFinished = true;
      try {
        sendOnce(new RoundTrip(call, number + 1, RoundTrip.Next.GONE, 0, false), new byte[0]);
      } catch (IOException e) {
        DebugLog.ignored("cannot end a call on the server", e);
        // the server will time the call out
      }
    }
  }

  private final class ToServer extends BulkOutputStream {
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (isFinished) {
        return; // the server rejected the call; its response says why
      }
      pendingOutput.write(bytes, offset, length);
      PendingResponse requests = pendingResponse;
      if (pendingOutput.size() >= MAX_BODY_BYTES && requests != null && requests.isConsumed()) {
        end(requests); // the replies to pipelined reads need several requests
      }
      if (pendingOutput.size() >= connections.requestBytes() && pendingResponse == null) {
        long began = System.nanoTime();
        roundTrip(RoundTrip.Next.MORE);
        connections.adaptRequestSize(Duration.ofNanos(System.nanoTime() - began));
        if (!isFinished && pendingResponse != null) {
          end(pendingResponse); // the response is only an acknowledgement
        }
      }
    }
  }

  private final class FromServer extends BulkInputStream {
    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      return ResumableExchange.this.read(target, offset, length);
    }
  }
}
