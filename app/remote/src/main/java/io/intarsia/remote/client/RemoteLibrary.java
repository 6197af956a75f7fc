package io.intarsia.remote.client;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.protocol.RemoteDamageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A server's library. Methods that are an {@link Operation} are called remotely, and those that use
 * local files are in {@link LocalFileOperations}. All other methods fail with an explanation.
 */
public final class RemoteLibrary implements InvocationHandler {
  private final Connections connections;
  private final StallDetector stalls;
  private final LocalFileOperations localOperations;

  /** Store damage that the server reported working around during calls. */
  private final Set<String> damages = Collections.synchronizedSet(new LinkedHashSet<>());

  private RemoteLibrary(ServerAccess access, Timeouts timeouts) {
    this.connections = new Connections(access, timeouts);
    this.stalls = new StallDetector(connections);
    this.localOperations = new LocalFileOperations(this, damages);
  }

  /** The library of the server that listens on a socket. */
  public static LibraryServices open(Path socket) {
    return open(ServerAccess.ofSocket(socket));
  }

  /** The library of a server. Connects on the first call. */
  public static LibraryServices open(ServerAccess access) {
    return open(access, Timeouts.DEFAULT);
  }

  static LibraryServices open(ServerAccess access, Timeouts timeouts) {
    return new RemoteLibrary(access, timeouts).proxy();
  }

  /** Does nothing unless the library is a server's. */
  static void askForCompression(Library library) {
    if (Proxy.isProxyClass(library.getClass())
        && Proxy.getInvocationHandler(library) instanceof RemoteLibrary remote) {
      remote.connections.askForCompression();
    }
  }

  ServerAccess access() {
    return connections.access();
  }

  LibraryServices proxy() {
    return Operations.proxy(LibraryServices.class, this);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] passed)
      throws Throwable {
    @Nullable Object[] arguments = passed == null ? new Object[0] : passed;
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(this, arguments);
    }
    if (Operations.returnsService(method)) {
      return Operations.proxy(method.getReturnType(), this);
    }
    if (method.getName().equals("remote") && arguments[0] instanceof Class<?> service) {
      return Operations.proxy(service, this);
    }
    if (method.getName().equals("close")) {
      // A service shares the library's connections.
      if (LibraryServices.class.isInstance(proxy)) {
        connections.close();
      }
      return null;
    }
    Method local = localMethod(method);
    if (local != null) {
      try {
        return local.invoke(localOperations, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause() == null ? e : e.getCause();
      }
    }
    Operation operation = method.isDefault() ? null : Operations.of(method);
    if (operation != null) {
      return arguments.length > 0 && arguments[0] instanceof GivenMachine machine
          ? checkIn(operation, machine, arguments)
          : call(operation, arguments);
    }
    return invokeDefault(proxy, method, arguments);
  }

  /** The server receives only the changes. If their base is damaged, it needs the whole disks. */
  private @Nullable Object checkIn(
      Operation operation, GivenMachine machine, @Nullable Object[] arguments) throws IOException {
    try {
      return call(operation, arguments);
    } catch (RemoteDamageException e) {
      if (!machine.hasChanges() || !machine.canBeReadInFull()) {
        throw e;
      }
      DebugLog.retry("the base version is damaged", e);
      @Nullable Object[] adjusted = arguments.clone();
      adjusted[0] = machine.inFull();
      CheckInResult result = (CheckInResult) Objects.requireNonNull(call(operation, adjusted));
      return result.withNote(GivenMachine.READ_IN_FULL);
    }
  }

  private @Nullable Object call(Operation operation, @Nullable Object... arguments)
      throws IOException {
    if (operation.opensDisk()) {
      return reconnecting(operation, arguments);
    }
    Retries.Attempt<Object> call = () -> callOnce(operation, arguments);
    long startNanos = System.nanoTime();
    try {
      return operation.sendsFiles() || operation.sendsBytes()
          ? call.run()
          : Retries.whileBusy(call);
    } finally {
      DebugLog.event(
          "remote call {} ended after {}",
          DebugLog.name(operation.name()),
          DebugLog.since(startNanos));
    }
  }

  /**
   * Opens a disk pinned to one version, even if the reference resolves differently on reconnect.
   */
  private ReconnectingDisk reconnecting(Operation operation, @Nullable Object... arguments)
      throws IOException {
    ImageReference requested = (ImageReference) Objects.requireNonNull(arguments[0]);
    VersionDetails version = proxy().show(requested);
    ImageReference exact =
        new ImageReference(version.summary().image(), version.summary().version());
    @Nullable Object[] adjusted = arguments.clone();
    adjusted[0] = exact;
    boolean[] isOpened = {false};
    return new ReconnectingDisk(() -> {
      if (isOpened[0] && !proxy().show(exact).summary().id().equals(version.summary().id())) {
        throw new LibraryException(
            exact
                + " is no longer available: the image was replaced by another with the same name");
      }
      isOpened[0] = true;
      return (ByteSource) Objects.requireNonNull(callOnce(operation, adjusted));
    });
  }

  private @Nullable Object callOnce(Operation operation, @Nullable Object... arguments)
      throws IOException {
    return new RemoteCall(stalls, operation, arguments, damages).run();
  }

  /** Calls {@link LibraryServices#sendTree}, and returns its output as a stream. */
  InputStream readTree(PathReference path, Progress progress) throws IOException {
    Method sendTree;
    try {
      sendTree =
          LibraryServices.class.getMethod(
              "sendTree", PathReference.class, OutputStream.class, Progress.class);
    } catch (NoSuchMethodException e) {
      throw new LinkageError(e.getMessage(), e);
    }
    Operation operation = Objects.requireNonNull(Operations.of(sendTree));
    Object[] arguments = {path, OutputStream.nullOutputStream(), progress};
    return new RemoteCall(stalls, operation, arguments, damages).read();
  }

  private static @Nullable Method localMethod(Method method) {
    for (Method candidate : LocalFileOperations.class.getDeclaredMethods()) {
      if (!Modifier.isPrivate(candidate.getModifiers())
          && candidate.getName().equals(method.getName())
          && Arrays.equals(candidate.getParameterTypes(), method.getParameterTypes())) {
        return candidate;
      }
    }
    return null;
  }

  /** Runs an unlisted method, whose default implementation may use listed ones. */
  private static @Nullable Object invokeDefault(
      Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
    if (method.isDefault()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    LibraryException refusal = new LibraryException(LocalServices.REFUSAL);
    if (Arrays.asList(method.getExceptionTypes()).contains(IOException.class)) {
      throw refusal;
    }
    throw new UncheckedIOException(refusal);
  }
}
