package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.formats.image.qcow2.Qcow2StreamWriter.Backing;
import io.intarsia.formats.image.qcow2.Qcow2StreamWriter.Compression;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The percentage and the remaining time require a total that the count reaches exactly. */
class CheckOutProgressTest {
  @TempDir Path directory;

  @Test
  void progressReachesItsTotalInEveryFormat() throws IOException {
    try (Library library = Libraries.create(directory.resolve("store"), 64 << 10)) {
      byte[] disk = new byte[9 << 20];
      for (int version = 1; version <= 2; version++) {
        byte[] data = new byte[300_000];
        new Random(version).nextBytes(data);
        System.arraycopy(data, 0, disk, version * 3_000_000, data.length);
        Path file = Files.write(directory.resolve("disk.raw"), disk);
        library.checkIn(CheckInRequest.of(file, "disk"), Progress.none());
      }
      for (CheckOutRequest request : requests()) {
        CountingProgress counted = new CountingProgress();
        library.checkOut(request, OutputStream.nullOutputStream(), counted);
        assertThat(counted.total).as("%s", request).isPositive().isEqualTo(counted.done.get());
      }
    }
  }

  private List<CheckOutRequest> requests() {
    ImageReference image = new ImageReference("disk", 2);
    Path out = directory.resolve("out");
    List<CheckOutRequest> requests = new ArrayList<>();
    requests.add(CheckOutRequest.builder(image).verify(true).build());
    for (String format : CheckOutRequest.formats()) {
      requests.add(CheckOutRequest.builder(image).file(out).format(format).verify(true).build());
    }
    for (Qcow2Options options :
        List.of(
            new Qcow2Options(Compression.ZLIB, null, null, false),
            new Qcow2Options(
                Compression.NONE,
                new ImageReference("disk", 1),
                new Backing("below", "raw"),
                false))) {
      requests.add(
          CheckOutRequest.builder(image)
              .file(out)
              .format("qcow2")
              .verify(true)
              .qcow2(options)
              .build());
    }
    return requests;
  }

  private static final class CountingProgress implements Progress {
    final AtomicLong done = new AtomicLong();
    long total;

    @Override
    public void begin(String what, long totalBytes) {
      total = totalBytes;
      done.set(0);
    }

    @Override
    public void advance(long bytes) {
      done.addAndGet(bytes);
    }

    @Override
    public void end() {}
  }
}
