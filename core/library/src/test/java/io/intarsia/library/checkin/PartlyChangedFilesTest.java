package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.UnhashedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The SHA-256 of files that a backup or an incremental check-in does not hash. */
@Tag("slow")
class PartlyChangedFilesTest {
  private static final CheckInRequest WITHOUT_FILE = CheckInRequest.builder("image").build();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"65, 1, true", "66, 1, false", "180, 20, true", "181, 20, false"})
  void aFileKeepsItsSha256OnlyIfLittleOfItIsUnchanged(int blocks, int changed, boolean keeps)
      throws IOException {
    Shell.run(
        directory,
        """
        mkdir tree; seq 1 200000 | dd status=none iflag=fullblock bs=4096 count=%d of=tree/file
        truncate -s 8M before; mke2fs -q -t ext4 -b 4096 -d tree before; cp before after
        for i in $(seq %d); do
          block=$(debugfs -R "bmap file $i" before 2> /dev/null)
          echo changed | dd status=none conv=notrunc bs=4096 of=after seek=$block
          echo changed | dd status=none conv=notrunc bs=4096 of=tree/file seek=$i
        done
        openssl sha256 -r < tree/file | cut -c 1-64 > sum
        """
            .formatted(blocks, changed));
    String sha256 = Files.readString(directory.resolve("sum")).strip();
    try (Library library = Libraries.create(directory.resolve("store"), 64 << 10)) {
      checkInBoth(library);

      assertThat(listedSha256(library, "file")).isEqualTo(keeps ? sha256 : null);
      assertThat(paths(search(library, new SearchQuery(null, sha256, null, false))))
          .containsExactly("/file");
      assertThat(listedSha256(library, "file")).isEqualTo(sha256);
    }
  }

  @Test
  void aSearchLimitsTheHashingOfLargeFiles() throws IOException {
    Shell.run(
        directory,
        """
        mkdir tree; seq 1 5000000 > tree/large; seq 2 1000000 > tree/small
        echo end > tree/sparse; truncate -s 1100M tree/sparse; echo end >> tree/sparse
        truncate -s 64M before; mke2fs -q -t ext4 -b 4096 -d tree before; cp before after
        for name in large small; do
          block=$(debugfs -R "bmap $name 500" before 2> /dev/null)
          echo changed | dd status=none conv=notrunc bs=4096 of=after seek=$block
          echo changed | dd status=none conv=notrunc bs=4096 of=tree/$name seek=500
          openssl sha256 -r < tree/$name | cut -c 1-64 > $name.sum
        done
        """);
    String large = Files.readString(directory.resolve("large.sum")).strip();
    String small = Files.readString(directory.resolve("small.sum")).strip();
    SearchQuery query = new SearchQuery(null, large, null, false);
    Path store = directory.resolve("store");
    try (Library library = Libraries.create(store, 64 << 10)) {
      checkInBoth(library);
      assertThat(listedSha256(library, "large")).isNull();
      assertThat(paths(UnhashedFiles.after(query, library::search)))
          .containsExactly("/large", "/sparse");

      assertThat(library.searchPaths(query, _ -> 0, 10).total()).isEqualTo(1);
      assertThat(paths(search(library, query))).containsExactly("/large");
      assertThat(paths(UnhashedFiles.after(query, library::search))).containsExactly("/sparse");

      FileConditions sized =
          new FileConditions(new FileConditions.Range(1, Long.MAX_VALUE), null, null, null);
      assertThat(
              paths(search(library, new SearchQuery(null, small, null, false, false, sized, null))))
          .containsExactly("/small");
      assertThat(UnhashedFiles.after(query, library::search)).isEmpty();
    }
    try (Library library = Libraries.open(store)) {
      assertThat(listedSha256(library, "large")).isEqualTo(large);
    }
  }

  @Test
  void aCheckInAddsTheSha256ThatABackupOmitted() throws IOException {
    Shell.run(
        directory,
        """
        mkdir tree; seq 1 100000 | tee tree/large > tree/smaller
        truncate -s 33554432 tree/large; truncate -s 33554431 tree/smaller
        truncate -s 8M disk; mke2fs -q -t ext4 -b 4096 -d tree disk
        for name in large smaller; do openssl sha256 -r < tree/$name | cut -c 1-64 > $name.sum; done
        """);
    Path file = directory.resolve("disk");
    Path store = directory.resolve("store");
    try (Library library = Libraries.create(store, 64 << 10);
        ByteSource disk = FileSource.open(file)) {
      List<Attachment> files = List.of(new Attachment("domain.xml", new byte[1]));
      library.checkIn(
          new GivenMachine(List.of(new GivenMachine.Disk(disk, 512, null)), files, null),
          WITHOUT_FILE,
          Progress.none());
      assertThat(listedSha256(library, "large")).isNull();
      assertThat(listedSha256(library, "smaller"))
          .isEqualTo(Files.readString(directory.resolve("smaller.sum")).strip());

      library.checkIn(CheckInRequest.of(file, "copy"), Progress.none());
    }
    try (Library library = Libraries.open(store)) {
      assertThat(listedSha256(library, "large"))
          .isEqualTo(Files.readString(directory.resolve("large.sum")).strip());
    }
  }

  private void checkInBoth(Library library) throws IOException {
    Path before = directory.resolve("before");
    Path after = directory.resolve("after");
    String base = library.checkIn(CheckInRequest.of(before, "image"), Progress.none()).id();
    try (ByteSource disk = FileSource.open(after)) {
      library.checkIn(
          new ChangedDisk(disk, base, 0, DifferentBlocks.of(before, after)),
          WITHOUT_FILE,
          Progress.none());
    }
  }

  private static @Nullable String listedSha256(Library library, String name) throws IOException {
    SearchQuery query = new SearchQuery(name.getBytes(StandardCharsets.UTF_8), null, null, false);
    return search(library, query).getFirst().file().sha256();
  }

  private static List<SearchHit> search(Library library, SearchQuery query) throws IOException {
    List<SearchHit> hits = new ArrayList<>();
    library.search(query, hits::add);
    return hits;
  }

  private static List<String> paths(List<SearchHit> hits) {
    return hits.stream().map(hit -> new String(hit.file().path(), StandardCharsets.UTF_8)).toList();
  }
}
