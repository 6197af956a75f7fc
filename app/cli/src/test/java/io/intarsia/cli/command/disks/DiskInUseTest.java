package io.intarsia.cli.command.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.Run;
import io.intarsia.library.checkout.NewFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command replaces or overwrites a file that another process uses as a disk. */
@Tag("slow")
class DiskInUseTest {
  private static final byte[] OLD = new byte[8192];

  @TempDir Path home;
  private Path disk = Path.of("");
  private final List<Process> holders = new ArrayList<>();

  @BeforeEach
  void storeAnImage() throws IOException {
    byte[] bytes = new byte[4096];
    Arrays.fill(bytes, (byte) 1);
    Run.good(home, "checkin", Files.write(home.resolve("new"), bytes).toString(), "image");
    disk = Files.write(home.resolve("vm.raw"), OLD);
  }

  @AfterEach
  void stopHolders() {
    holders.forEach(holder -> holder.destroyForcibly().onExit().join());
  }

  /** Starts a process that keeps a file open and takes no lock. */
  private void holdOpen(String redirection, Path file) throws IOException {
    String script = "exec 3" + redirection + "\"$0\"; echo; read line";
    holders.add(new ProcessBuilder("sh", "-c", script, file.toString()).start());
    assertThat(holders.getLast().getInputStream().read()).isEqualTo('\n');
  }

  private void assertRefused(String... words) {
    Run run = Run.at(home, words);
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("in use by another program", "PID " + holders.getLast().pid());
    assertThat(disk).hasBinaryContent(OLD);
  }

  @Test
  void refusesToOverwriteAnOpenDiskEvenThroughLinks() throws IOException {
    holdOpen("<>", disk);
    Path symbolic = Files.createSymbolicLink(home.resolve("symbolic"), disk);
    Path hard = Files.createLink(home.resolve("hard"), disk);
    assertRefused("checkout", "image", disk.toString());
    assertRefused("checkout", "image", symbolic.toString(), "--format", "qcow2");
    assertRefused("deploy", "image", hard.toString());
    stopHolders();
    Run.good(home, "checkout", "image", disk.toString());
    assertThat(disk).hasSameBinaryContentAs(home.resolve("new"));
  }

  @Test
  void refusesToOverwriteADiskOpenForReading() throws IOException {
    holdOpen("<", disk);
    assertRefused("checkout", "image", disk.toString());
    assertRefused("deploy", "image", disk.toString());
  }

  @Test
  void overwritesATextFileOpenForReading() throws IOException {
    Path text = Files.writeString(home.resolve("text"), "some text");
    holdOpen("<", text);
    Run.good(home, "checkout", "image", text.toString());
  }

  @Test
  void detectsADiskOpenedDuringTheWrite() throws IOException {
    try (NewFile file = NewFile.create(disk)) {
      holdOpen("<>", disk);
      assertThatThrownBy(file::keep).hasMessageContaining("in use by another program");
    }
    assertThat(disk).hasBinaryContent(OLD);
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".tmp"));
    }
  }
}
