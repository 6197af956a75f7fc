package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpacePressureTest {
  private static final int MIB = 1 << 20;

  @TempDir Path home = Path.of("");

  @Test
  void choosesTheLargeOverlaysOnceAThirdOfTheSpaceIsUsed() throws IOException {
    try (Library library = Libraries.create(home.resolve("store"), 4096);
        LiveImages images = new LiveImages(library)) {
      LiveDirectory directory = new LiveDirectory(library.directory());
      images.createEmpty("busy", 4 * MIB);
      images.createEmpty("quiet", 4 * MIB);
      try (WritableDisk busy = images.open("busy");
          WritableDisk quiet = images.open("quiet")) {
        assertThat(new SpacePressure(directory, () -> 0).due(images.inUse())).isEmpty();

        busy.write(0, new byte[2 * MIB], 0, 2 * MIB);
        quiet.write(MIB, new byte[1], 0, 1);
        assertThat(new SpacePressure(directory, () -> 5 * MIB).due(images.inUse())).isEmpty();
        assertThat(new SpacePressure(directory, () -> 4 * MIB).due(images.inUse()))
            .containsExactly(LibraryServices.of(library).liveRecords().find("busy").id());
      }
    }
  }
}
