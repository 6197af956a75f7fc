package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CopiedRangesTest {
  private static final long MIB = 1 << 20;

  private final CopiedRanges ranges = new CopiedRanges();

  private void query(long offset, long length, long extentLength) {
    ranges.answered(
        new Request(Protocol.CMD_FLAG_REQ_ONE, Protocol.CMD_BLOCK_STATUS, 0, offset, length),
        offset + extentLength);
  }

  private boolean isCopy(long offset, long length) {
    return ranges.copyOf(new Request(0, Protocol.CMD_READ, 0, offset, length)) != null;
  }

  @Test
  void separatesABlockJobFromItsGuest() {
    query(0, 2000 * MIB, 2000 * MIB);
    for (long at = 0; at < 400 * MIB; at += MIB) {
      if (at % (4 * MIB) == 0) {
        query(at, 4 * MIB, 4 * MIB);
      }
      assertThat(isCopy(at + 50 * MIB, MIB)).as("the guest reads a file").isFalse();
      assertThat(isCopy(at, MIB)).isTrue();
    }
  }

  @Test
  void countsAShortQueryOnlyAsTheRestOfALongOne() {
    query(9 * MIB, 4096, 4096);
    assertThat(isCopy(9 * MIB, 4096)).isFalse();
    query(0, 4 * MIB, 4 * MIB - 4096);
    query(4 * MIB - 4096, 4096, 4096);
    assertThat(isCopy(4 * MIB - 4096, 4096)).isTrue();
  }
}
