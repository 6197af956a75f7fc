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
import io.intarsia.library.reference.PathReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After many changes, unchanged data is read from a near disk instead of the store. */
@Tag("slow")
class NearDiskTest {
  private static final int PAGE = 4096;

  @TempDir private Path directory;
  private Library library;
  private byte[] disk;
  private int file;
  private String base;
  private boolean wasDirect;
  private final AtomicLong readBytes = new AtomicLong();

  private final class FakeNearDisk extends ForwardingSource implements NearDisk {
    FakeNearDisk() {
      super(new MemorySource("disk", disk));
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) {
      readBytes.addAndGet(length);
      System.arraycopy(disk, (int) offset, target, targetOffset, length);
    }

    @Override
    public boolean isRemote() {
      return true;
    }

    @Override
    public ByteSource direct(IntSupplier cacheBytes) {
      wasDirect = true;
      return this;
    }
  }

  /** Without flex_bg, the file is a single extent. */
  @BeforeEach
  void storeFirstVersion() throws IOException {
    Shell.run(
        directory,
        """
        mkdir tree; { echo start of file; seq 1 200000; } > tree/file
        mke2fs -q -t ext4 -b 4096 -O ^has_journal,^flex_bg -d tree disk 8M
        """);
    disk = Files.readAllBytes(directory.resolve("disk"));
    file = new String(disk, StandardCharsets.ISO_8859_1).indexOf("start of file");
    library = Libraries.create(directory.resolve("store"), 1 << 16);
    base =
        library.checkIn(CheckInRequest.of(directory.resolve("disk"), "vm"), Progress.none()).id();
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  /** Changes pages in the first half of the file, and backs up the disk. */
  private String backUp(int pages) throws IOException {
    RangeList changed = new RangeList();
    for (int i = 0; i < pages; i++) {
      int at = file + (20 + 2 * i) * PAGE;
      disk[at]++;
      changed.add(at, (long) at + PAGE);
    }
    return backUp(changed);
  }

  private String backUp(RangeList changed) throws IOException {
    var changes = new GivenMachine.Changes(0, ChangedRanges.of(changed, disk.length));
    var machine =
        new GivenMachine(
            List.of(new GivenMachine.Disk(new FakeNearDisk(), 512, changes)), List.of(), base);
    var request = CheckInRequest.builder("vm").build();
    return library.checkIn(machine, request, Progress.none()).id();
  }

  @Test
  void readsUnchangedDataDirectlyOnlyAfterManyChanges() throws IOException {
    for (int pages : new int[] {31, 32}) {
      base = backUp(pages);
      assertThat(wasDirect).isEqualTo(pages == 32);
      try (ByteSource stored = library.openDisk(base, 0)) {
        assertThat(stored.read(0, disk.length)).isEqualTo(disk);
      }
    }
  }

  /** With 32 changed pages, too much of the file is unchanged to hash it. */
  @ParameterizedTest
  @CsvSource({"32, false", "40, true"})
  void sha256MatchesTheStoredFileEvenIfAWriteWasMissed(int pages, boolean isHashed)
      throws Exception {
    disk[file + 250 * PAGE]++;
    backUp(pages);
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    library.cat(PathReference.parse("vm:/file"), stored);
    List<String> listed = new ArrayList<>();
    library.ls(PathReference.parse("vm:/file"), false, each -> listed.add(each.sha256()));
    byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(stored.toByteArray());
    assertThat(listed).containsExactly(isHashed ? HexFormat.of().formatHex(sha256) : null);
  }

  /**
   * The file has two pages in each of its 512 chunks. A new hole leaves its old block unchanged.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void reusesTheChunksOfASparseFileUnlessTheyGainedAHole(int otherChanges) throws IOException {
    byte[] expected = new byte[32 << 20];
    for (int chunk = 0; chunk < 512; chunk++) {
      Arrays.fill(expected, chunk << 16, (chunk << 16) + 2 * PAGE, (byte) (1 + chunk % 255));
    }
    expected[expected.length - 1] = 1;
    Files.write(directory.resolve("tree/file"), expected);
    Shell.run(
        directory,
        """
        mke2fs -q -t ext4 -b 4096 -N 16 -O ^has_journal -d tree before 16M; cp before after
        printf 'punch file 160 160\\npunch file 321 321\\n' | debugfs -w -f - after
        """);
    Arrays.fill(expected, 160 * PAGE, 161 * PAGE, (byte) 0);
    Arrays.fill(expected, 321 * PAGE, 322 * PAGE, (byte) 0);
    base =
        library.checkIn(CheckInRequest.of(directory.resolve("before"), "vm"), Progress.none()).id();
    byte[] before = Files.readAllBytes(directory.resolve("before"));
    disk = Files.readAllBytes(directory.resolve("after"));
    for (int i = 1; i <= otherChanges; i++) {
      disk[disk.length - 2 * i * PAGE]++;
    }
    RangeList changed = new RangeList();
    for (int at = 0; at < disk.length; at += PAGE) {
      if (!Arrays.equals(before, at, at + PAGE, disk, at, at + PAGE)) {
        changed.add(at, (long) at + PAGE);
      }
    }
    backUp(changed);
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    library.cat(PathReference.parse("vm:/file"), stored);
    assertThat(Arrays.mismatch(stored.toByteArray(), expected)).isEqualTo(-1);
    assertThat(readBytes).hasValueLessThan(2 << 20);
  }
}
