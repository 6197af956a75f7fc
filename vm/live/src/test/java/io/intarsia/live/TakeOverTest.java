package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveService.DiscardRequest;
import io.intarsia.live.LiveService.TakeOverRequest;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakeOverTest {
  @TempDir Path home = Path.of("");

  /** Two hosts that share a store; the first one has a live image. */
  private static final class Hosts implements AutoCloseable {
    final SharedStore store;
    final LibraryServices first;
    final LibraryServices second;
    final LiveImages onFirst;
    final LiveImages onSecond;

    Hosts(Path home) throws IOException {
      Path file = Files.write(home.resolve("disk"), new byte[20_000]);
      store = new SharedStore(home, CheckInRequest.of(file, "web"));
      first = LibraryServices.of(store.open("first"));
      second = LibraryServices.of(store.open("second"));
      onFirst = new LiveImages(first);
      onSecond = new LiveImages(second);
      onFirst.create("vm", new ImageReference("web", 1), null, null);
    }

    @Override
    public void close() throws IOException {
      onFirst.close();
      onSecond.close();
      first.close();
      second.close();
    }
  }

  private static int firstByte(LibraryServices library, String image) throws IOException {
    try (ByteSource disk = library.openDisk(ImageReference.parse(image), 0)) {
      return disk.read(0, 1)[0];
    }
  }

  private static void write(WritableDisk disk, int value) throws IOException {
    disk.write(0, new byte[] {(byte) value}, 0, 1);
  }

  private static String commit(LiveImages images, String name) throws IOException {
    CheckInResult result = Objects.requireNonNull(images.commit(name, null, null, Progress.none()));
    return result.image() + "@" + result.version();
  }

  @Test
  void commitsDivergedWritesSeparatelyAfterATakeover() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      WritableDisk running = hosts.onFirst.open("vm");
      write(running, 1);
      assertThat(commit(hosts.onFirst, "vm")).isEqualTo("vm@1");
      write(running, 2);
      hosts.store.loseHosts();
      assertThat(hosts.onSecond.find("vm").gone()).isTrue();
      assertThatThrownBy(() -> hosts.onSecond.open("vm")).hasMessageContaining("takeover vm");

      hosts.onSecond.takeOver("vm");
      try (WritableDisk next = hosts.onSecond.open("vm")) {
        assertThat(next.read(0, 1)[0]).isEqualTo((byte) 1);
        write(next, 3);
      }

      // The first host was only disconnected, and is still running.
      assertThatThrownBy(() -> hosts.onFirst.open("vm")).hasMessageContaining("'vm-first'");
      CheckInResult diverged = hosts.onFirst.commit("vm", null, null, Progress.none());
      assertThat(Objects.requireNonNull(diverged).image()).isEqualTo("vm-first");
      assertThat(diverged.notes()).last().asString().contains("another host took over 'vm'");
      assertThat(firstByte(hosts.second, "vm-first")).isEqualTo(2);
      assertThatThrownBy(() -> commit(hosts.onSecond, "vm")).hasMessageContaining("name the image");
      hosts.onSecond.commit("vm", "vm", null, Progress.none());
      assertThat(firstByte(hosts.first, "vm")).isEqualTo(3);

      write(running, 4);
      running.close();
      assertThat(commit(hosts.onFirst, "vm-first")).isEqualTo("vm-first@2");
    }
  }

  @Test
  void theFormerHostDoesNotReportAMovedImageAsUnchanged() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      hosts.onSecond.takeOver(new TakeOverRequest("vm", /* force= */ true));
      assertThatThrownBy(() -> commit(hosts.onFirst, "vm"))
          .hasMessageContaining("host second")
          .hasMessageContaining("run the commit on that host");
    }
  }

  @Test
  void rejectsOperationsOnAnImageOpenOnAnotherHost() throws IOException {
    try (Hosts hosts = new Hosts(home);
        WritableDisk _ = hosts.onFirst.open("vm")) {
      String open = "open on host first";
      assertThat(hosts.onFirst.listHere()).hasSize(1);
      assertThat(hosts.onSecond.listHere()).isEmpty();
      assertThat(hosts.onSecond.find("vm").usedBy()).isNotNull();
      assertThatThrownBy(() -> hosts.onSecond.open("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.onSecond.discard("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.onSecond.takeOver("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> commit(hosts.onSecond, "vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.onFirst.takeOver("vm")).hasMessageContaining("already");
    }
  }

  @Test
  void rejectsTakeoverOfAnEmptyDiskThatWasNeverCommitted() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      hosts.onFirst.createEmpty("new", 4096);
      assertThatThrownBy(() -> hosts.onSecond.takeOver("new"))
          .hasMessageContaining("never committed");
      assertThatThrownBy(() -> hosts.onSecond.discard("new")).hasMessageContaining("host first");
      hosts.store.loseHosts();
      hosts.onSecond.discard(new DiscardRequest("new", /* force= */ true));
      assertThat(hosts.onFirst.list()).extracting(LiveImage::name).containsExactly("vm");
    }
  }

  @Test
  void keepsWritesThatAnOlderHostHasDiscarded() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      hosts.onSecond.takeOver(new TakeOverRequest("vm", /* force= */ true));
      try (WritableDisk disk = hosts.onSecond.open("vm")) {
        write(disk, 1);
        commit(hosts.onSecond, "vm");
        disk.zero(0, 4096); // takes no space
      }
      hosts.first.liveRecords().discard(hosts.first.liveRecords().find("vm"));
      hosts.onSecond.createEmpty("vm", 4096);

      assertThat(hosts.onSecond.list())
          .filteredOn(LiveImage::isOrphaned)
          .extracting(LiveImage::name, LiveImage::base)
          .containsExactly(tuple("vm-second", "vm@1"));
      assertThat(commit(hosts.onSecond, "vm-second")).isEqualTo("vm-second@1");
      assertThat(firstByte(hosts.first, "vm-second")).isZero();
      assertThat(hosts.onSecond.list()).noneMatch(LiveImage::isOrphaned);
    }
  }

  @Test
  void keepsWritesWhoseNumberIsUsedAgain() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      try (WritableDisk disk = hosts.onFirst.open("vm")) {
        write(disk, 1);
      }
      long id = hosts.first.liveRecords().find("vm").id();
      Path live = home.resolve("first/live");
      Files.move(live.resolve(Long.toString(id)), live.resolve(Long.toString(id + 1)));
      hosts.onFirst.createEmpty("next", 4096);

      LiveImage lost = hosts.onFirst.list().getLast();
      assertThat(lost.name()).startsWith("lost-");
      assertThat(lost.writtenBytes()).isPositive();
      hosts.onFirst.discard(lost.name());
      assertThat(hosts.onFirst.list()).extracting(LiveImage::name).containsExactly("next", "vm");
    }
  }

  @Test
  void keepsLayersThatACloneOfTheHostHasCommitted() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      try (WritableDisk disk = hosts.onFirst.open("vm")) {
        write(disk, 1);
      }
      hosts
          .second
          .liveRecords()
          .rebase(hosts.second.liveRecords().find("vm"), new ImageReference("web", 1), 1);

      assertThatThrownBy(() -> hosts.onFirst.open("vm")).hasMessageContaining("missing");
      assertThat(hosts.onFirst.find("vm").writtenBytes()).isPositive();
    }
  }

  /** During a database outage, a node's records may be a minute older than its catalog. */
  @Test
  void keepsReadingWhenTheCatalogIsAheadOfTheRecords() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      assertThat(hosts.onFirst.list()).hasSize(1);
      try (Stream<Path> records = Files.list(home.resolve("store/records"))) {
        Files.delete(records.max(Comparator.naturalOrder()).orElseThrow());
      }
      try (Coordination.Held _ = hosts.store.lockRecords()) {
        assertThat(hosts.onFirst.list()).hasSize(1);
      }
    }
  }
}
