package io.intarsia.bytes.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountInfoTest {
  @TempDir private Path directory;

  /** Each character stands for one byte. */
  private List<MountInfo> parse(String... lines) throws IOException {
    String text = String.join("\n", lines) + "\n";
    return MountInfo.read(
        Files.writeString(directory.resolve("mountinfo"), text, StandardCharsets.ISO_8859_1));
  }

  @Test
  void decodesEachEscapeOnce() throws IOException {
    assertThat(parse("9 1 0:7 / /a\\040-\\040b\\011\\012\\134040\r rw - fuse.x /c\\043\\9\\ rw"))
        .containsExactly(
            new MountInfo("0:7", "/a - b\t\n\\040\r", false, "fuse.x", "/c#\\9\\", false));
  }

  @Test
  void acceptsAnyNumberOfOptionalFields() throws IOException {
    assertThat(
            parse(
                "7 1 8:1 / /a ro - ext4 /dev/sda1 rw,errors=remount-ro",
                "8 1 8:2 /sub /b rw master:1 shared:2 unknown - xfs /dev/sda2 ro,noquota",
                "9 1 0:3 / /c rw master:1 - nfs shared:/c rw"))
        .containsExactly(
            new MountInfo("8:1", "/a", false, "ext4", "/dev/sda1", false),
            new MountInfo("8:2", "/b", true, "xfs", "/dev/sda2", true),
            new MountInfo("0:3", "/c", false, "nfs", "shared:/c", false));
  }

  @Test
  void acceptsASourceThatIsEmptyOrADash() throws IOException {
    assertThat(parse("8 1 0:8 / /a rw - tmpfs  ro", "9 1 0:9 / /b rw - tmpfs - ro"))
        .containsExactly(
            new MountInfo("0:8", "/a", false, "tmpfs", "", true),
            new MountInfo("0:9", "/b", false, "tmpfs", "-", true));
  }

  @Test
  void replacesBytesThatAreNotUtf8() throws IOException {
    assertThat(parse("8 1 0:8 / /caf\351 rw - tmpfs caf\303\251 rw"))
        .containsExactly(new MountInfo("0:8", "/caf\ufffd", false, "tmpfs", "café", false));
  }

  @Test
  void skipsIncompleteLines() throws IOException {
    assertThat(parse("", "- a b c", "8 1 0:8 / /a rw - tmpfs", "9 1 0:9 / /b rw - tmpfs x rw"))
        .extracting(MountInfo::mountPoint)
        .containsExactly("/b");
  }

  @Test
  void agreesWithStatAboutProc() throws IOException {
    String device = DeviceNumber.text((Long) Files.getAttribute(Path.of("/proc"), "unix:dev"));
    assertThat(MountInfo.list())
        .filteredOn(mount -> mount.mountPoint().equals("/proc") && mount.type().equals("proc"))
        .extracting(MountInfo::device)
        .contains(device);
  }
}
