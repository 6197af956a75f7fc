package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What one disk may contain after a crash: in each block, the flushed data or any later write. */
final class GuestWrites {
  private static final int BYTES = SimulatedVm.BLOCK_BYTES;

  private final byte[] flushed;
  private final List<Write> unflushed = new ArrayList<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Write(int offset, byte[] bytes) {
    boolean explains(byte[] disk, int at) {
      int from = at - offset;
      return from >= 0
          && from < bytes.length
          && Arrays.equals(bytes, from, from + BYTES, disk, at, at + BYTES);
    }
  }

  GuestWrites(byte[] flushed) {
    this.flushed = flushed.clone();
  }

  /** Call this before the write is sent. */
  void add(int offset, byte[] bytes) {
    unflushed.add(new Write(offset, bytes));
  }

  boolean isFlushed() {
    return unflushed.isEmpty();
  }

  void setFlushed() {
    for (Write write : unflushed) {
      System.arraycopy(write.bytes, 0, flushed, write.offset, write.bytes.length);
    }
    unflushed.clear();
  }

  void assertSurvivedIn(String name, byte[] disk) {
    List<Integer> wrong = new ArrayList<>();
    for (int block = 0; block < flushed.length / BYTES; block++) {
      int at = block * BYTES;
      if (!Arrays.equals(flushed, at, at + BYTES, disk, at, at + BYTES)
          && unflushed.stream().noneMatch(write -> write.explains(disk, at))) {
        wrong.add(block);
      }
    }
    assertThat(wrong).as("the blocks of %s that lack their last flushed write", name).isEmpty();
  }
}
