package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.CoarseRanges;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.PackedRanges;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.ChangesToOwnBase;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A local machine that the peer reads ({@link SentMachine}). */
public final class OfferedMachine {
  private final GivenMachine machine;
  private final List<SentMachine.File> files = new ArrayList<>();
  private final List<SentMachine.Disk> disks = new ArrayList<>();
  private final List<ByteSource> parts = new ArrayList<>();
  private final List<ByteSource> sentBytes = new ArrayList<>();
  private int changedLeft = SentMachine.MAX_RANGES;

  private OfferedMachine(GivenMachine machine) {
    this.machine = machine;
  }

  /**
   * Collects the changed and allocated ranges of the disks without reading their data.
   *
   * @throws LibraryException if they exceed the protocol's limits
   */
  public static OfferedMachine of(GivenMachine machine) throws IOException {
    machine.requireBounds();
    OfferedMachine offered = new OfferedMachine(machine);
    for (Attachment file : machine.files()) {
      offered.files.add(new SentMachine.File(file.name(), file.bytes().length));
      offered.parts.add(new MemorySource(file.name(), file.bytes()));
    }
    for (GivenMachine.Disk disk : machine.disks()) {
      offered.add(disk);
    }
    offered.parts.addAll(offered.sentBytes);
    return offered;
  }

  /** Whether a file is larger than a configuration file may be, as a kernel is. */
  public boolean hasLargeFile() {
    return files.stream().anyMatch(file -> file.size() > Attachment.MAX_BYTES);
  }

  /** Offers the machine to the peer. Its disks are never closed. */
  public OfferedFiles offer(Wire wire) throws IOException {
    wire.send(SentMachine.MESSAGE, new SentMachine(disks, files, machine.base()));
    return OfferedFiles.offer(wire, JoinedDisks.of(parts));
  }

  private void add(GivenMachine.Disk disk) throws IOException {
    ByteSource bytes = disk.bytes();
    GivenMachine.Changes changes = disk.changes();
    RangeList changed = new RangeList();
    if (changes == null) {
      changed.add(0, bytes.size());
    } else if (changes.ranges() instanceof ChangesToOwnBase) {
      throw new LibraryException("a server needs one base for all disks of a VM");
    } else {
      list(changes.ranges(), bytes, changed);
    }
    changedLeft -= changed.count();
    RangeList data = data(bytes, changed);
    disks.add(
        new SentMachine.Disk(
            bytes.description(),
            bytes.size(),
            disk.sectorBytes(),
            changes == null ? null : changes.baseDisk(),
            changed.count(),
            data.count()));
    parts.add(table(changed));
    parts.add(table(data));
    sentBytes.add(new Packed(bytes, new PackedRanges(SentMachine.sent(changed, data))));
  }

  private void list(ChangedRanges changes, ByteSource disk, RangeList into) throws IOException {
    for (long pos = changes.nextChanged(0); pos < disk.size(); ) {
      long same = Math.min(disk.size(), changes.nextSame(pos));
      into.add(pos, same);
      if (into.count() > changedLeft - machine.disks().size()) {
        throw new LibraryException(
            disk.description()
                + " has too many separate changes for an incremental transfer to a server; make a"
                + " full backup instead");
      }
      pos = changes.nextChanged(same);
    }
  }

  /** Covers all data in the changed ranges. */
  private RangeList data(ByteSource disk, RangeList changed) throws IOException {
    CoarseRanges data = new CoarseRanges(SentMachine.MAX_RANGES / machine.disks().size());
    for (long pos = changed.next(0, disk.size()); pos < disk.size(); ) {
      long end = Math.min(disk.size(), changed.nextOutside(pos)); // an overlay's base may be remote
      long start = disk.seek(true, pos, end);
      long hole = start < end ? disk.seek(false, start, end) : start;
      changed.visit(start, hole, data::add);
      pos = changed.next(hole, disk.size());
    }
    return data.list();
  }

  private static ByteSource table(RangeList ranges) {
    ByteBuffer table = ByteBuffer.allocate(ranges.count() * SentMachine.RANGE_BYTES);
    for (int i = 0; i < ranges.count(); i++) {
      table.putLong(ranges.from(i)).putLong(ranges.to(i));
    }
    return new MemorySource("ranges", table.array());
  }

  /** Exposes only the given ranges of a disk. Closing it leaves the disk open. */
  private record Packed(ByteSource disk, PackedRanges ranges) implements ByteSource {
    @Override
    public long size() {
      return ranges.size();
    }

    @Override
    public String description() {
      return disk.description();
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      Ranges.check(this, offset, length);
      ranges.visit(offset, length, (from, at, n) -> disk.read(from, target, targetOffset + at, n));
    }

    @Override
    public void close() {}
  }
}
