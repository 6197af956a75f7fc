package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.interop.XfsImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * {@code ls -R --json} agrees with the kernel on many variants of XFS, and with the source tree on
 * images that were never mounted.
 */
@Tag("root")
class XfsListingTest {
  private static final String READ_ONLY = "ro,loop,norecovery,nouuid";
  private static final long MEBIBYTE = 1 << 20;

  @TempDir static Path directory = Path.of("");
  private static Path plain = Path.of("");
  private static Path tree = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void prepare() throws IOException {
    plain = Images.tree(directory.resolve("plain"), 8);
    tree = Trees.everything(directory);
    cli = Cli.create(directory.resolve("store"));
  }

  /** Options of mkfs.xfs that every kernel mounts. */
  private static final List<String> MUST_MOUNT =
      List.of(
          "-b size=1024 -n size=8192",
          "-b size=4096 -d agcount=4 -m rmapbt=1",
          "-b size=4096 -n size=65536 -s size=4096 -i size=2048",
          "-b size=4096 -i sparse=0 -m finobt=0,reflink=0,bigtime=0,inobtcount=0");

  /** Those that newer kernels have dropped, or that older ones lack. */
  private static final List<String> MAY_NOT_MOUNT =
      List.of(
          "-m crc=0 -b size=512 -i size=256 -n ftype=0",
          "-m crc=0 -b size=4096 -n size=65536",
          "-b size=2048 -n version=ci -i size=1024",
          "-b size=4096 -i nrext64=1 -l su=32768 -d su=64k,sw=2",
          "-b size=16384",
          "-b size=65536");

  static List<String> mountable() throws IOException {
    List<String> kinds = new ArrayList<>(MUST_MOUNT);
    for (String options : MAY_NOT_MOUNT) {
      Path image = make(options);
      if (Kernel.canMount(image, READ_ONLY)) {
        kinds.add(options);
      }
      Files.delete(image);
    }
    return kinds;
  }

  static Stream<String> unmountable() throws IOException {
    List<String> mountable = mountable();
    return MAY_NOT_MOUNT.stream().filter(options -> !mountable.contains(options));
  }

  private static Path make(String options) throws IOException {
    long size = options.contains("65536") || options.contains("16384") ? 600 : 100;
    Path image = Files.createTempFile(directory, "xfs", ".img");
    return XfsImages.make(image, options, plain, size * MEBIBYTE);
  }

  @ParameterizedTest
  @MethodSource("mountable")
  void listsWhatTheKernelSees(String options) throws IOException {
    Kernel.required();
    Path image = make(options);
    TreeSet<String> attributes = new TreeSet<>();
    Kernel.mounted(
        image,
        "loop",
        point -> {
          populate(point);
          attributes.addAll(XfsAttributes.ofKernel(point.resolve("attributes")));
        });
    assertThat(Entry.differences(listed(image), Kernel.list(image, READ_ONLY))).isEmpty();
    assertThat(XfsAttributes.ofReader(image)).isEqualTo(attributes).hasSizeGreaterThan(100);
    Tool.run("xfs_repair", "-n", "-o", "force_geometry", image);
    Files.delete(image);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("unmountable")
  void listsTheFilesThatMkfsWasGiven(String options) throws IOException {
    Path image = make(options);
    assertThat(Entry.differences(withoutTimes(listed(image)), withoutTimes(Kernel.list(plain))))
        .isEmpty();
    Files.delete(image);
  }

  /**
   * File data between its blocks fragments the directory. Current kernels cannot mount version 4.
   */
  @Test
  void readsFragmentedVersion4Directory() throws IOException {
    Path root = Files.createDirectory(directory.resolve("many"));
    Path many = Files.createDirectory(root.resolve("pieces"));
    for (int i = 0; i < 1500; i++) {
      String name = "a-name-that-is-so-long-that-few-of-them-fit-into-a-block-" + i;
      Files.writeString(many.resolve(name), (name + "\n").repeat(80));
    }
    Path image = directory.resolve("pieces.img");
    XfsImages.make(image, "-m crc=0 -i size=256 -b size=4096", root, 48 * MEBIBYTE);
    String form = Tool.run("xfs_db", "-r", "-c", "path /pieces", "-c", "p core", image).text();
    assertThat(form).contains("core.version = 2", "core.format = 3 (btree)");
    Map<String, Entry> listed = withoutTimes(listed(image));
    assertThat(Entry.differences(listed, withoutTimes(Kernel.list(root)))).isEmpty();
    assertThat(listed).hasSize(1502);
    Files.delete(image);
  }

  /** mkfs.xfs does not copy timestamps from the tree. */
  private static Map<String, Entry> withoutTimes(Map<String, Entry> entries) {
    TreeMap<String, Entry> result = new TreeMap<>();
    entries.forEach((path, e) ->
        result.put(
            path,
            new Entry(
                e.type(),
                e.mode(),
                e.uid(),
                e.gid(),
                e.size(),
                Instant.EPOCH,
                e.target(),
                e.sha256(),
                e.device())));
    return result;
  }

  private static void populate(Path point) {
    Tool.run("cp", "-a", tree, point.resolve("tree"));
    Tool.script(
        point,
        """
        mkdir leaf; for i in $(seq 300); do : > "leaf/a name that is long enough to fill blocks $i"; done
        seq -f '"leaf/a name that is long enough to fill blocks %g"' 1 3 300 | xargs rm
        ln -s "$(printf '%01000d' 7)" long-link; ln -s "$(printf '%0300d' 7)" longer
        : > unwritten; fallocate -l 100000 unwritten
        printf 'middle' | dd of=unwritten bs=1 seek=50000 conv=notrunc status=none
        printf short > beyond-the-end; fallocate -n -l 100000 beyond-the-end
        cp tree/size-300000 punched; fallocate -p -o 65536 -l 131072 punched
        cp --reflink=auto tree/size-1000000 shared
        printf changed | dd of=shared bs=1 seek=500000 conv=notrunc status=none
        for i in $(seq 100); do printf "$i" | dd of=pieces bs=1 seek=$((i * 131072)) conv=notrunc status=none; done
        mknod char c 5 1; mknod block b 300 70000; chown 70000:4000000000 block
        touch -d '2037-12-31 23:59:59.987654321 UTC' late; touch -d '1902-01-01 UTC' early
        mkdir attributes; cd attributes; : > few; : > many; : > large
        setfattr -n user.short -v value few; setfattr -n user.empty few
        setfattr -n trusted.secret -v value few; setfattr -n security.selinux -v label .
        setfattr -n user.large -v "$(printf 'large%.0s' $(seq 2000))" large
        for i in $(seq 100); do setfattr -n "user.attribute-$i" -v "the value of attribute number $i" many; done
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

  /** Blocks that mkfs.xfs did not use still hold old data, none of which is needed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-b size=1024 -d agcount=2",
        "-b size=4096 -m rmapbt=1",
      })
  void theKernelSeesTheSameFilesWithoutFreeSpace(String options) throws IOException {
    Path image = directory.resolve("full" + options.length());
    Path out = withoutFreeSpace(image, options);
    Kernel.required();
    assertThat(Entry.differences(Kernel.list(out, READ_ONLY), Kernel.list(image, READ_ONLY)))
        .isEmpty();
  }

  @Test
  void xfsRepairAcceptsVersion4WithoutFreeSpace() throws IOException {
    Path out = withoutFreeSpace(directory.resolve("version4"), "-m crc=0 -b size=512 -i size=256");
    assertThat(Entry.differences(withoutTimes(listed(out)), withoutTimes(Kernel.list(plain))))
        .isEmpty();
  }

  private static Path withoutFreeSpace(Path image, String options) throws IOException {
    int size = 48 << 20;
    Images.random(image, 9, size);
    XfsImages.make(image, options, plain, size);
    String name = image.getFileName().toString();
    JsonNode result = cli.json("checkin", image, name, "--free-space", "drop");
    assertThat(result.get("droppedBytes").longValue()).isGreaterThan(size / 3);
    Path out = directory.resolve(name + ".out");
    cli.good("checkout", name, out);
    Tool.run("xfs_repair", "-n", "-o", "force_geometry", out);
    assertThat(Images.differingBytesThatAreNotZero(image, out)).isZero();
    return out;
  }
}
