package io.intarsia.nbd;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The socket that systemd hands to a service which it starts for the first client. It arrives as
 * descriptor 3; the JDK takes over sockets only from standard input, so it is put there.
 *
 * <p>Whoever closes it closes standard output and error, too: the JDK does so. It is left to the
 * end of the process.
 */
public final class SystemdSocket {
  private static final int FIRST = 3;

  private SystemdSocket() {}

  /**
   * Takes the socket over.
   *
   * @return null if the process got none
   */
  public static @Nullable ServerSocketChannel take(Map<String, String> environment)
      throws IOException {
    String process = Long.toString(ProcessHandle.current().pid());
    if (!process.equals(environment.get("LISTEN_PID"))) {
      return null;
    }
    if (!"1".equals(environment.get("LISTEN_FDS"))) {
      throw new IOException("systemd passed several sockets, but the service supports only one");
    }
    moveToStandardInput();
    if (System.inheritedChannel() instanceof ServerSocketChannel listener) {
      return listener;
    }
    throw new IOException("the socket passed by systemd is not a listening stream socket");
  }

  private static void moveToStandardInput() {
    Linker linker = Linker.nativeLinker();
    MethodHandle dup2 =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("dup2"),
            FunctionDescriptor.of(
                ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    try {
      int _ = (int) dup2.invokeExact(FIRST, 0);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("a native call cannot throw", e);
    }
  }
}
