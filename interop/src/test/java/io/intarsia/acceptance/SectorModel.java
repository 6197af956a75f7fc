package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.fail;

import io.intarsia.bytes.LittleEndian;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What each sector of a disk may contain. A sector is filled with one 64-bit marker value. */
final class SectorModel {
  static final int SECTOR = 512;

  /** The last acknowledged request, and those that have failed since. */
  private final List<Set<Long>> current;

  /** The same at the last flush, and all requests since. */
  private final List<Set<Long>> afterPowerFailure;

  private long lastMarker;

  SectorModel(int size) {
    this.current = new ArrayList<>(Collections.nCopies(size / SECTOR, Set.of(0L)));
    this.afterPowerFailure = new ArrayList<>(current);
  }

  /** Sectors that differ from all earlier ones. */
  byte[] nextData(int length) {
    byte[] bytes = new byte[length];
    for (int at = 0; at < length; at += Long.BYTES) {
      LittleEndian.put64(bytes, at, lastMarker + 1 + at / SECTOR);
    }
    lastMarker += length / SECTOR;
    return bytes;
  }

  void acknowledged(int offset, byte[] bytes) {
    require(offset, bytes);
    allow(afterPowerFailure, offset, bytes);
  }

  void failed(int offset, byte[] bytes) {
    allow(current, offset, bytes);
    allow(afterPowerFailure, offset, bytes);
  }

  void flushed() {
    Collections.copy(afterPowerFailure, current);
  }

  void lostPower() {
    Collections.copy(current, afterPowerFailure);
  }

  void check(int offset, byte[] read) {
    for (int at = 0; at < read.length; at += SECTOR) {
      int sector = (offset + at) / SECTOR;
      int end = at + SECTOR;
      long marker = LittleEndian.i64(read, at);
      if (!Arrays.equals(read, at, end - Long.BYTES, read, at + Long.BYTES, end)) {
        fail("sector %d is torn", sector);
      }
      if (!current.get(sector).contains(marker)) {
        fail("sector %d has %d instead of one of %s", sector, marker, current.get(sector));
      }
    }
  }

  /** What the whole disk contains when it is opened must survive any later crash. */
  void checkRecovered(byte[] disk) {
    check(0, disk);
    require(0, disk);
    flushed();
  }

  private void require(int offset, byte[] bytes) {
    for (int at = 0; at < bytes.length; at += SECTOR) {
      current.set((offset + at) / SECTOR, Set.of(LittleEndian.i64(bytes, at)));
    }
  }

  private static void allow(List<Set<Long>> sectors, int offset, byte[] bytes) {
    for (int at = 0; at < bytes.length; at += SECTOR) {
      Set<Long> markers = new HashSet<>(sectors.get((offset + at) / SECTOR));
      markers.add(LittleEndian.i64(bytes, at));
      sectors.set((offset + at) / SECTOR, markers);
    }
  }
}
