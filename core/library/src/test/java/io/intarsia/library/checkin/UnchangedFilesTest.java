package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An incremental check-in lists only changed files, but yields the same version as a full one. */
@Tag("slow")
class UnchangedFilesTest {
  private static final int ROUNDS = 3;
  private static final int DIRECTORIES = 30;
  private static final int FILES = 40;
  private static final int BLOCK = 4096;

  @TempDir private static Path disks;

  private record Stored(Path library, String id) {}

  @BeforeAll
  static void makeDisk() throws IOException {
    Shell.run(
        disks,
        """
        mkdir tree; cd tree
        for d in $(seq 1 %d); do
          mkdir -p d$d/below
          awk -v d=$d 'BEGIN { for (f = 1; f <= %d; f++) for (n = d; n <= d + f * f * 3; n++) print n > ("d" d "/" f) }'
          ln d$d/1 d$d/below/1; ln d$d/2 d1/two-$d; ln -s ../$d d$d/below/link
        done
        mkdir -p plain/broken plain/intact; seq 9 > plain/broken/file; seq 8 > plain/intact/file
        ln -s $(seq -s / 50) slow-link
        seq 1 300000 > large; cd ..; truncate -s 28M disk; mke2fs -q -t ext4 -b %d -d tree disk
        """
            .formatted(DIRECTORIES, FILES, BLOCK));
  }

  @Test
  void incrementalCheckInMatchesAFullCheckIn() throws IOException {
    Random random = Seeded.fixed();
    Path store = disks.resolve("store");
    String base = create(store, disks.resolve("disk"));
    Path before = disks.resolve("disk");
    for (int round = 0; round < ROUNDS; round++) {
      Path after = disks.resolve("disk-" + round);
      change(random, before, after);
      Path referenceStore = disks.resolve("reference-" + round);
      String fullId = create(referenceStore, after);
      Stored changed =
          new Stored(store, checkIn(store, base, before, after, -1, new AtomicBoolean()));
      assertThat(disk(changed).partitions())
          .as("round " + round)
          .isEqualTo(disk(new Stored(referenceStore, fullId)).partitions());
      assertThat(digest(store)).isEqualTo(digest(referenceStore));
      base = changed.id;
      before = after;
    }
  }

  /** Adds and removes files and directories, and changes file data without updating inodes. */
  private static void change(Random random, Path before, Path after) throws IOException {
    Files.copy(before, after);
    StringBuilder script = new StringBuilder();
    for (int i = random.nextInt(12); i >= 0; i--) {
      String directory = "d" + (1 + random.nextInt(DIRECTORIES));
      String file = directory + "/" + (1 + random.nextInt(FILES));
      script.append(
          switch (random.nextInt(8)) {
            case 0 -> "rm " + file;
            case 1 -> "write tree/large " + directory + "/new" + random.nextInt();
            case 2 -> "mkdir " + directory + "/directory" + random.nextInt();
            case 3 -> "ln " + file + " " + directory + "/below/link" + random.nextInt();
            case 4 -> "set_inode_field " + file + " mtime " + random.nextInt(1 << 30);
            case 5 -> "ea_set " + file + " user.test " + random.nextInt();
            case 6 -> "symlink " + directory + "/symlink" + random.nextInt() + " " + file;
            default -> "zap_block -f " + file + " -p " + random.nextInt(255) + " 0";
          });
      script.append('\n');
    }
    Files.writeString(disks.resolve("script"), script);
    Shell.run(
        disks,
        "debugfs -w -f script %s > /dev/null 2>&1; e2fsck -fy %s > /dev/null || [ $? = 1 ]"
            .formatted(after, after));
  }

  /** Deleting a run of names also removes boundaries between the parts of the stored directory. */
  @Test
  void changesInASplitDirectoryMatchAFullCheckIn() throws IOException {
    Shell.run(
        disks,
        """
        mkdir wide-tree; (cd wide-tree; seq 10000 15999 | xargs touch; mkdir 13000d; seq 9 > 13000d/f)
        mke2fs -q -t ext4 -b 4096 -N 6500 -O ^has_journal -d wide-tree wide 6M
        """);
    Path store = disks.resolve("wide-store");
    Path disk = disks.resolve("wide");
    String id = create(store, disk);
    for (String script :
        List.of(
            "echo set_inode_field 13000d/f mtime 1; echo set_inode_field 10000 mtime 1",
            "echo mkdir 0; echo mkdir z",
            "seq -f 'mknod %gx p' 10000 20 12000",
            "seq -f 'rm %g' 10400 12900")) {
      Shell.run(
          disks,
          "cp wide wide-before; (%s) | debugfs -w -f - wide > /dev/null 2>&1".formatted(script));
      id = checkIn(store, id, disks.resolve("wide-before"), disk, -1, new AtomicBoolean());

      Path reference = disks.resolve("wide-" + id);
      assertThat(disk(new Stored(store, id)).partitions())
          .as(script)
          .isEqualTo(disk(new Stored(reference, create(reference, disk))).partitions());
    }
  }

  @Test
  void doesNotReadUnchangedDirectories() throws IOException {
    Path store = disks.resolve("little");
    Path after = disks.resolve("touched");
    String base = create(store, disks.resolve("disk"));
    Files.copy(disks.resolve("disk"), after);
    // Directories in inode order, which is the order in which they are searched for names.
    List<String> names =
        Shell.run(
                disks, "debugfs -R 'ls -p /' disk 2>&1 | grep /d | sort -t / -k 2n | cut -d / -f 6")
            .lines()
            .toList();
    Shell.run(
        disks,
        "debugfs -w -R 'set_inode_field %s/7 mtime 1000000000' touched 2>&1"
            .formatted(names.getFirst()));
    String block =
        Shell.run(disks, "debugfs -R 'blocks %s' disk 2>&1 | tail -1".formatted(names.getLast()));
    AtomicBoolean isRead = new AtomicBoolean();
    checkIn(
        store, base, disks.resolve("disk"), after, Long.parseLong(block.strip()) * BLOCK, isRead);
    assertThat(isRead).isFalse();
  }

  @Test
  void damageDoesNotCauseAFullListing() throws IOException {
    Path store = disks.resolve("damage");
    Path after = disks.resolve("damaged");
    String base = create(store, disks.resolve("disk"));
    // A directory loses its only block, and an unused inode looks like a directory without extents.
    Shell.run(
        disks,
        """
        cp disk damaged
        debugfs -w -f - damaged > /dev/null 2>&1 <<END
        zap_block -f plain/broken -p 7 0
        set_inode_field plain/intact/file mtime 1000000000
        set_inode_field <3000> mode 040755
        set_inode_field <3000> links_count 2
        set_inode_field <3000> size 4096
        set_inode_field <3000> block[0] 4000000000
        END
        """);
    String file = Shell.run(disks, "debugfs -R 'blocks slow-link' disk 2>&1 | tail -1");

    AtomicBoolean isRead = new AtomicBoolean();
    long watched = Long.parseLong(file.strip()) * BLOCK;
    String id = checkIn(store, base, disks.resolve("disk"), after, watched, isRead);

    assertThat(isRead).as("the target of an unchanged link").isFalse();
    Path referenceStore = disks.resolve("damage-reference");
    assertThat(disk(new Stored(store, id)).partitions())
        .isEqualTo(disk(new Stored(referenceStore, create(referenceStore, after))).partitions());
    assertThat(digest(store)).isEqualTo(digest(referenceStore));
  }

  private static String create(Path store, Path disk) throws IOException {
    try (Library library = Libraries.create(store, 16 << 10)) {
      return library.checkIn(CheckInRequest.of(disk, "image"), Progress.none()).id();
    }
  }

  /**
   * @param watched offset of a byte of the disk
   * @param isRead becomes true when that is read
   */
  private static String checkIn(
      Path store, String base, Path before, Path after, long watched, AtomicBoolean isRead)
      throws IOException {
    CheckInRequest request = CheckInRequest.builder("image").build();
    try (Library library = Libraries.open(store);
        ByteSource disk = new WatchedSource(FileSource.open(after), watched, isRead)) {
      ChangedRanges changes = DifferentBlocks.of(before, after);
      return library
          .checkIn(new ChangedDisk(disk, base, 0, changes), request, Progress.none())
          .id();
    }
  }

  private static DiskManifest disk(Stored version) throws IOException {
    try (Workspace workspace = new Workspace(version.library, KeySource.NONE)) {
      return StoredImage.of(workspace.objects(), Fingerprint.parse(version.id))
          .disks()
          .getFirst()
          .manifest();
    }
  }

  private static String digest(Path store) throws IOException {
    try (Library library = Libraries.open(store)) {
      return library.digest(ImageReference.parse("image"), 0, Progress.none());
    }
  }

  private record WatchedSource(ByteSource source, long watched, AtomicBoolean isRead)
      implements ByteSource {
    @Override
    public long size() {
      return source.size();
    }

    @Override
    public String description() {
      return source.description();
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      isRead.compareAndSet(false, watched >= offset && watched < offset + length);
      source.read(offset, target, targetOffset, length);
    }

    @Override
    public long nextData(long offset) throws IOException {
      return source.nextData(offset);
    }

    @Override
    public long nextHole(long offset) throws IOException {
      return source.nextHole(offset);
    }

    @Override
    public void close() throws IOException {
      source.close();
    }
  }
}
