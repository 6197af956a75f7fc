package io.intarsia.library.checkout;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.mapped.DataBlocks;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Checks out a version from a remote library by reading its disks. */
public record ClientCheckOut(CheckOutRequest request, Progress progress) {
  private static final int MAX_READ_HOLE_BYTES = 32 << 10;

  /** Writes to the request's file, else to {@code out}. Unstated sector sizes are 0. */
  public CheckOutResult run(
      VersionDisks version,
      List<Integer> sectorBytes,
      @Nullable VersionDisks backing,
      OutputStream out)
      throws IOException {
    CheckOut.requireFormat(request);
    Integer only = request.disk();
    List<Outgoing> disks = new ArrayList<>();
    try {
      for (int i = only == null ? 0 : only; i < (only == null ? version.count() : only + 1); i++) {
        ByteSource disk = version.open(i);
        disks.add(new Outgoing(i, disk, i < sectorBytes.size() ? sectorBytes.get(i) : 0));
      }
      CheckOutResult result =
          new DiskFiles(request, progress).write(version.name(), disks, backing, out);
      progress.end();
      return result;
    } finally {
      for (Outgoing disk : disks) {
        disk.source.close();
      }
    }
  }

  private record Piece(long offset, byte[] bytes) {}

  private final class Outgoing implements OutgoingDisk {
    private final int number;
    private final ByteSource source;
    private final int sectorBytes;

    Outgoing(int number, ByteSource source, int sectorBytes) {
      this.number = number;
      this.source = source;
      this.sectorBytes = sectorBytes;
    }

    @Override
    public int number() {
      return number;
    }

    @Override
    public long size() {
      return source.size();
    }

    @Override
    public GuestSectors sectors() throws IOException {
      return new GuestSectors(
          sectorBytes != 0 ? sectorBytes : PartitionTables.read(source).sectorBytes());
    }

    @Override
    public ByteSource open() throws IOException {
      return source.slice("", 0, source.size());
    }

    @Override
    public void addTo(DataBlocks data) throws IOException {
      visitData(0, size(), (from, to) -> data.add(from, to - from));
    }

    /** Visits the data ranges between two offsets, skipping holes. */
    private void visitData(long start, long end, RangeList.Visitor visitor) throws IOException {
      long from = source.nextData(start);
      while (from < end) {
        long to = Math.min(end, source.nextHole(from));
        visitor.range(from, to);
        from = to < end ? source.nextData(to) : end;
      }
    }

    @Override
    public long copy(DiskSink sink, LongConsumer begin) throws IOException {
      long[] dataBytes = {0};
      visitData(0, size(), (from, to) -> dataBytes[0] += to - from);
      begin.accept(sink.wantsZeros() ? size() : dataBytes[0]);
      new DiskSteps<List<Piece>>(
              sink.wantsZeros() ? this::wholeStep : this::pieces, pieces -> write(pieces, sink))
          .run(size(), sink.wantsZeros() ? from -> from : source::nextData);
      return dataBytes[0];
    }

    private List<Piece> wholeStep(long start, int length) throws IOException {
      return List.of(new Piece(start, source.read(start, length)));
    }

    /** Reads across small holes. Most files end in one, and each read takes a round trip. */
    private List<Piece> pieces(long start, int length) throws IOException {
      RangeList data = new RangeList();
      visitData(start, start + length, data::add);
      List<Piece> pieces = new ArrayList<>();
      for (int first = 0; first < data.count(); ) {
        int end = first + 1;
        while (end < data.count() && data.from(end) - data.to(end - 1) <= MAX_READ_HOLE_BYTES) {
          end++;
        }
        long from = data.from(first);
        byte[] bytes = source.read(from, (int) (data.to(end - 1) - from));
        for (; first < end; first++) {
          long to = data.to(first);
          byte[] part =
              Arrays.copyOfRange(bytes, (int) (data.from(first) - from), (int) (to - from));
          pieces.add(new Piece(data.from(first), part));
        }
      }
      return pieces;
    }

    private void write(List<Piece> pieces, DiskSink sink) throws IOException {
      for (Piece piece : pieces) {
        sink.write(piece.offset, piece.bytes, 0, piece.bytes.length);
        progress.advance(piece.bytes.length);
      }
    }

    @Override
    public void stream(OutputStream out) throws IOException {
      new DiskSteps<byte[]>(
              source::read,
              step -> {
                out.write(step);
                progress.advance(step.length);
              })
          .run(size(), from -> from);
      out.flush();
    }
  }
}
