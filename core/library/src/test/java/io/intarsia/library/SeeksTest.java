package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bulk reads of a large file in which neighboring chunks are deltas from different nights. */
@Tag("slow")
class SeeksTest {
  private static final int CHUNK = 64 << 10;
  private static final int TABLE_BYTES = 36 << 20;
  private static final int NIGHTS = 3;
  private static final int CHANGES_PER_NIGHT = 128;
  private static final int CHANGE_BYTES = 4096;

  /** Reading in the order of the file takes two seeks for each delta. */
  private static final int MAX_SEEKS = CHANGES_PER_NIGHT / 2;

  private static final ImageReference IMAGE = new ImageReference("image", NIGHTS + 1);

  @TempDir private Path directory;
  private final Random random = Seeded.fixed();
  private final KeySource key = () -> Secret.of(TestKeys.hexadecimal(1));
  private byte[] disk = {};
  private String base = "";

  private interface Operation {
    void run(Library library) throws IOException;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bulkReadsSeekPerPackInsteadOfPerChunk(boolean isEncrypted) throws IOException {
    age(isEncrypted);
    Progress none = Progress.none();
    OutputStream discard = OutputStream.nullOutputStream();
    Path out = directory.resolve("out");
    PathReference root = PathReference.parse("image:/");

    count(
        "checkout",
        library ->
            library.checkOut(
                CheckOutRequest.builder(IMAGE).file(out).verify(true).build(), discard, none));
    assertThat(Arrays.mismatch(Files.readAllBytes(out), disk)).isEqualTo(-1);
    count("verify", library -> LocalServices.of(library).recovery().verify(IMAGE, none));
    count("extract", library -> library.extract(root, directory.resolve("files"), none));
    count("tar", library -> library.extractTar(List.of(root), discard, none));
    count("cat", library -> library.cat(PathReference.parse("image:/table"), discard));
    try (Library other = Libraries.create(directory.resolve("other"), CHUNK)) {
      count(
          "push",
          library ->
              new PushVersion(
                      LibraryServices.of(library).transfer(),
                      LibraryServices.of(other).transfer(),
                      none)
                  .run(IMAGE, null));
    }
    long nightBytes = count("night", library -> night(library, 0));
    assertThat(nightBytes).isLessThan(2L * CHANGES_PER_NIGHT * CHUNK);
  }

  /** Returns the bytes read. */
  private long count(String name, Operation operation) throws IOException {
    SeekCounter counter = new SeekCounter();
    try (Library library =
        Libraries.open(counter.observe(directory.resolve("store")), key, Principal.ofProcess())) {
      operation.run(library);
    }
    assertThat(counter.seeks()).as("seeks of " + name).isBetween(1, MAX_SEEKS);
    return counter.bytes();
  }

  private void age(boolean isEncrypted) throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree"));
    Files.write(tree.resolve("table"), Seeded.bytes(random, TABLE_BYTES));
    Shell.run(directory, "mke2fs -q -t ext4 -b 4096 -N 16 -O ^has_journal -d tree disk 40M");
    Path file = directory.resolve("disk");
    disk = Files.readAllBytes(file);
    Path store = directory.resolve("store");
    StoreOptions options = StoreOptions.ofChunkSize(CHUNK);
    try (Library library =
        isEncrypted
            ? Libraries.createEncrypted(store, options, key.secret()).library()
            : Libraries.create(store, options)) {
      base = library.checkIn(CheckInRequest.of(file, "image"), Progress.none()).id();
      for (int night = 0; night < NIGHTS; night++) {
        night(library, night);
      }
    }
  }

  private void night(Library library, int phase) throws IOException {
    RangeList changed = new RangeList();
    for (int i = 0; i < CHANGES_PER_NIGHT; i++) {
      int at = (2 << 20) + (i * (NIGHTS + 1) + phase) * CHUNK;
      System.arraycopy(Seeded.bytes(random, CHANGE_BYTES), 0, disk, at, CHANGE_BYTES);
      changed.add(at, at + CHANGE_BYTES);
    }
    ChangedDisk now =
        new ChangedDisk(
            new MemorySource("disk", disk), base, 0, ChangedRanges.of(changed, disk.length));
    CheckInRequest request = CheckInRequest.builder("image").build();
    base = library.checkIn(now, request, Progress.none()).id();
  }
}
