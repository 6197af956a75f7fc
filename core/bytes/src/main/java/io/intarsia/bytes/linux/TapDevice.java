package io.intarsia.bytes.linux;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Reference;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An Ethernet interface in a new network namespace, whose frames this process reads and writes. One
 * thread reads and closes it; any thread may write.
 */
public final class TapDevice implements Closeable {
  private static final Path TUN = Path.of("/dev/net/tun");
  private static final Path OWN_NAMESPACE = Path.of("/proc/thread-self/ns/net");

  private static final int CLONE_NEWNET = 0x40000000;
  private static final int TUNSETIFF = 0x400454ca;
  private static final short IFF_TAP_NO_PI = 0x1002;
  private static final int IFREQ_BYTES = 40;
  private static final int IFREQ_FLAGS = 16;
  private static final short POLLIN = 1;
  private static final int MAX_FRAME_BYTES = 1 << 16;

  private final MemorySegment poll = Arena.ofAuto().allocate(8, Integer.BYTES);
  private final MemorySegment received = Arena.ofAuto().allocate(MAX_FRAME_BYTES);
  private final MemorySegment sent = Arena.ofAuto().allocate(MAX_FRAME_BYTES);
  private final int device;
  private final int namespace;
  private boolean closed;

  private TapDevice(int device, int namespace) {
    this.device = device;
    this.namespace = namespace;
    poll.set(ValueLayout.JAVA_INT, 0, device);
    poll.set(ValueLayout.JAVA_SHORT, Integer.BYTES, POLLIN);
  }

  /**
   * Moves the calling thread to the new namespace for good. It should then end without starting
   * another thread, which would inherit the namespace.
   */
  public static TapDevice inNewNamespace(String name) throws IOException {
    long result = Linux.call(LibC.UNSHARE, CLONE_NEWNET, 0, 0, 0, true);
    if (result < 0) {
      throw new IOException("unshare: " + Linux.strerror((int) -result));
    }
    int device = open(TUN, Linux.O_RDWR | Linux.O_NONBLOCK);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
      request.setString(0, name);
      request.set(ValueLayout.JAVA_SHORT, IFREQ_FLAGS, IFF_TAP_NO_PI);
      result = Linux.call(LibC.IOCTL, device, TUNSETIFF, request.address(), 0, true);
      if (result < 0) {
        throw Linux.failure(TUN, result);
      }
      return new TapDevice(device, open(OWN_NAMESPACE, 0));
    } catch (IOException e) {
      Linux.close(device);
      throw e;
    }
  }

  private static int open(Path path, int flags) throws IOException {
    int descriptor = Linux.open(path, flags);
    if (descriptor < 0) {
      throw Linux.failure(path, descriptor);
    }
    return descriptor;
  }

  /** The file through which other processes enter the namespace. */
  public Path namespace() {
    return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + namespace);
  }

  /** Returns null if no frame has arrived in time. */
  public byte @Nullable [] read(int timeoutMillis) throws IOException {
    try {
      Linux.call(LibC.POLL, poll.address(), 1, timeoutMillis, 0, true);
      long length = Linux.call(LibC.READ, device, received.address(), MAX_FRAME_BYTES, 0, false);
      if (length == -Linux.EAGAIN) {
        return null;
      } else if (length < 0) {
        throw Linux.failure(TUN, length);
      }
      return received.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Like a network, loses a frame that the interface does not accept. */
  public synchronized void write(byte[] frame) {
    if (!closed && frame.length <= MAX_FRAME_BYTES) {
      sent.copyFrom(MemorySegment.ofArray(frame));
      Linux.call(LibC.WRITE, device, sent.address(), frame.length, 0, false);
    }
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      Linux.close(namespace);
      Linux.close(device);
    }
  }
}
