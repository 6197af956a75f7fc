package io.intarsia.live;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.live.journal.FlushJournal;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.atomic.AtomicBoolean;

final class SharedDisk implements WritableDisk {
  private final OpenImage image;
  private final WriteAllowance allowance;
  private final AtomicBoolean closed = new AtomicBoolean();

  SharedDisk(OpenImage image, WriteAllowance allowance) {
    this.image = image;
    this.allowance = allowance;
    image.addHandles(1);
  }

  LayeredDisk disk() throws ClosedChannelException {
    if (closed.get()) {
      throw new ClosedChannelException();
    }
    return image.disk();
  }

  @Override
  public long size() {
    return image.disk().size();
  }

  @Override
  public String description() {
    return image.disk().description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    disk().read(offset, target, targetOffset, length);
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    disk().read(offset, target);
  }

  @Override
  public long nextData(long offset) throws IOException {
    return disk().nextData(offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return disk().nextHole(offset);
  }

  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    return disk().seek(data, offset, end);
  }

  @Override
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    write(offset, ByteBuffer.wrap(source, sourceOffset, length));
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    if (image.live().home() != null) { // only a commit to a cluster frees space on this host
      allowance.take(source.remaining());
    }
    LayeredDisk disk = disk();
    FlushJournal journal = image.journal();
    if (journal == null) {
      disk.write(offset, source);
    } else {
      journal.change(offset, source.remaining(), false, () -> disk.write(offset, source));
    }
  }

  @Override
  public void zero(long offset, long length) throws IOException {
    LayeredDisk disk = disk();
    FlushJournal journal = image.journal();
    if (journal == null) {
      disk.zero(offset, length);
    } else {
      journal.change(offset, length, true, () -> disk.zero(offset, length));
    }
  }

  @Override
  public void flush() throws IOException {
    LayeredDisk disk = disk();
    FlushJournal journal = image.journal();
    if (journal == null) {
      disk.flush();
    } else {
      journal.flush();
    }
  }

  /** See {@link OpenImage#setTemporary}. */
  void setTemporary(boolean isTemporary) {
    image.setTemporary(isTemporary);
  }

  /** Closing twice does nothing. */
  @Override
  public void close() throws IOException {
    if (!closed.getAndSet(true)) {
      image.addHandles(-1);
      image.leave();
    }
  }
}
