package io.intarsia.formats.filesystem.udf;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.filesystem.DiskTool;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.HostileWalk;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Survey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UdfReaderTest {
  @TempDir Path directory = Path.of("");

  private static FileSystem open(byte[] image) throws IOException {
    MemorySource source = new MemorySource("image", image);
    return FileSystems.recognise(source).orElseThrow().open(source);
  }

  private String blkid(Path image, String field) throws IOException {
    return DiskTool.run("blkid", "-p", "-s", field, "-o", "value", image).strip();
  }

  @Test
  void readsInstallationMedia() throws IOException {
    FileSystem fileSystem = open(UdfImage.make(directory, "CCCOMA_X64"));
    assertThat(fileSystem.type()).isEqualTo("udf");
    assertThat(fileSystem.label()).isEqualTo("CCCOMA_X64");
    assertThat(fileSystem.uuid()).isEqualTo(blkid(directory.resolve("image.iso"), "UUID"));
    Map<String, Inode> inodes = Survey.inodes(fileSystem);
    Path tree = directory.resolve("tree");
    try (Stream<Path> paths = Files.walk(tree)) {
      for (Path path : paths.toList()) {
        Inode inode = Survey.inode(inodes, "/" + tree.relativize(path));
        if (Files.isRegularFile(path)) {
          assertThat(Survey.content(fileSystem, inode)).isEqualTo(Files.readAllBytes(path));
          assertThat(inode.mtimeSeconds())
              .isEqualTo(Files.getLastModifiedTime(path).toInstant().getEpochSecond());
        }
        inodes.remove("/" + tree.relativize(path));
      }
    }
    assertThat(inodes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--media-type=hd --blocksize=512",
        "--media-type=hd --blocksize=4096",
        "--media-type=dvdram"
      })
  void readsHardDiskAndDvdRamVolumes(String options) throws IOException {
    Path image = directory.resolve("disk");
    DiskTool.run("truncate", "-s", "20M", image);
    DiskTool.run("sh", "-c", "exec mkudffs -l Größe " + options + " \"$0\"", image);
    try (FileSource source = FileSource.open(image)) {
      FileSystem fileSystem = FileSystems.recognise(source).orElseThrow().open(source);
      assertThat(fileSystem.label()).isEqualTo("Größe");
      assertThat(fileSystem.uuid()).isEqualTo(blkid(image, "UUID"));
      assertThat(Survey.inodes(fileSystem)).containsKey("/");
    }
  }

  @Test
  void readsThroughMetadataPartition() throws IOException {
    byte[] image = UdfImage.make(directory, "METADATA");
    FileSystem plain = open(image);
    FileSystem fileSystem = open(UdfImage.withMetadataPartition(image));
    assertThat(fileSystem.root().number()).isEqualTo(plain.root().number() | 1L << 32);
    assertThat(Survey.inodes(fileSystem).keySet()).isEqualTo(Survey.inodes(plain).keySet());
  }

  @Test
  void diskWithRockRidgeIsReadAsIso9660() throws IOException {
    Path file = directory.resolve("both.iso");
    Path tree = UdfImage.tree(directory);
    DiskTool.run("genisoimage", "-quiet", "-udf", "-R", "-o", file, tree);
    assertThat(open(Files.readAllBytes(file)).type()).isEqualTo("iso9660");
  }

  @Test
  void decodesSymlinkTargets() throws IOException {
    byte[] components = {2, 0, 0, 0, 5, 4, 0, 0, 8, 'u', 's', 'r', 3, 0, 0, 0, 5, 2, 0, 0, 8, 'x'};
    assertThat(LinkTarget.read(components, "link"))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("/usr/../x");
  }

  @Test
  void handlesRandomCorruption() throws IOException {
    byte[] image = UdfImage.make(directory, "DAMAGED");
    int rounds = Boolean.getBoolean("intarsia.long") ? 300 : 80;
    HostileWalk.corrupted(
        UdfFileSystem.READER,
        image,
        rounds,
        (damaged, random, _) -> {
          for (int flips = 0; flips < 1 << random.nextInt(9); flips++) {
            damaged[UdfLayout.RECOGNITION + random.nextInt(350 * 2048)] =
                (byte) random.nextInt(256);
          }
          UdfImage.fixChecksums(damaged);
        });
  }
}
