package io.intarsia.store.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.DirectoryBlobs;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An I/O error must not be mistaken for a missing file. */
class UnreadableTest {
  private static final Faults ALL_FAILS = new Faults(0, 0, 0, 1, 0, 0, 0, 0);

  @Test
  void propagatesIoErrorsFromExistsSizeAndList() throws Exception {
    World world = new World(new Random(1), Defect.NONE);
    world.runPhase(
        ALL_FAILS,
        List.of(actor -> {
          SimFileSystem process = world.process(actor);
          DirectoryBlobs blobs = new DirectoryBlobs(process.getPath("/store"), "test");
          assertThatThrownBy(() -> blobs.exists("records/1.rec"))
              .isInstanceOf(InjectedException.class);
          assertThatThrownBy(() -> blobs.size("records/1.rec"))
              .isInstanceOf(InjectedException.class);
          assertThatThrownBy(() -> blobs.list("packs/")).isInstanceOf(InjectedException.class);
        }));
  }

  @Test
  void listingNeverOmitsUnreadableSubdirectory() throws Exception {
    World world = new World(new Random(1), Defect.NONE);
    Disk disk = world.disk();
    for (String name : List.of("/store", "/store/packs", "/store/packs/00")) {
      disk.create(name, true);
    }
    disk.create("/store/packs/00/a.pack", false);
    // Listing takes three operations; each fails in turn.
    List<String> operations =
        List.of("list /store/packs", "stat /store/packs/00", "list /store/packs/00");
    for (int i = 0; i < operations.size(); i++) {
      SimFileSystem process = world.process(null);
      DirectoryBlobs blobs = new DirectoryBlobs(process.getPath("/store"), "test");
      process.failOnce(i + 1);
      assertThatThrownBy(() -> blobs.list("packs/"))
          .isInstanceOf(InjectedException.class)
          .hasMessageEndingWith(operations.get(i));
      assertThat(blobs.list("packs/")).containsExactly("packs/00/a.pack");
    }
  }
}
