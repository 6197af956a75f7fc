package io.intarsia.bytes.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("disk")
class HostFileSystemTest {
  private static final int EXT4 = 0xEF53;
  private static final int NFS = 0x6969;
  private static final int SMB2 = 0xFE534D42;
  private static final int ZFS = 0x2FC12FC1;

  @TempDir Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "0x6969, 0:50, NFS",
    "0xFE534D42, 0:50, SMB",
    "0x00C36400, 0:50, Ceph",
    "0x01161970, 253:1, GFS2",
    "0x7461636F, 253:1, OCFS2",
    "0x65735546, 0:50, FUSE",
    "0x65735546, 8:1,",
    "0xEF53, 8:1,",
    "0x9123683E, 0:50,",
    "0x2FC12FC1, 0:50,",
  })
  void identifiesSharedFileSystems(String type, String device, String name) {
    assertThat(HostFileSystem.sharedName(Long.decode(type).intValue(), device)).isEqualTo(name);
  }

  @Test
  void knowsWhichFileSystemsHaveReliableLeasesAndHoles() {
    assertThat(HostFileSystem.hasMeaningfulLeases(EXT4)).isTrue();
    assertThat(HostFileSystem.hasMeaningfulLeases(NFS)).isFalse();
    assertThat(HostFileSystem.hasMeaningfulLeases(SMB2)).isFalse();
    assertThat(HostFileSystem.hasReliableHoles(EXT4)).isTrue();
    assertThat(HostFileSystem.hasReliableHoles(ZFS)).isFalse();
  }

  @Test
  void readsSameFileSystemTypeAsStat() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    Process stat = new ProcessBuilder("stat", "-f", "-c", "%t", file.toString()).start();
    String type = stat.inputReader().readLine();
    int descriptor = Linux.open(file, 0);
    try {
      assertThat(Integer.toHexString(Linux.fileSystemType(descriptor))).isEqualTo(type);
    } finally {
      Linux.close(descriptor);
    }
  }

  @Test
  void identifiesCommonLocalFileSystemsFromMountTable() throws IOException {
    Path memory = Path.of("/dev/shm");
    assertThat(HostFileSystem.isCommonLocal(memory))
        .isEqualTo(Files.getFileStore(memory).type().equals("tmpfs"));
    assertThat(HostFileSystem.isCommonLocal(Path.of("/proc"))).isFalse();
  }

  @Test
  void returnsNoSharedNameForMissingPath() throws IOException {
    assertThat(HostFileSystem.sharedName(directory.resolve("none"))).isNull();
  }
}
