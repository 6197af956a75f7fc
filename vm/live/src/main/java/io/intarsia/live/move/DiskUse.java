package io.intarsia.live.move;

import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.WritableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which hosts have a live image open through this node, and when each last wrote. Thread-safe. */
final class DiskUse {
  private final Set<Handle> open = ConcurrentHashMap.newKeySet();
  private final Map<String, LastWrite> lastWrites = new ConcurrentHashMap<>();

  private static final class LastWrite {
    volatile boolean exists;
    volatile long nanos;
  }

  /** Takes ownership of a disk that was opened for a host's clients. */
  WritableDisk track(String host, WritableDisk disk) {
    Handle handle = new Handle(host, disk, lastWrites.computeIfAbsent(host, _ -> new LastWrite()));
    open.add(handle);
    return handle;
  }

  boolean isOpenFor(String host) {
    return open.stream().anyMatch(handle -> handle.host.equals(host));
  }

  /** Whether any host but this one has begun a write since a {@link System#nanoTime}. */
  boolean hasOtherWritten(String host, long sinceNanos) {
    return lastWrites.entrySet().stream()
        .filter(entry -> !entry.getKey().equals(host))
        .map(Map.Entry::getValue)
        .anyMatch(write -> write.exists && write.nanos - sinceNanos > 0);
  }

  private final class Handle extends ForwardingSource implements WritableDisk {
    private final String host;
    private final WritableDisk disk;
    private final LastWrite lastWrite;

    Handle(String host, WritableDisk disk, LastWrite lastWrite) {
      super(disk);
      this.host = host;
      this.disk = disk;
      this.lastWrite = lastWrite;
    }

    private WritableDisk writing() {
      lastWrite.nanos = System.nanoTime();
      lastWrite.exists = true;
      return disk;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      disk.read(offset, target, targetOffset, length);
    }

    @Override
    public void read(long offset, ByteBuffer target) throws IOException {
      disk.read(offset, target);
    }

    @Override
    public long seek(boolean data, long offset, long end) throws IOException {
      return disk.seek(data, offset, end);
    }

    @Override
    public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
      writing().write(offset, source, sourceOffset, length);
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
      writing().write(offset, source);
    }

    @Override
    public void zero(long offset, long length) throws IOException {
      writing().zero(offset, length);
    }

    @Override
    public void flush() throws IOException {
      disk.flush();
    }

    @Override
    public void close() throws IOException {
      try {
        disk.close();
      } finally {
        open.remove(this);
      }
    }
  }
}
