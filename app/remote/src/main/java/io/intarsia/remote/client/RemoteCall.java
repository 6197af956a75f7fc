package io.intarsia.remote.client;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.remote.protocol.CallWarnings;
import io.intarsia.remote.protocol.Compatibility;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.protocol.OfferedFiles;
import io.intarsia.remote.protocol.OfferedMachine;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.RemoteFiles;
import io.intarsia.remote.protocol.Request;
import io.intarsia.remote.protocol.SentData;
import io.intarsia.remote.protocol.Wire;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One call of an operation on a server. Progress, data and items from the server are passed to the
 * matching arguments.
 */
final class RemoteCall {
  private static final int BUFFER_BYTES = 1 << 16;

  private final StallDetector stalls;
  private final Operation operation;
  private final Request request;
  private final Set<String> damages;
  private Progress progress = Progress.none();
  private OutputStream output = OutputStream.nullOutputStream();
  private @Nullable InputStream input;
  private @Nullable GivenImage image;
  private @Nullable OfferedMachine machine;
  private @Nullable OfferedFiles offered;
  private @Nullable Object visitor;
  private @Nullable Method visit;
  private boolean hasOutput;
  private boolean wasRefused;

  RemoteCall(
      StallDetector stalls, Operation operation, @Nullable Object[] arguments, Set<String> damages)
      throws IOException {
    this.stalls = stalls;
    this.operation = operation;
    this.damages = damages;
    this.request = new Request(operation, bind(arguments));
    if (machine != null && machine.hasLargeFile()) {
      request.needsVersion3("boot files");
    }
  }

  @Nullable Object run() throws IOException {
    Exchange exchange = Exchange.begin(stalls, request.path());
    boolean isOpen = false;
    try (OfferedFiles _ = sendRequest(exchange)) {
      if (operation.opensDisk()) {
        Object disk = new RemoteFiles(exchange.wire()).disk(exchange::close);
        isOpen = true;
        return disk;
      }
      Object result = result(exchange);
      exchange.done();
      return result;
    } catch (IOException e) {
      if (!wasRefused && (e instanceof TransientException || Retries.isBroken(e))) {
        stalls.connections().outage().failed(e);
      }
      throw e;
    } finally {
      if (!isOpen) {
        exchange.close();
      }
    }
  }

  /** Keeps the arguments that have a role in the call, and returns the plain values. */
  private List<@Nullable Object> bind(@Nullable Object[] arguments) throws IOException {
    List<@Nullable Object> sent = new ArrayList<>();
    List<Operation.Parameter> parameters = operation.parameters();
    for (int i = 0; i < parameters.size(); i++) {
      Operation.Parameter parameter = parameters.get(i);
      Object argument = arguments[i];
      switch (parameter.role()) {
        case VALUE -> sent.add(argument);
        case PROGRESS -> progress = (Progress) Objects.requireNonNull(argument);
        case OUTPUT -> output = (OutputStream) Objects.requireNonNull(argument);
        case INPUT -> input = (InputStream) Objects.requireNonNull(argument);
        case IMAGE -> image = (GivenImage) argument;
        case MACHINE ->
            machine = OfferedMachine.of((GivenMachine) Objects.requireNonNull(argument));
        case VISITOR -> {
          visitor = argument;
          visit = visit((Class<?>) parameter.type());
        }
      }
    }
    return sent;
  }

  /** The single abstract method of a visitor interface. */
  private static @Nullable Method visit(Class<?> type) {
    for (Method method : type.getMethods()) {
      if (Modifier.isAbstract(method.getModifiers())) {
        return method;
      }
    }
    return null;
  }

  /** Sends the request. A server may reject it before reading all of it; that error is reported. */
  private @Nullable OfferedFiles sendRequest(Exchange exchange) throws IOException {
    try {
      return writeRequest(exchange);
    } catch (SocketException e) {
      if (!operation.sendsBytes() && !operation.sendsFiles()) {
        next(exchange);
      }
      throw e;
    }
  }

  private @Nullable OfferedFiles writeRequest(Exchange exchange) throws IOException {
    Wire wire = exchange.wire();
    request.send(wire);
    if (input != null) {
      SentData.send(input, wire);
    }
    if (image != null) {
      offered = OfferedFiles.offer(wire, image);
    }
    if (machine != null) {
      offered = machine.offer(wire);
    }
    if (operation.isInteractive()) {
      wire.flush();
    } else {
      exchange.endRequest();
    }
    return offered;
  }

  private @Nullable Object result(Exchange exchange) throws IOException {
    Wire wire = exchange.wire();
    String kind = next(exchange);
    while (kind.equals(Wire.DATA)) {
      wire.copyData(output);
      kind = next(exchange);
    }
    return wire.value(operation.method().getGenericReturnType());
  }

  /** Handles messages up to the next data block or the result, and returns that message's kind. */
  private String next(Exchange exchange) throws IOException {
    Wire wire = exchange.wire();
    for (String kind = wire.next(); kind != null; kind = wire.next()) {
      hasOutput |= !kind.equals(Protocol.WORKING) && !kind.equals(Failure.MESSAGE);
      switch (kind) {
        case Protocol.RESULT, Wire.DATA -> {
          return kind;
        }
        case Protocol.WORKING -> {}
        case Failure.MESSAGE -> throw failure(exchange);
        case Protocol.DAMAGES -> {
          CallWarnings report =
              (CallWarnings) Objects.requireNonNull(wire.value(CallWarnings.class));
          damages.addAll(report.messages());
          report.warnings().forEach(progress::note);
        }
        case Protocol.ITEM -> item(wire);
        case Protocol.BEGIN -> {
          @Nullable Object[] work = wire.values(String.class, long.class);
          progress.begin(String.valueOf(work[0]), (Long) Objects.requireNonNull(work[1]));
        }
        case Protocol.ADVANCE ->
            progress.advance((Long) Objects.requireNonNull(wire.value(long.class)));
        case Protocol.END -> progress.end();
        default -> {
          if (offered == null || !offered.answer(kind)) {
            throw new MalformedMessageException(
                "unexpected message '" + kind + "' from the server");
          }
        }
      }
    }
    throw new EOFException("the server closed the connection before sending a result");
  }

  /** Makes the call and returns its output as a stream. */
  InputStream read() throws IOException {
    Exchange exchange = Exchange.begin(stalls, request.path());
    try {
      writeRequest(exchange);
      return new BufferedInputStream(new Data(exchange), BUFFER_BYTES);
    } catch (IOException | RuntimeException e) {
      exchange.close();
      throw e;
    }
  }

  /** The output of a call. A server-side failure is thrown from read. */
  private final class Data extends BulkInputStream {
    private final Exchange exchange;
    private int remaining;
    private boolean ended;

    Data(Exchange exchange) {
      this.exchange = exchange;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      while (remaining == 0 && !ended) {
        ended = next(exchange).equals(Protocol.RESULT);
        remaining = ended ? 0 : exchange.wire().dataLength();
      }
      if (ended) {
        return -1;
      }
      int part = Math.min(remaining, length);
      exchange.wire().data(target, offset, part);
      remaining -= part;
      return part;
    }

    @Override
    public void close() throws IOException {
      if (ended) {
        exchange.done();
      }
      exchange.close();
    }
  }

  private IOException failure(Exchange exchange) throws IOException {
    Failure failure = (Failure) Objects.requireNonNull(exchange.wire().value(Failure.class));
    wasRefused = true;
    String option = request.newOption();
    if (option != null && exchange.head().isOfOlderVersion()) {
      return Compatibility.unknownOption(option);
    }
    // A call that waited in the server's queue has had WORKING messages, and so the status 200.
    if (exchange.head().isBusy() || (failure.kind() == Failure.Kind.BUSY && !hasOutput)) {
      return TransientException.busy(failure.message(), exchange.head().retryAfter());
    }
    return failure.kind() == Failure.Kind.UNKNOWN_USER
        ? unknownUser(failure.message())
        : failure.toException();
  }

  private IOException unknownUser(String message) {
    ServerAccess server = stalls.connections().access();
    return new LibraryException(
        server
            + ": "
            + message
            + "; save a token with 'intarsia login "
            + server
            + "', or set $INTARSIA_TOKEN");
  }

  private void item(Wire wire) throws IOException {
    Method method = Objects.requireNonNull(visit);
    Operations.invoke(method, visitor, wire.values(method.getGenericParameterTypes()));
  }
}
