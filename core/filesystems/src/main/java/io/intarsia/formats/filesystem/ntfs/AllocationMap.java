package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.FileSystem.RangeVisitor;
import java.io.IOException;

/** The free clusters, trusted only if $MFT is intact and each mapped cluster is allocated once. */
final class AllocationMap {
  private final Mft mft;
  private final Volume volume;
  private final ClusterBitmap bitmap;
  private long used;

  private AllocationMap(Mft mft) throws IOException {
    this.mft = mft;
    this.volume = mft.volume();
    this.bitmap = ClusterBitmap.read(mft);
  }

  static void freeSpace(Mft mft, VolumeState state, RangeVisitor visitor) throws IOException {
    Volume volume = mft.volume();
    if (!state.problems().isEmpty()) {
      throw volume.freeSpaceUnknown(state.problems().getFirst());
    }
    if (!volume.isWhole() || volume.boot().offset() != 0 || mft.mirrorUsed()) {
      throw volume.freeSpaceUnknown("the volume is truncated or damaged");
    }
    AllocationMap map = new AllocationMap(mft);
    map.checkBootSectors();
    map.checkRecords();
    map.bitmap.visitFree(visitor);
  }

  /** The copy usually lies past the last cluster. */
  private void checkBootSectors() throws IOException {
    long copy = (volume.source().size() - 1) / volume.clusterSize();
    requireInUse(0, 1);
    BootSector found = BootSector.findCopy(volume.source());
    if (found != null && volume.holds(copy, 1)) {
      requireInUse(copy, 1);
    }
    long mirror = volume.boot().mirrorCluster();
    requireInUse(mirror, 1);
  }

  private void requireInUse(long first, long count) throws IOException {
    if (!bitmap.isInUse(first, count)) {
      throw volume.freeSpaceUnknown("cluster " + first + " is marked free");
    }
  }

  private void checkRecords() throws IOException {
    for (long number = 0; number < mft.count(); number++) {
      if (mft.isBlank(number)) {
        continue;
      }
      byte[] record = mft.record(number);
      if ((LittleEndian.u16(record, FILE_FLAGS) & FILE_IN_USE) != 0) {
        for (Attribute attribute : FileRecord.attributesOf(volume, record, number)) {
          if (!attribute.isResident()) {
            checkRuns(attribute);
          }
        }
      }
    }
  }

  private void checkRuns(Attribute attribute) throws IOException {
    Runs runs = Runs.ofPiece(volume, attribute);
    if (attribute.lowestVcn() == 0) {
      Stream.checkSizes(volume, attribute);
    }
    boolean empty = runs.end() == 0 && attribute.highestVcn() == 0;
    if (!empty && attribute.lowestVcn() + runs.end() - 1 != attribute.highestVcn()) {
      throw volume.freeSpaceUnknown("a run list is too short");
    }
    used += runs.allocated();
    if (!volume.holds(0, used)) {
      throw volume.freeSpaceUnknown("clusters are cross-linked");
    }
    for (int run = 0; run < runs.count(); run++) {
      if (runs.lcn(run) != Runs.SPARSE) {
        requireInUse(runs.lcn(run), runs.length(run));
      }
    }
  }
}
