package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each full listing is reported with its reason. */
@Tag("slow")
class FullListingTest {
  @TempDir private Path directory;

  /** Both scripts have {@code fs COMMAND} for debugfs, and {@code snaps COUNT}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          snaps 2                 | fs rm 1.snap                       | ''
          snaps 2                 | fs write app new.snap              | p0/new.snap NEW
          snaps 65                | fs rm 1.snap                       | p0 LIMIT
          :                       | mke2fs -q -F -t ext2 -b 1024 disk  | p0 NEW
          :                       | resize2fs -f disk 3M               | p0 UNSUPPORTED
          fs clri file            | fs mkdir new                       | p0 INCOMPLETE
          fs sif file checksum 1  | fs mkdir new                       | p0 INCONSISTENT
          """)
  void namesThePlaceAndTheReason(String setup, String change, String expected) throws IOException {
    Shell.run(
        directory,
        """
        fs() { debugfs -w -R "$*" disk; }
        snaps() { seq -f 'write app %%g.snap' $1 | debugfs -w -f - disk; }
        mkdir tree; seq 900 >tree/file; mksquashfs tree app -quiet -no-progress
        mke2fs -q -t ext4 -b 4096 -O ^has_journal,metadata_csum -d tree disk 4M
        %s; cp disk before; %s; truncate -s 4M disk
        """
            .formatted(setup, change));
    Path before = directory.resolve("before");
    Path after = directory.resolve("disk");
    try (Library library = Libraries.create(directory.resolve("store"), 1 << 16);
        Library other = Libraries.create(directory.resolve("other"), 1 << 16);
        ByteSource disk = FileSource.open(after)) {
      String base = library.checkIn(CheckInRequest.of(before, "vm"), Progress.none()).id();
      CheckInResult night =
          library.checkIn(
              new ChangedDisk(disk, base, 0, DifferentBlocks.of(before, after)),
              CheckInRequest.builder("vm").build(),
              Progress.none());
      CheckInResult full = other.checkIn(CheckInRequest.of(after, "vm"), Progress.none());

      assertThat(reasons(night)).isEqualTo(expected);
      assertThat(reasons(full)).isEqualTo("p0 FULL_READ");
      assertThat(night.understood()).isEqualTo(full.understood());
    }
  }

  private static String reasons(CheckInResult result) {
    return result.fullListings().stream()
        .map(each -> each.place() + " " + each.reason())
        .collect(Collectors.joining(", "));
  }
}
