package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.archive.TarFile;
import io.intarsia.formats.image.mapped.ZeroDisk;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Digest;
import io.intarsia.library.stable.StableFiles.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the files of docs/internals/formats/stable.md against QEMU and GNU tar. */
class StableFilesTest {
  @TempDir Path directory;
  private LocalServices library;
  private StableFiles files;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    files = library.stableFiles();
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  /** Users pin these digests. If this test fails, fix the code and not the test. */
  @Test
  void theLayoutIsPinned() throws IOException {
    Path raw = Files.createFile(directory.resolve("disk.raw"));
    Images.resize(raw, (1600L << 20) + 512);
    Images.put(random(200_000), raw, 70_000);
    Images.put(random(100_000), raw, (512 << 20) - 40_000);
    Images.put(random(512), raw, 1600L << 20);
    String id = library.checkIn(CheckInRequest.of(raw, "disk"), Progress.none()).id();

    Path qcow2 = write(id, Kind.QCOW2);
    Tool.run("qemu-img", "check", qcow2);
    Tool.run("qemu-img", "compare", "-f", "raw", raw, qcow2);
    Path layer = write(id, Kind.CONTAINER_DISK);
    assertThat(Tool.run("tar", "--utc", "-tvf", layer).text().replaceAll(" +", " ").lines())
        .containsExactly(
            "dr-xr-xr-x 107/107 0 1970-01-01 00:00 disk/",
            "-r--r--r-- 107/107 " + Files.size(qcow2) + " 1970-01-01 00:00 disk/disk.img");
    Tool.run("tar", "-xf", layer, "-C", directory, "--strip-components=1");
    assertThat(Files.mismatch(directory.resolve("disk.img"), qcow2)).isEqualTo(-1);

    String pinnedQcow2 = "17ae5f86fd8668a652a077829c4284e5fc35fca38c3180987e77d7a50459cffb";
    String pinnedLayer = "0e94d63e2ad76bba54fda8be94c96c3ce3e6a60c90284e5331a372bddb52b1f2";
    assertThat(digest(id, Kind.QCOW2)).isEqualTo(new Digest(Files.size(qcow2), pinnedQcow2));
    assertThat(digest(id, Kind.CONTAINER_DISK))
        .isEqualTo(new Digest(Files.size(layer), pinnedLayer));
    assertThat(qcow2).hasDigest("SHA-256", pinnedQcow2);
    assertThat(layer).hasDigest("SHA-256", pinnedLayer);
  }

  /**
   * The file's chunks straddle clusters, so stored zeros fall differently with and without files.
   */
  @Test
  void bytesDoNotDependOnHowTheDiskWasStored() throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree"));
    byte[] bytes = new byte[4 << 20];
    for (int at = 0; at < bytes.length; at += 33 << 12) {
      bytes[at] = 1;
    }
    Files.write(tree.resolve("file"), bytes);
    Path raw = Images.ext(directory.resolve("disk.raw"), "-t ext4", tree, "16M");
    Tool.run("debugfs", "-w", "-R", "write " + tree.resolve("file") + " copy", raw);
    Cli cli = Cli.at(directory.resolve("store"));
    String plain = cli.json("checkin", raw, "plain", "--no-index").get("id").stringValue();
    Digest expected = digest(plain, Kind.QCOW2);

    String reindexed = library.reindex(ImageReference.parse("plain"), Progress.none()).id();
    assertThat(reindexed).isNotEqualTo(plain);
    assertThat(files.known(reindexed, Kind.QCOW2, 0)).isEqualTo(expected);

    try (LocalServices other =
        LocalServices.of(Libraries.create(directory.resolve("other"), 1 << 16))) {
      String id = other.checkIn(CheckInRequest.of(raw, "disk"), Progress.none()).id();
      assertThat(other.stableFiles().digest(id, Kind.QCOW2, 0, Progress.none()))
          .isEqualTo(expected);
    }

    library.gc(false, Progress.none());
    assertThat(files.known(reindexed, Kind.QCOW2, 0)).isEqualTo(expected);
  }

  @Test
  void writesTarMembersLargerThanEightGibibytes() throws IOException {
    TarFile tar = new TarFile();
    tar.add("large", 0444, 0, new ZeroDisk("zeros", 9L << 30));
    ByteSource bytes = tar.finish();
    Path file = Files.write(directory.resolve("large.tar"), bytes.read(0, 512));
    Images.resize(file, bytes.size());
    assertThat(Tool.run("tar", "-tvf", file).text()).contains(" " + (9L << 30) + " ");
  }

  private Digest digest(String id, Kind kind) throws IOException {
    return files.digest(id, kind, 0, Progress.none());
  }

  /** Reads in steps that match no boundary of the file. */
  private Path write(String id, Kind kind) throws IOException {
    Path path = directory.resolve(kind.name());
    try (ByteSource file = files.open(id, kind, 0);
        OutputStream out = Files.newOutputStream(path)) {
      for (long at = 0; at < file.size(); at += 70_001) {
        out.write(file.read(at, (int) Math.min(70_001, file.size() - at)));
      }
    }
    return path;
  }

  private static byte[] random(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }
}
