package io.intarsia.nbd;

import io.intarsia.bytes.linux.LibC;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The socket from systemd's socket activation. It arrives as descriptor 3 and is moved to standard
 * input, the only place where the JDK inherits sockets. It is never closed, because the JDK would
 * then also close standard output and error.
 */
public final class SystemdSocket {
  private static final int LISTEN_FDS_START = 3;

  private SystemdSocket() {}

  /** Returns null if the process was not given a socket. */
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
    MethodHandle dup2 =
        Linker.nativeLinker()
            .downcallHandle(
                LibC.DUP2.address(),
                FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    try {
      int _ = (int) dup2.invokeExact(LISTEN_FDS_START, 0);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a native call", e);
    }
  }
}
