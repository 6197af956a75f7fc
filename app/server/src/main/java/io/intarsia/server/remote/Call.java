package io.intarsia.server.remote;

import io.intarsia.bytes.ByteSource;
import io.intarsia.command.CommandRuns;
import io.intarsia.library.LocalServices;
import io.intarsia.remote.protocol.CallWarnings;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.protocol.OfferedFiles;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.RemoteFiles;
import io.intarsia.remote.protocol.RemoteMachine;
import io.intarsia.remote.protocol.Request;
import io.intarsia.remote.protocol.SentData;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One call of an operation. Its arguments arrive in the first message; its output and result are
 * sent back as messages.
 */
final class Call {
  private final Operation operation;
  private final Wire wire;
  private final Heartbeat heartbeat;

  private final CallOutput sending;

  /**
   * @param heartbeat is closed before the result is sent
   */
  Call(Operation operation, Wire wire, Heartbeat heartbeat) {
    this.heartbeat = heartbeat;
    this.operation = operation;
    this.wire = wire;
    this.sending = new CallOutput(wire);
  }

  Operation operation() {
    return operation;
  }

  /**
   * Runs the call.
   *
   * @param service implements the method
   * @param library the library that the service works on
   */
  void run(Object service, LocalServices library) throws IOException {
    Object result = invoke(service, arguments(), library);
    // An open disk protects its data from gc, so it is closed even if the client has already left.
    try (ByteSource disk = result instanceof ByteSource opened ? opened : null) {
      heartbeat.close();
      List<String> damages = library.damages();
      if (!damages.isEmpty()) {
        wire.send(Protocol.DAMAGES, new CallWarnings(damages, List.of()));
      }
      if (disk != null) {
        serve(disk);
      } else {
        wire.send(Protocol.RESULT, result);
        wire.flush();
      }
    }
  }

  private @Nullable Object[] arguments() throws IOException {
    wire.refuseUnknownKeys();
    @Nullable Object[] sent = Request.read(wire, operation);
    List<Operation.Parameter> parameters = operation.parameters();
    @Nullable Object[] arguments = new @Nullable Object[parameters.size()];
    int next = 0;
    for (int i = 0; i < arguments.length; i++) {
      Operation.Parameter parameter = parameters.get(i);
      arguments[i] =
          switch (parameter.role()) {
            case VALUE -> sent[next++];
            case PROGRESS -> sending.progress();
            case OUTPUT -> sending.output();
            case INPUT -> new SentData(wire);
            case VISITOR -> visitor((Class<?>) parameter.type());
            case IMAGE -> new RemoteFiles(wire).image();
            case MACHINE -> RemoteMachine.of(wire);
          };
      if (arguments[i] == null && !operation.mayBeNull(i)) {
        throw new MalformedMessageException("protocol error: missing argument " + (i + 1));
      }
    }
    if (!operation.isInteractive() && !operation.sendsBytes() && wire.next() != null) {
      throw new MalformedMessageException("protocol error: unexpected data after the arguments");
    }
    return arguments;
  }

  private Object visitor(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, _, items) -> {
          sending.item(Arrays.asList(items));
          return null;
        });
  }

  /** Calls the service. Runs of gc and verify are recorded in the store's history. */
  private @Nullable Object invoke(
      Object service, @Nullable Object[] arguments, LocalServices library) throws IOException {
    CommandRuns.Work<Object> work =
        () -> Objects.requireNonNull(operation.invoke(service, arguments));
    return switch (operation.name()) {
      case "gc" ->
          arguments[0] instanceof Boolean isDryRun && isDryRun
              ? work.run()
              : CommandRuns.record(library, "gc", "", work);
      case "verify" -> CommandRuns.record(library, "verify", "", work);
      case "verify-version" ->
          CommandRuns.record(library, "verify", String.valueOf(arguments[0]), work);
      default -> operation.invoke(service, arguments);
    };
  }

  /** Serves a disk until the client disconnects. */
  private void serve(ByteSource disk) throws IOException {
    try (OfferedFiles offered = OfferedFiles.offer(wire, disk)) {
      for (String kind = wire.next(); kind != null; kind = wire.next()) {
        if (!offered.answer(kind)) {
          throw new MalformedMessageException(
              "protocol error: unknown disk request '" + kind + "'");
        }
      }
    }
  }
}
