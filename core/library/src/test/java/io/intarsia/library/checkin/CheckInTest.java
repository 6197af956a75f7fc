package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.MalformedException;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchQuery;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckInTest {
  private static final int CHUNK = 16 << 10;

  @TempDir private static Path disks;
  @TempDir private Path temporary;
  private Library library;

  /** A GPT disk with an ext4 partition, and the same with a file changed, removed and added. */
  @BeforeAll
  static void makeDisks() throws IOException {
    Shell.run(
        disks,
        """
        mkdir -p tree/etc tree/var
        echo ID=test > tree/etc/os-release
        seq 1 60000 > tree/var/long
        seq 1 60000 > tree/var/copy
        echo small > tree/var/small
        truncate -s 900K tree/var/sparse; seq 1 9000 >> tree/var/sparse; truncate -s +1M tree/var/sparse
        truncate -s 100K tree/var/zeros
        : > tree/var/empty
        truncate -s 20M fs; mke2fs -q -t ext4 -U 12345678-1234-1234-1234-123456789abc -d tree fs
        truncate -s 24M disk; printf 'label: gpt\\nstart=2048, size=40960\\n' | sfdisk -q disk
        dd if=fs of=disk bs=1M seek=1 conv=notrunc,sparse status=none
        cp --sparse=always disk disk2
        seq 5 70000 > new
        debugfs -w -f - disk2?offset=1048576 >/dev/null 2>&1 <<END
        rm /var/long
        write new /var/new
        END
        cmp disk disk2 > /dev/null && exit 1
        qemu-img convert -f raw -O qcow2 -c disk disk.qcow2
        """);
  }

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(temporary.resolve("store"), CHUNK);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private CheckInResult checkIn(Path file, String name) throws IOException {
    return library.checkIn(CheckInRequest.of(file, name), Progress.none());
  }

  private Path checkOut(String reference, String format) throws IOException {
    Path out = temporary.resolve("out-" + System.nanoTime());
    CheckOutRequest request =
        CheckOutRequest.builder(ImageReference.parse(reference))
            .file(out)
            .format(format)
            .disk(0)
            .verify(true)
            .build();
    library.checkOut(request, new ByteArrayOutputStream(), Progress.none());
    return out;
  }

  private void assertRoundTrips(String reference, Path disk) throws IOException {
    assertThat(Files.mismatch(checkOut(reference, "raw"), disk)).isEqualTo(-1);
    assertThat(library.digest(ImageReference.parse(reference), 0, Progress.none()))
        .isEqualTo(sha256(disk));
  }

  private static String sha256(Path file) throws IOException {
    return Shell.run(disks, "sha256sum < " + file).substring(0, 64);
  }

  /** Uses a file system with an unknown feature, and a corrupt partition table. */
  @Test
  void problemsDoNotContainHostPaths() throws IOException {
    Shell.run(
        disks,
        """
        truncate -s 2M odd; mke2fs -q -t ext4 -O ^metadata_csum odd
        printf '\\200' | dd of=odd bs=1 seek=1123 conv=notrunc status=none
        cp disk damaged; printf x | dd of=damaged bs=1 seek=600 conv=notrunc status=none
        mkdir -p elsewhere; cp odd damaged elsewhere
        """);
    for (String name : new String[] {"odd", "damaged"}) {
      CheckInResult here = checkIn(disks.resolve(name), "here");
      CheckInResult there = checkIn(disks.resolve("elsewhere").resolve(name), "there");
      assertThat(there.id()).isEqualTo(here.id());
      assertThat(library.show(ImageReference.parse("here")).toString())
          .contains("d0")
          .doesNotContain(disks.toString());
    }
  }

  @Test
  void arbitraryBytesRoundTrip() throws IOException {
    Random random = Seeded.fixed();
    int number = 0;
    for (int size : new int[] {1, 511, 4096, 65_537, 4 << 20, (4 << 20) + 1, 9_000_000}) {
      // A store for each disk: block matching against other disks is a heuristic, and may split the
      // same bytes differently the second time.
      library.close();
      library = Libraries.create(temporary.resolve("store" + number), CHUNK);
      Path disk = temporary.resolve("disk" + number++);
      Files.write(disk, Seeded.disk(random, size));
      assertThat(checkIn(disk, "any" + number).virtualBytes()).isEqualTo(size);
      assertRoundTrips("any" + number, disk);
      assertThat(checkIn(disk, "again" + number).newBytes()).isZero();
    }
  }

  @Test
  void indexesFilesAndRoundTripsTheDisk() throws IOException {
    CheckInResult result = checkIn(disks.resolve("disk"), "image");

    assertThat(result.version()).isEqualTo(1);
    assertThat(result.understood())
        .containsExactly(new Understood("d0", "p1", "p1", "ext4", 7, null));
    assertRoundTrips("image@1", disks.resolve("disk"));
    for (String file : List.of("long", "copy", "small", "sparse", "zeros", "empty")) {
      Path original = disks.resolve("tree/var/" + file);
      assertThat(listed("image:/var/" + file)).containsValue(sha256(original));
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      library.cat(PathReference.parse("image:p1:/var/" + file), bytes);
      assertThat(bytes.toByteArray()).isEqualTo(Files.readAllBytes(original));
    }
  }

  private Map<String, String> listed(String path) throws IOException {
    TreeMap<String, String> listed = new TreeMap<>();
    library.ls(
        PathReference.parse(path),
        true,
        file ->
            listed.put(
                new String(file.path(), StandardCharsets.UTF_8), String.valueOf(file.sha256())));
    return listed;
  }

  @Test
  void derivedDiskAddsOnlyNewData() throws IOException {
    checkIn(disks.resolve("disk"), "image");
    CheckInResult second = checkIn(disks.resolve("disk2"), "image");

    assertThat(second.version()).isEqualTo(2);
    assertThat(second.newFileBytes()).isEqualTo(Files.size(disks.resolve("new")));
    assertThat(second.newSkeletonBytes()).isLessThan(300_000);
    assertRoundTrips("image@1", disks.resolve("disk"));
    assertRoundTrips("image@2", disks.resolve("disk2"));
    var comparison =
        library.compare(ImageReference.parse("image@1"), ImageReference.parse("image@2"));
    assertThat(comparison.added()).containsExactly("/var/new".getBytes(StandardCharsets.UTF_8));
    assertThat(comparison.removed()).containsExactly("/var/long".getBytes(StandardCharsets.UTF_8));
    assertThat(library.versions("image").getLast().derivedFrom()).isEqualTo("image@1");
  }

  @Test
  void rawAndQcow2YieldTheSameVersionId() throws IOException {
    CheckInResult raw = checkIn(disks.resolve("disk"), "raw");
    CheckInResult qcow2 = checkIn(disks.resolve("disk.qcow2"), "qcow2");

    assertThat(qcow2.newBytes()).isZero();
    assertThat(qcow2.id()).isEqualTo(raw.id());
    assertRoundTrips("qcow2", disks.resolve("disk"));
    Path out = checkOut("raw", "qcow2");
    Shell.run(disks, "qemu-img compare -f raw -F qcow2 disk " + out);
    Shell.run(disks, "qemu-img check -f qcow2 " + out);
  }

  @Test
  void standardInputIsSpooled() throws IOException {
    byte[] disk = Seeded.disk(Seeded.fixed(), 3_000_001);
    checkInStandardInput(disk);
    assertThat(Files.readAllBytes(checkOut("in", "raw"))).isEqualTo(disk);
    try (var left = Files.list(library.directory().resolve("tmp"))) {
      assertThat(left.filter(f -> f.toString().contains("stdin"))).isEmpty();
    }
  }

  @Test
  void errorMessagesNameStandardInput() throws IOException {
    byte[] damaged = Files.readAllBytes(disks.resolve("disk.qcow2"));
    Arrays.fill(damaged, 40, 48, (byte) 0xFF);
    assertThatThrownBy(() -> checkInStandardInput(damaged))
        .isInstanceOf(MalformedException.class)
        .hasMessageStartingWith("standard input: ");
  }

  private void checkInStandardInput(byte[] bytes) throws IOException {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(bytes));
    try {
      library.checkIn(CheckInRequest.builder("in").build(), Progress.none());
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void rejectsASourceThatGrowsDuringCheckIn() throws IOException {
    assertRejectedWhenChanged(
        disk -> Files.write(disk, new byte[] {1}, StandardOpenOption.APPEND), 2_000_000);
  }

  @Test
  void rejectsASourceThatIsTruncatedDuringCheckIn() throws IOException {
    assertRejectedWhenChanged(disk -> Files.write(disk, new byte[10]), 80_000_000);
  }

  private interface Change {
    void apply(Path disk) throws IOException;
  }

  private void assertRejectedWhenChanged(Change change, int size) throws IOException {
    Path disk = temporary.resolve("changing");
    Files.write(disk, Seeded.disk(Seeded.fixed(), size));
    Progress changing =
        new Progress() {
          @Override
          public void begin(String what, long totalBytes) {}

          @Override
          public void advance(long bytes) {
            try {
              change.apply(disk);
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          }

          @Override
          public void end() {}
        };

    assertThatThrownBy(() -> library.checkIn(CheckInRequest.of(disk, "changing"), changing))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("changed while it was being read");
    assertThat(library.list()).isEmpty();
  }

  @Test
  void reindexFindsFilesInADiskStoredAsBlocks() throws IOException {
    Path disk = disks.resolve("disk");
    CheckInRequest unindexed =
        CheckInRequest.builder("blind").file(disk).index(false).message("why").build();
    library.checkIn(unindexed, Progress.none());
    ImageReference reference = ImageReference.parse("blind");
    assertThatThrownBy(() -> listed("blind:/")).isInstanceOf(LibraryException.class);

    CheckInResult again = library.reindex(reference, Progress.none());

    CheckInResult indexed = checkIn(disk, "seeing");
    assertThat(listed("blind:/")).isEqualTo(listed("seeing:/"));
    assertThat(again.understood()).isEqualTo(indexed.understood());
    assertThat(again.id()).isEqualTo(indexed.id());
    assertRoundTrips("blind", disk);
    assertThat(library.show(reference).summary().message()).isEqualTo("why");
    assertThat(library.reindex(reference, Progress.none()).newBytes()).isZero();
    assertRoundTrips("blind", disk);
  }

  @Test
  void searchFindsFilesByGlobAndSha256() throws IOException {
    checkIn(disks.resolve("disk"), "a");
    checkIn(disks.resolve("disk2"), "a");
    String small = sha256(disks.resolve("tree/var/small"));
    assertThat(searchHits("*l*", null, true))
        .containsExactlyInAnyOrder(
            "a@1 /etc/os-release",
            "a@1 /lost+found",
            "a@1 /var/long",
            "a@1 /var/small",
            "a@2 /etc/os-release",
            "a@2 /lost+found",
            "a@2 /var/small");
    assertThat(searchHits("/var/n*", null, false)).containsExactly("a@2 /var/new");
    assertThat(searchHits(null, small, false)).containsExactly("a@2 /var/small");
    assertThat(searchHits("long", small, true)).isEmpty();
  }

  private List<String> searchHits(@Nullable String glob, @Nullable String sha256, boolean all)
      throws IOException {
    List<String> hits = new ArrayList<>();
    byte[] pattern = glob == null ? null : glob.getBytes(StandardCharsets.UTF_8);
    library.search(
        new SearchQuery(pattern, sha256, null, all),
        hit ->
            hits.add(
                hit.image()
                    + "@"
                    + hit.version()
                    + " "
                    + new String(hit.file().path(), StandardCharsets.UTF_8)));
    return hits;
  }
}
