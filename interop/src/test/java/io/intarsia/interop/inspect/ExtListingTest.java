package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.formats.filesystem.ext4.Mke2fsOptions;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Debugfs;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code ls -R --json} of ext2, ext3 and ext4 of many kinds agrees with debugfs and the kernel. */
class ExtListingTest {
  @TempDir static Path directory = Path.of("");
  private static Path tree = Path.of("");

  /** Its sparse file ends under the double indirect pointers of all blocks up to 4 KiB. */
  private static Path shortTree = Path.of("");

  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    tree = Trees.everything(directory);
    shortTree = Trees.everything(Files.createDirectory(directory.resolve("short")), 5_000_000);
    cli = Cli.create(directory.resolve("store"));
  }

  /** Options of mke2fs that need large block sizes, quotas or Unicode support in the kernel. */
  private static final List<String> MAY_NOT_MOUNT =
      List.of(
          "-t ext4 -b 8192 -J size=16",
          "-t ext4 -b 16384 -J size=20",
          "-t ext4 -b 65536 -O ^has_journal",
          "-t ext4 -b 4096 -O quota,project,large_dir,ea_inode,verity,encrypt",
          "-t ext4 -b 4096 -O casefold -E encoding=utf8");

  /** Options of mke2fs that every kernel mounts. */
  private static final List<String> MUST_MOUNT =
      List.of(
          "-t ext2 -b 1024",
          "-t ext2 -b 4096 -I 128",
          "-t ext2 -b 1024 -r 0",
          "-t ext2 -b 1024 -O ^sparse_super,^resize_inode,^filetype -g 2048",
          "-t ext3 -b 2048",
          "-t ext3 -b 1024 -I 128 -O ^resize_inode,^dir_index",
          "-t ext4 -b 1024",
          "-t ext4 -b 2048 -O ^64bit -g 4096",
          "-t ext4 -b 4096",
          "-t ext4 -b 4096 -I 128 -O ^metadata_csum",
          "-t ext4 -b 4096 -E lazy_itable_init=0,lazy_journal_init=0",
          "-t ext4 -b 4096 -O ^has_journal -E stride=4,stripe_width=16",
          "-t ext4 -b 1024 -O ^metadata_csum,uninit_bg,64bit -g 1024",
          "-t ext4 -b 4096 -O meta_bg,^resize_inode,^flex_bg -g 1024",
          "-t ext4 -b 1024 -O sparse_super2,^resize_inode -g 2048",
          "-t ext4 -b 4096 -O bigalloc -C 16384",
          "-t ext4 -b 1024 -O bigalloc -C 8192",
          "-t ext4 -b 4096 -O bigalloc,^metadata_csum,uninit_bg -C 65536",
          "-t ext4 -b 1024 -I 256 -O inline_data",
          "-t ext4 -b 4096 -I 1024 -O inline_data",
          "-t ext4 -b 1024 -O metadata_csum_seed",
          "-t ext4 -b 1024 -O ^extent,^64bit,^flex_bg",
          "-t ext4 -b 4096 -O large_dir,ea_inode,verity,encrypt",
          "-t ext4 -b 1024 -O fast_commit,orphan_file -E packed_meta_blocks=1",
          "-t ext4 -b 4096 -O mmp,^dir_nlink,^huge_file,^extra_isize");

  static Stream<String> mountable() {
    return Stream.concat(
        MUST_MOUNT.stream(), MAY_NOT_MOUNT.stream().filter(ExtListingTest::mounts));
  }

  static Stream<String> unmountable() {
    return MAY_NOT_MOUNT.stream().filter(options -> !mounts(options));
  }

  private static boolean mounts(String options) {
    Tool.script(directory, "rm -f probe.img; mke2fs -q -F " + options + " probe.img 256M");
    return Kernel.canMount(directory.resolve("probe.img"), "loop");
  }

  @ParameterizedTest
  @MethodSource("mountable")
  @Tag("root")
  void listsWhatDebugfsAndTheKernelSee(String options) throws IOException {
    Path image = make(options);
    Map<String, Entry> listed = listed(image);
    assertThat(Entry.differences(listed, Debugfs.list(image))).isEmpty();
    Kernel.required();
    assertThat(Entry.differences(listed, Kernel.list(image, "ro,loop"))).isEmpty();
    Kernel.mounted(image, "loop", ExtListingTest::populate);
    assertThat(Entry.differences(listed(image), Kernel.list(image, "ro,loop"))).isEmpty();
    Files.delete(image);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("unmountable")
  @Tag("root")
  void listsWhatDebugfsSees(String options) throws IOException {
    Path image = make(options);
    assertThat(Entry.differences(listed(image), Debugfs.list(image))).isEmpty();
    Files.delete(image);
  }

  /** Adds what mke2fs cannot copy without root. */
  private static void addSpecialFiles(Path image) {
    Debugfs.change(
        image,
        "mknod char-device c 5 1",
        "mknod block-device b 8 300",
        "sif size-60 uid 70000",
        "sif size-61 gid 4000000000",
        "sif size-100 mtime 20400101000000",
        "sif size-150 mtime 19650101000000",
        "ea_set size-1 user.short value",
        "ea_set size-60 user.comment " + "much".repeat(40),
        "ea_set many security.selinux system_u:object_r:etc_t:s0");
    Tool.upTo(1, "e2fsck", "-fy", image);
  }

  /** Creates a file system with these options that is large enough for the tree. */
  private static Path make(String options) throws IOException {
    Path image = Files.createTempFile(directory, "ext", ".img");
    List<Object> command = new ArrayList<>(List.of("mke2fs", "-q", "-F", "-N", 4096));
    command.addAll(List.of(Mke2fsOptions.adapt(options).split(" ", -1)));
    // Only block maps of 1 KiB blocks need triple indirect pointers for the long sparse file.
    boolean hasExtents = options.contains("ext4") && !options.contains("^extent");
    Path source = !hasExtents && options.contains("-b 1024") ? tree : shortTree;
    command.addAll(List.of("-d", source, image, options.contains("65536") ? "256M" : "64M"));
    Tool.run(command.toArray());
    addSpecialFiles(image);
    return image;
  }

  /**
   * Creates what only the kernel writes: hashed directories, unwritten extents, nanosecond times.
   */
  private static void populate(Path point) {
    Tool.script(
        point,
        """
        mkdir hashed; cd hashed
        i=0; while [ $i -lt 400 ]; do : > "a name that is long enough to fill blocks $i"; i=$((i + 1)); done
        seq -f '"a name that is long enough to fill blocks %g"' 0 3 399 | xargs rm
        printf newline > "$(printf 'two\\nlines')"
        cd ..
        fallocate -l 100000 unwritten || :
        fallocate -n -l 100000 beyond-the-end || :
        printf 'middle' | dd of=unwritten bs=1 seek=50000 conv=notrunc status=none
        cp size-300000 punched; fallocate -p -o 8192 -l 65536 punched || :
        cp size-4096 appended; printf more >> appended
        chown 70000:80000 appended
        truncate -s 20000000 hole
        mknod new-char c 300 70000
        touch -d '2042-01-01 UTC' late || :
        """);
  }

  private static Map<String, Entry> listed(Path image) {
    String name = image.getFileName().toString();
    JsonNode result = cli.json("checkin", image, name);
    assertThat(result.get("understood").get(0).get("problem").isNull())
        .as(result.toString())
        .isTrue();
    return Entry.ofListing(cli.json("ls", "-R", name + ":/"));
  }

  @Test
  void debugfsListsEmptyFileSystem() {
    // If this fails, the tests above compare nothing.
    assertThat(Debugfs.list(makeEmpty())).containsKey("/lost+found");
  }

  /** Both mke2fs and truncate create sizes beyond the inline data. */
  @ParameterizedTest
  @ValueSource(strings = {"-b 1024", "-b 4096 -I 1024"})
  @Tag("root")
  void inlineDataMayBeShorterThanTheFile(String options) throws IOException {
    Kernel.required();
    Path holes = Files.createTempDirectory(directory, "holes");
    Tool.script(holes, "truncate -s 100 h100; truncate -s 1M hole; printf short > short");
    Path image = directory.resolve("inline" + options.replace(" ", "") + ".img");
    Images.ext(image, "-t ext4 -O inline_data " + options, holes, "8M");
    Kernel.mounted(
        image,
        "loop",
        point ->
            Tool.script(point, "printf abc > abc; truncate -s 70000 abc; truncate -s 90 short"));
    Tool.run("e2fsck", "-fn", image);
    Map<String, Entry> listed = listed(image);
    assertThat(listed).containsKeys("/h100", "/hole", "/short");
    assertThat(Entry.differences(listed, Kernel.list(image, "ro,loop"))).isEmpty();
    String name = image.getFileName().toString();
    Path out = directory.resolve(name + ".d");
    cli.good("extract", name + ":/", out);
    Tool.run("cmp", out.resolve("hole"), holes.resolve("hole"));
    Tool.run("cmp", out.resolve("h100"), holes.resolve("h100"));
  }

  /**
   * A file with an extent tree that Linux would reject has no content; a file with a bad inode
   * checksum keeps its content. Both are reported, and the disk round-trips. No kernel mounts this
   * image.
   */
  @Test
  void corruptInodesAffectOnlyTheirOwnFiles() throws IOException {
    Path files = Files.createTempDirectory(directory, "files");
    Tool.script(
        files,
        "for f in map sum good; do seq 9000 > $f; done; touch -d @1234567 map; touch -d @1234568"
            + " sum");
    Path image = directory.resolve("damaged.img");
    Images.ext(image, "-t ext4 -b 4096 -I 256", files, "8M");
    Images.put(new byte[] {1, 0, 0, 0}, image, inodeOffset(image, 1234567) + 0x28 + 20);
    Images.put(new byte[] {1, 2, 3, 4}, image, inodeOffset(image, 1234568) + 0x08);
    JsonNode result = cli.json("checkin", image, "damaged");
    assertThat(result.at("/understood/0/problem").stringValue()).contains("extent tree");
    Map<String, Entry> listed =
        Entry.ofListing(cli.json("ls", "-R", "damaged:/", "--allow-incomplete=p0"));
    assertThat(listed.get("/map")).returns(null, Entry::sha256).returns(43893L, Entry::size);
    assertThat(listed.get("/sum")).returns(Tool.sha256(files.resolve("sum")), Entry::sha256);
    assertThat(cli.json("show", "damaged").at("/disks/0/partitions/0/notes/0").stringValue())
        .isEqualTo("Checksum errors were ignored in: 2 inodes.");
    Stored.assertContentEquals(cli.store(), "damaged", image);
  }

  /** Finds the inode with this modification time, in seconds. */
  private static long inodeOffset(Path image, int mtime) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(image)).order(ByteOrder.LITTLE_ENDIAN);
    int offset = 0;
    while (bytes.getInt(offset + 0x10) != mtime) {
      offset += 256;
    }
    return offset;
  }

  private static Path makeEmpty() {
    Path image = directory.resolve("empty.img");
    Tool.run("mke2fs", "-q", "-F", image, "1M");
    return image;
  }
}
