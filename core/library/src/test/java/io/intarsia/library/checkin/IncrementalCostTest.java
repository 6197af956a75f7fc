package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the work of incremental check-ins with many small changes. */
@Tag("slow")
class IncrementalCostTest {
  private static final int BLOCK = 4096;
  private static final int CHUNK = 64 << 10;
  private static final int CHANGES = 60;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);

  private static final class CountingSource extends ForwardingSource {
    private final ByteSource disk;
    private final AtomicLong holeQueries = new AtomicLong();
    private final AtomicLong readBytes = new AtomicLong();

    CountingSource(ByteSource disk) {
      super(disk);
      this.disk = disk;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      readBytes.addAndGet(length);
      disk.read(offset, target, targetOffset, length);
    }

    @Override
    public long nextHole(long offset) throws IOException {
      holeQueries.incrementAndGet();
      return disk.nextHole(offset);
    }
  }

  @Test
  void scatteredChangesCauseNoHoleQueries() throws IOException {
    Files.write(directory.resolve("disk"), randomBytes(28 << 20));
    checkInChanges(false);
    checkInChanges(true);
  }

  @Test
  void scatteredChangesInALargeFileCauseNoHoleQueriesOrFullRead() throws IOException {
    Files.createDirectory(directory.resolve("tree"));
    Files.write(directory.resolve("tree/table"), randomBytes(36 << 20));
    Shell.run(directory, "truncate -s 48M disk; mke2fs -q -t ext4 -b 4096 -d tree disk");
    checkInChanges(false);
    checkInChanges(true);
  }

  private void checkInChanges(boolean asMachine) throws IOException {
    Path file = directory.resolve("disk");
    byte[] bytes = Files.readAllBytes(file);
    RangeList changed = new RangeList();
    for (int i = 0; i < CHANGES; i++) {
      int at = (12 << 20) + i * 4 * CHUNK;
      System.arraycopy(randomBytes(BLOCK), 0, bytes, at, BLOCK);
      changed.add(at, at + BLOCK);
    }
    CountingSource disk = new CountingSource(new MemorySource("disk", bytes));
    ChangedRanges ranges = ChangedRanges.of(changed, bytes.length);
    try (Library library = Libraries.create(directory.resolve("store-" + asMachine), CHUNK)) {
      String base = library.checkIn(CheckInRequest.of(file, "image"), Progress.none()).id();
      CheckInRequest request = CheckInRequest.builder("image").build();
      if (asMachine) {
        GivenMachine.Disk given =
            new GivenMachine.Disk(disk, 0, new GivenMachine.Changes(0, ranges));
        library.checkIn(
            new GivenMachine(List.of(given), List.of(), base), request, Progress.none());
      } else {
        library.checkIn(new ChangedDisk(disk, base, 0, ranges), request, Progress.none());
      }
      assertThat(disk.holeQueries).hasValue(0);
      assertThat(disk.readBytes).hasValueLessThan(2L * CHANGES * CHUNK);
      try (ByteSource stored = library.openDisk(ImageReference.parse("image"), 0)) {
        assertThat(Arrays.mismatch(stored.read(0, bytes.length), bytes)).isEqualTo(-1);
      }
    }
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
