package io.intarsia.remote.protocol;

import io.intarsia.bytes.BlockReadAhead;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PackedRanges;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the machine that the peer offers ({@link SentMachine}). */
public final class RemoteMachine {
  /** Changes up to this size fit in the cache, and are fetched at once to save round trips. */
  private static final int MAX_PREFETCHED_BYTES = 16 << 20;

  private final ByteSource file;
  private final BlockReadAhead bytes;

  /** Where the next part of the file begins. */
  private long position;

  private RemoteMachine(ByteSource file) {
    this.file = file;
    this.bytes = BlockReadAhead.inBatches(file.size(), this::fetch);
  }

  /** The machine that the peer offers in its next messages. */
  public static GivenMachine of(Wire wire) throws IOException {
    if (!SentMachine.MESSAGE.equals(wire.next())
        || !(wire.value(SentMachine.class) instanceof SentMachine sent)) {
      throw new MalformedMessageException("protocol error: missing VM description");
    }
    sent.requireBounds();
    return new RemoteMachine(new RemoteFiles(wire).disk(() -> {})).machine(sent);
  }

  /** Waits for the reply, because no request may be pending when the call ends. */
  private CompletableFuture<byte[]> fetch(long offset, int length) {
    try {
      return CompletableFuture.completedFuture(file.read(offset, length));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private GivenMachine machine(SentMachine sent) throws IOException {
    if (sent.base() != null && file.size() <= MAX_PREFETCHED_BYTES) {
      bytes.read(0, new byte[(int) file.size()], 0, (int) file.size());
    }
    List<Attachment> files = new ArrayList<>();
    for (SentMachine.File each : sent.files()) {
      if (each.size() > Math.max(Attachment.MAX_BYTES, Budget.capacity() / 2)) {
        throw new LibraryException("the server has too little memory for the VM's boot files");
      }
      files.add(new Attachment(each.name(), next(each.size())));
    }
    List<RangeList> changed = new ArrayList<>();
    List<RangeList> data = new ArrayList<>();
    for (SentMachine.Disk disk : sent.disks()) {
      changed.add(ranges(disk.changedRanges(), disk.size()));
      data.add(SentMachine.sent(changed.getLast(), ranges(disk.dataRanges(), disk.size())));
    }
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (int i = 0; i < data.size(); i++) {
      SentMachine.Disk disk = sent.disks().get(i);
      Integer base = disk.baseDisk();
      ChangedRanges changes = ChangedRanges.of(changed.get(i), disk.size());
      long start = skip(data.get(i).bytes());
      disks.add(
          new GivenMachine.Disk(
              new Disk(disk, data.get(i), (at, to, from, n) -> bytes.read(start + at, to, from, n)),
              disk.sectorBytes(),
              base == null ? null : new GivenMachine.Changes(base, changes)));
    }
    return new GivenMachine(disks, files, sent.base());
  }

  private RangeList ranges(int count, long diskBytes) throws IOException {
    ByteBuffer table = ByteBuffer.wrap(next(count * SentMachine.RANGE_BYTES));
    RangeList ranges = new RangeList();
    for (long end = 0; table.hasRemaining(); ) {
      long from = table.getLong();
      long to = table.getLong();
      if (from < end || to <= from || to > diskBytes) {
        throw new MalformedMessageException(
            "protocol error: unsorted or out-of-bounds disk ranges");
      }
      ranges.add(from, to);
      end = to;
    }
    return ranges;
  }

  private byte[] next(int length) throws IOException {
    long start = skip(length);
    byte[] part = new byte[length];
    bytes.read(start, part, 0, length);
    return part;
  }

  /** Skips the next part of the file and returns its start offset. */
  private long skip(long length) throws MalformedMessageException {
    if (position + length > file.size()) {
      throw new MalformedMessageException("protocol error: a VM's configuration file is truncated");
    }
    position += length;
    return position - length;
  }

  /** A disk that reads as zeros outside the transferred ranges. */
  private record Disk(
      SentMachine.Disk sent, RangeList data, PackedRanges packedRanges, PackedRanges.Reader packed)
      implements ByteSource {
    Disk(SentMachine.Disk sent, RangeList data, PackedRanges.Reader packed) {
      this(sent, data, new PackedRanges(data), packed);
    }

    @Override
    public long size() {
      return sent.size();
    }

    @Override
    public String description() {
      return sent.description();
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      Ranges.check(this, offset, length);
      packedRanges.unpack(packed, offset, target, targetOffset, length);
    }

    @Override
    public long nextData(long offset) {
      return data.next(offset, size());
    }

    @Override
    public long nextHole(long offset) {
      return Math.min(size(), data.nextOutside(offset));
    }

    @Override
    public void close() {}
  }
}
