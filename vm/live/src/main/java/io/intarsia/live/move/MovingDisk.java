package io.intarsia.live.move;

import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.WritableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** A client's handle on an {@link IncomingDisk}. */
final class MovingDisk implements WritableDisk {
  private final IncomingDisk incoming;
  private final RequestGate gate;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /** Takes over one use of the disk. */
  MovingDisk(IncomingDisk incoming) {
    this.incoming = incoming;
    this.gate = incoming.gate();
  }

  @Override
  public long size() {
    return incoming.size();
  }

  @Override
  public String description() {
    return incoming.live().name();
  }

  /**
   * While another host uses the disk, only QEMU's look at the first sector is answered. A VM that
   * read more could later write from an outdated view.
   */
  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    gate.run(
        disk -> disk.read(offset, target, targetOffset, length),
        owner -> owner.read(offset, target, targetOffset, length),
        offset + length > OwnedImage.SECTOR_BYTES
            ? null
            : () ->
                System.arraycopy(
                    incoming.firstSector(), (int) offset, target, targetOffset, length));
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    WritableDisk local = gate.local();
    if (local == null) {
      WritableDisk.super.read(offset, target);
    } else {
      local.read(offset, target);
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    return seek(true, offset, size());
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return seek(false, offset, size());
  }

  /** Holes are known only once the disk is here. */
  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    WritableDisk local = gate.local();
    if (local == null) {
      return data ? offset : size();
    }
    return local.seek(data, offset, end);
  }

  @Override
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    gate.run(
        disk -> disk.write(offset, source, sourceOffset, length),
        owner -> owner.write(offset, source, sourceOffset, length),
        null);
    incoming.throttle().afterWrite(length);
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    WritableDisk local = gate.local();
    if (local == null) {
      WritableDisk.super.write(offset, source);
    } else {
      local.write(offset, source);
    }
  }

  @Override
  public void zero(long offset, long length) throws IOException {
    Ranges.check(this, offset, length);
    gate.run(disk -> disk.zero(offset, length), owner -> owner.zero(offset, length), null);
  }

  /** Forwarded writes are durable when they return. */
  @Override
  public void flush() throws IOException {
    WritableDisk local = gate.local();
    if (local != null) {
      local.flush();
    }
  }

  @Override
  public void close() throws IOException {
    if (!isClosed.getAndSet(true)) {
      incoming.leave();
    }
  }
}
