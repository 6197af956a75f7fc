package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("disk")
class CheckOutSyncTest {
  private static final List<String> FORMATS = List.of("raw", "vhd", "vmdk-stream", "qcow2");

  /** Uses Java Flight Recorder to observe each fsync of a file or directory. */
  @Test
  void syncsFileAndDirectoryUnlessSyncIsSkipped(@TempDir Path directory) throws IOException {
    Path disk = Files.write(directory.resolve("disk"), Seeded.bytes(Seeded.fixed(), 8192));
    Path events = directory.resolve("events.jfr");
    try (Library library = Libraries.create(directory.resolve("store"), 4096);
        Recording recording = new Recording()) {
      library.checkIn(CheckInRequest.of(disk, "disk"), Progress.none());
      recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
      recording.start();
      checkOut(library, Files.createDirectory(directory.resolve("synced")), false);
      checkOut(library, Files.createDirectory(directory.resolve("skipped")), true);
      recording.dump(events);
    }
    List<String> synced =
        RecordingFile.readAllEvents(events).stream().map(each -> each.getString("path")).toList();
    assertThat(synced)
        .noneMatch(path -> path.startsWith(directory + "/skipped"))
        .filteredOn(path -> path.startsWith(directory + "/synced"))
        .hasSize(2 * FORMATS.size());
    assertThat(directory.resolve("skipped/raw")).hasSameBinaryContentAs(disk);
  }

  private static void checkOut(Library library, Path into, boolean skipSync) throws IOException {
    Qcow2Options compressed =
        new Qcow2Options(Qcow2StreamWriter.Compression.ZSTD, null, null, false);
    for (String format : FORMATS) {
      Qcow2Options options = format.equals("qcow2") ? compressed : null;
      library.checkOut(
          new CheckOutRequest(
              ImageReference.parse("disk"),
              into.resolve(format),
              format,
              null,
              true,
              options,
              skipSync),
          OutputStream.nullOutputStream(),
          Progress.none());
    }
  }
}
