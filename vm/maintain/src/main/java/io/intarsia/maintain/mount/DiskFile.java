package io.intarsia.maintain.mount;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.maintain.disk.PartUsage;
import java.io.IOException;

/** A whole disk as a raw file, which records the ranges that are written. Thread-safe. */
final class DiskFile implements FuseNode {
  /** Keeps memory in proportion to the changed ranges, not to the number of writes. */
  private static final int WRITES_PER_MERGE = 1 << 16;

  private final WritableDisk disk;
  private final Attributes attributes;
  private final PartUsage usage;
  private RangeCollector written = new RangeCollector();
  private long writes;

  /** The caller closes the disk. */
  DiskFile(WritableDisk disk, long inode, long uid, PartUsage usage) {
    this.disk = disk;
    this.attributes = new Attributes(inode, FileType.FILE, 0600, uid, 0, disk.size(), 0);
    this.usage = usage;
  }

  @Override
  public Attributes attributes() {
    return attributes;
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  /** A program that has truncated a file does not write its zeros, so old data would remain. */
  @Override
  public boolean ignoresTruncation() {
    return false;
  }

  @Override
  public ByteSource open() {
    usage.opened();
    return new Handle();
  }

  synchronized RangeList written() {
    return written.list();
  }

  private synchronized void addWrite(long offset, long length) throws IOException {
    written.add(offset, offset + length);
    if (++writes % WRITES_PER_MERGE == 0) {
      RangeList merged = written.list();
      written = new RangeCollector();
      written.add(merged);
    }
  }

  private final class Handle extends ForwardingSource implements WritableDisk {
    Handle() {
      super(disk);
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      disk.read(offset, target, targetOffset, length);
    }

    @Override
    public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
      addWrite(offset, length);
      disk.write(offset, source, sourceOffset, length);
    }

    @Override
    public void zero(long offset, long length) throws IOException {
      addWrite(offset, length);
      disk.zero(offset, length);
    }

    @Override
    public void flush() throws IOException {
      disk.flush();
    }

    @Override
    public void close() {
      usage.closed();
    }
  }
}
