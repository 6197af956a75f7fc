package io.intarsia.formats.image.qcow2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.Qemu;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads images created by QEMU, with QEMU as the reference. */
class Qcow2ReadTest {
  private static final int SIZE = (5 << 20) + 1536;

  /** Needs two L2 tables with 4 KiB clusters, and a two-cluster L1 table with 512-byte ones. */
  private static final int SIZE_FOR_SMALL_CLUSTERS = (9 << 18) + 1536;

  @TempDir Path directory = Path.of("");
  private Random random = new Random(0);

  @BeforeEach
  void seed() {
    random = Qemu.random();
  }

  private DiskImage open(Path image, Path... allowed) throws IOException {
    return DiskImages.open(
        FileSource.open(image), null, AllowedBackingFiles.of(image, List.of(allowed)));
  }

  private void assertReads(Path image, byte[] model, Path... allowed) throws IOException {
    try (DiskImage opened = open(image, allowed)) {
      assertThat(opened.format()).isEqualTo("qcow2");
      Qemu.assertSame(opened.disk(), model, random);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster_size=512",
        "cluster_size=1024,compat=0.10",
        "cluster_size=4096",
        "cluster_size=64k",
        "cluster_size=64k,compat=0.10",
        "cluster_size=2M",
        "cluster_size=16k,extended_l2=on",
        "cluster_size=64k,extended_l2=on",
        "cluster_size=2M,extended_l2=on",
        "cluster_size=64k,preallocation=metadata",
        "cluster_size=4096,preallocation=falloc",
        "cluster_size=512,compression_type=zstd",
        "cluster_size=64k,compression_type=zstd",
        "cluster_size=2M,compression_type=zstd,extended_l2=on",
        "cluster_size=64k,lazy_refcounts=on,refcount_bits=1"
      })
  void readsAllKindsPlainAndCompressed(String options) throws IOException {
    byte[] model = Qemu.disk(random, options.contains("=2M") ? SIZE : SIZE_FOR_SMALL_CLUSTERS);
    Path raw = Files.write(directory.resolve("raw"), model);
    Path plain = directory.resolve("plain.qcow2");
    Path compressed = directory.resolve("compressed.qcow2");
    convert(raw, plain, options);
    assertReads(plain, model);
    if (!options.contains("preallocation")) {
      convert(raw, compressed, options, "-c");
      assertReads(compressed, model);
    }
  }

  private static void convert(Path raw, Path image, String options, String... more)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("convert", "-f", "raw", "-O", "qcow2"));
    arguments.addAll(List.of(more));
    arguments.addAll(List.of("-o", options, raw.toString(), image.toString()));
    Qemu.img(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster_size=512",
        "cluster_size=4096",
        "cluster_size=64k",
        "cluster_size=16k,extended_l2=on",
        "cluster_size=64k,extended_l2=on,compression_type=zstd"
      })
  void readsBackingChainAfterRandomWrites(String options) throws IOException {
    byte[] baseData = Qemu.disk(random, SIZE - 700_000);
    Path base = Files.write(directory.resolve("base.raw"), baseData);
    Path middle = directory.resolve("middle.qcow2");
    Path top = directory.resolve("top.qcow2");
    createWithRandomWrites(middle, options, base, "raw");
    createWithRandomWrites(top, options, middle, "qcow2");
    assertReads(middle, Qemu.read(middle), base);
    assertReads(top, Qemu.read(top), middle, base);
  }

  /**
   * QEMU 7.2 corrupts about one in 300 images with extended L2 entries when compressed writes are
   * mixed with discards. Its own check reports such images, and they cannot serve as a reference.
   */
  private void createWithRandomWrites(Path image, String options, Path base, String format)
      throws IOException {
    for (int i = 0; i < 10; i++) {
      create(image, options, base, format);
      Qemu.io(image, "qcow2", randomCommands(SIZE));
      if (Qemu.isValid(image)) {
        return;
      }
    }
    fail("QEMU damaged ten images in a row");
  }

  private static void create(Path image, String options, Path base, String format)
      throws IOException {
    String name = base.getFileName().toString();
    Qemu.img(
        "create",
        "-q",
        "-f",
        "qcow2",
        "-o",
        options,
        "-b",
        name,
        "-F",
        format,
        image.toString(),
        Integer.toString(SIZE));
  }

  private List<String> randomCommands(int size) {
    String[] kinds = {"write -P 0x%x", "write -z", "write -z -u", "discard", "write -c -P 0x%x"};
    List<String> commands = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      int pattern = 1 + random.nextInt(255);
      String kind = kinds[random.nextInt(kinds.length)];
      boolean compress = kind.contains("-c");
      int unit = compress ? 65536 : 512;
      int offset = random.nextInt((size - 400_000) / unit) * unit;
      int length = compress ? 65536 : 512 * (1 + random.nextInt(random.nextBoolean() ? 8 : 600));
      commands.add(kind.formatted(pattern) + " " + offset + " " + length);
    }
    return commands;
  }

  @Test
  void readsZerosBeyondEndOfBackingFile() throws IOException {
    byte[] baseData = Qemu.disk(random, 70_000);
    baseData[69_999] = 1;
    Path base = Files.write(directory.resolve("base.raw"), baseData);
    Path top = directory.resolve("top.qcow2");
    create(top, "cluster_size=64k", base, "raw");
    byte[] model = Arrays.copyOf(baseData, SIZE);
    assertReads(top, model, base);
    try (DiskImage image = open(top, base)) {
      assertThat(image.disk().nextData(70_000)).isEqualTo(SIZE);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"data_file_raw=off", "data_file_raw=on", "extended_l2=on"})
  void readsExternalDataFiles(String option) throws IOException {
    byte[] model = Qemu.disk(random, SIZE);
    Path raw = Files.write(directory.resolve("raw"), model);
    Path image = directory.resolve("image.qcow2");
    Path data = directory.resolve("image.data");
    convert(raw, image, "data_file=image.data," + option);
    Qemu.img("amend", "-f", "qcow2", "-o", "data_file=image.data", image.toString());
    // QEMU stores the name relative to its own directory.
    if (Files.notExists(data)) {
      Files.move(Path.of("image.data"), data);
    }
    assertReads(image, model, data);
  }

  @Test
  void reportsOmittedSnapshotsAndBitmaps() throws IOException {
    Path image = directory.resolve("image.qcow2");
    Qemu.img("create", "-q", "-f", "qcow2", image.toString(), "1M");
    Qemu.img("snapshot", "-c", "one", image.toString());
    Qemu.img("snapshot", "-c", "two", image.toString());
    Qemu.img("bitmap", "--add", image.toString(), "changes");
    try (DiskImage opened = open(image)) {
      assertThat(opened.leftOut()).containsExactly("2 internal snapshots", "1 bitmap");
      assertThat(opened.notes()).isEmpty();
    }
  }

  @Test
  void readsImagesThatAreMarkedDirtyOrCorrupt() throws IOException {
    byte[] model = Qemu.disk(random, SIZE);
    Path raw = Files.write(directory.resolve("raw"), model);
    Path image = directory.resolve("image.qcow2");
    convert(raw, image, "cluster_size=64k");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.seek(79);
      file.write(3);
    }
    assertReads(image, model);
    try (DiskImage opened = open(image)) {
      assertThat(opened.notes()).hasSize(2);
      assertThat(opened.notes().getFirst()).contains("corrupt");
    }
  }

  @Test
  void rejectsLuksEncryptionByName() throws IOException {
    Path image = directory.resolve("image.qcow2");
    Qemu.img("create", "-q", "-f", "qcow2", image.toString(), "1M");
    // crypt_method, written by hand: QEMU's own LUKS images need a timing loop that gives up on a
    // busy machine.
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.seek(35);
      file.write(2);
    }
    assertThatThrownBy(() -> open(image))
        .isInstanceOf(UnsupportedException.class)
        .hasMessageContaining("LUKS");
  }

  @Test
  void findsDataInHugeSparseDisk() throws IOException {
    Path image = directory.resolve("image.qcow2");
    Qemu.img("create", "-q", "-f", "qcow2", image.toString(), "100T");
    Qemu.io(image, "qcow2", List.of("write -P 7 90T 4k"));
    try (DiskImage opened = open(image)) {
      long offset = 90L << 40;
      assertThat(opened.disk().size()).isEqualTo(100L << 40);
      assertThat(opened.disk().nextData(0)).isEqualTo(offset);
      assertThat(opened.disk().nextData(offset + 65536)).isEqualTo(100L << 40);
      assertThat(opened.disk().read(offset, 2)).containsExactly(7, 7);
    }
  }
}
