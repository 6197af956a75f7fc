package io.intarsia.library.boot;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.WritableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A disk that reports its reads to a recorder. */
public class RecordedDisk extends ForwardingSource {
  private final ByteSource disk;
  private final BootRecorder recorder;

  private RecordedDisk(ByteSource disk, BootRecorder recorder) {
    super(disk);
    this.disk = disk;
    this.recorder = recorder;
  }

  /** Wraps a disk. The result is writable if the disk is. */
  public static ByteSource of(ByteSource disk, BootRecorder recorder) {
    return disk instanceof WritableDisk writable
        ? new Writable(writable, recorder)
        : new RecordedDisk(disk, recorder);
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    recorder.read(offset, length, System.nanoTime());
    disk.read(offset, target, targetOffset, length);
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    recorder.read(offset, target.remaining(), System.nanoTime());
    disk.read(offset, target);
  }

  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    recorder.noteCopy();
    return disk.seek(data, offset, end);
  }

  @Override
  public void close() throws IOException {
    recorder.close();
    disk.close();
  }

  private static final class Writable extends RecordedDisk implements WritableDisk {
    private final WritableDisk disk;

    Writable(WritableDisk disk, BootRecorder recorder) {
      super(disk, recorder);
      this.disk = disk;
    }

    @Override
    public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
      super.recorder.writes();
      disk.write(offset, source, sourceOffset, length);
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
      super.recorder.writes();
      disk.write(offset, source);
    }

    @Override
    public void zero(long offset, long length) throws IOException {
      disk.zero(offset, length);
    }

    @Override
    public void flush() throws IOException {
      super.recorder.flushes();
      disk.flush();
      super.recorder.flushes();
    }
  }
}
