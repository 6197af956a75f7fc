package io.intarsia.bytes.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** Notices the end of a connection without reading its remaining input. Thread-safe. */
public final class SocketHangUp {
  private static final short POLLRDHUP = 0x2000;

  /** The layout of {@code struct pollfd}. */
  private static final int POLLFD_BYTES = 8;

  private static final int EVENTS_OFFSET = 4;

  private final SocketChannel channel;
  private volatile @Nullable Integer descriptor;

  /** Linked on first use, which most servers never reach. */
  private static final class Native {
    static final MethodHandle POLL =
        Linker.nativeLinker()
            .downcallHandle(
                LibC.POLL.address(), FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
  }

  public SocketHangUp(SocketChannel channel) {
    this.channel = channel;
  }

  /** Whether the peer has stopped sending, or the socket has failed or been closed. */
  public boolean hasHappened() {
    try {
      Integer known = descriptor;
      if (known == null) {
        known = SocketPeers.descriptor(channel);
        descriptor = known;
      }
      return hasEvent(known) || !channel.isOpen(); // last, because descriptors are reused
    } catch (IOException e) {
      return !channel.isOpen(); // it was closed, or /proc is not mounted
    }
  }

  /** Errors and full hang-ups are reported without being requested. */
  private static boolean hasEvent(int descriptor) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry = arena.allocate(POLLFD_BYTES, Integer.BYTES);
      entry.set(JAVA_INT, 0, descriptor);
      entry.set(JAVA_SHORT, EVENTS_OFFSET, POLLRDHUP);
      return (int) Native.POLL.invokeExact(entry, 1L, 0) > 0;
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a native call", e);
    }
  }
}
