package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How commits get along with another process that wants the live image "vm". */
@Tag("slow")
@Timeout(300)
class OtherProcessCommitsTest {
  @TempDir Path store = Path.of("");

  private Library library;
  private LiveImages images;
  private OtherProcess other;

  @BeforeEach
  void start() throws IOException {
    other = new OtherProcess();
    library = Libraries.create(store, 4096);
    images = new LiveImages(library);
    images.createEmpty("vm", 8192);
  }

  @AfterEach
  void stop() throws Exception {
    images.close();
    library.close();
    other.stop();
  }

  private WritableDisk written(String name) throws IOException {
    WritableDisk disk = images.open(name);
    disk.write(0, new byte[] {1}, 0, 1);
    return disk;
  }

  @Test
  void aCommandWaitsForTheCommitOfAVmThatHasShutDown() throws Exception {
    Path cut =
        store.resolve(
            "live/" + LibraryServices.of(library).liveRecords().find("vm").id() + "/layers/1");
    FutureTask<Boolean> commit =
        new FutureTask<>(() -> {
          images.commitPrivately(List.of("vm"));
          return true;
        });
    try (Coordination.Held _ =
        StoreBackend.of(store).coordination().lock(Coordination.Lock.COMMIT)) {
      try (WritableDisk _ = written("vm")) {
        new Thread(commit).start();
        while (!Files.exists(cut) && !commit.isDone()) {
          LockSupport.parkNanos(1_000_000);
        }
      }
      assertThat(other.run(store, "resize")).isEqualTo("waiting");
    }
    assertThat(commit.get()).isTrue();
    assertThat(other.nextLine()).isEqualTo("resized");
  }

  @Test
  void theProcessThatHasADiskOpenTakesItsSnapshot() throws Exception {
    written("vm").close();
    assertThat(other.run(store, "hold")).isEqualTo("opened");

    assertThat(LiveSnapshots.obstacles(library.directory())).isEmpty();
    assertThat(new LiveSnapshots(LibraryServices.of(library)).take()).isEmpty();
    assertThat(images.find("vm").writtenBytes()).isZero();

    assertThat(other.run(store, "release")).isEqualTo("closed");
    try (WritableDisk disk = images.open("vm")) {
      assertThat(disk.read(0, 1)).containsExactly(1);
    }
  }

  @Test
  void aDiskIsNotCommittedWithoutTheOthersOfItsVm() throws Exception {
    images.createEmpty("data", 8192);
    LibraryServices.of(library)
        .liveRecords()
        .group(LibraryServices.of(library).liveRecords().list());
    written("vm").close();
    written("data").close();
    assertThat(other.run(store, "hold")).isEqualTo("opened");

    assertThatThrownBy(() -> images.commit("data", "saved", null, Progress.none()))
        .hasMessageContaining("'vm' is open in process");
    images.commit("vm", "first", null, Progress.none());

    assertThat(images.find("data").writtenBytes()).isZero();
    assertThat(images.commit("data", "saved", null, Progress.none())).isNotNull();
    assertThat(other.run(store, "release")).isEqualTo("closed");
  }
}
