package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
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
    final Library first;
    final Library second;
    final LiveImages here;
    final LiveImages there;

    Hosts(Path home) throws IOException {
      Path file = Files.write(home.resolve("disk"), new byte[20_000]);
      store = new SharedStore(home, CheckInRequest.of(file, "web"));
      first = store.open("first");
      second = store.open("second");
      here = new LiveImages(first);
      there = new LiveImages(second);
      here.create("vm", new ImageReference("web", 1), null, null);
    }

    @Override
    public void close() throws IOException {
      here.close();
      there.close();
      first.close();
      second.close();
    }
  }

  private static int firstByte(Library library, String image) throws IOException {
    try (ByteSource disk = library.openDisk(ImageReference.parse(image), 0)) {
      return disk.read(0, 1)[0];
    }
  }

  private static void write(WritableDisk disk, int value) throws IOException {
    disk.write(0, new byte[] {(byte) value}, 0, 1);
  }

  private static String commit(LiveImages images, String name) throws IOException {
    CheckInResult made = Objects.requireNonNull(images.commit(name, null, null, Progress.none()));
    return made.image() + "@" + made.version();
  }

  @Test
  void bothHostsCommitWhatTheyWroteApart() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      WritableDisk running = hosts.here.open("vm");
      write(running, 1);
      assertThat(commit(hosts.here, "vm")).isEqualTo("web@2");
      write(running, 2);
      hosts.store.loseHosts();
      assertThat(hosts.there.find("vm").gone()).isTrue();
      assertThatThrownBy(() -> hosts.there.open("vm")).hasMessageContaining("takeover vm");

      hosts.there.takeOver("vm");
      try (WritableDisk next = hosts.there.open("vm")) {
        assertThat(next.read(0, 1)[0]).isEqualTo((byte) 1);
        write(next, 3);
      }

      // the first host was only cut off
      assertThatThrownBy(() -> hosts.here.open("vm")).hasMessageContaining("'vm-first'");
      CheckInResult left = hosts.here.commit("vm", null, null, Progress.none());
      assertThat(Objects.requireNonNull(left).image()).isEqualTo("vm-first");
      assertThat(left.notes()).last().asString().contains("another host took over 'vm'");
      assertThat(firstByte(hosts.second, "vm-first")).isEqualTo(2);
      assertThat(commit(hosts.there, "vm")).isEqualTo("web@3");
      assertThat(firstByte(hosts.first, "web")).isEqualTo(3);

      write(running, 4);
      running.close();
      assertThat(commit(hosts.here, "vm-first")).isEqualTo("vm-first@2");
    }
  }

  @Test
  void whatAHostHasOpenIsLeftToIt() throws IOException {
    try (Hosts hosts = new Hosts(home);
        WritableDisk _ = hosts.here.open("vm")) {
      String open = "open on host first";
      assertThat(hosts.here.listHere()).hasSize(1);
      assertThat(hosts.there.listHere()).isEmpty();
      assertThat(hosts.there.find("vm").usedBy()).isNotNull();
      assertThatThrownBy(() -> hosts.there.open("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.there.discard("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.there.takeOver("vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> commit(hosts.there, "vm")).hasMessageContaining(open);
      assertThatThrownBy(() -> hosts.here.takeOver("vm")).hasMessageContaining("already");
    }
  }

  @Test
  void anEmptyDiskHasNothingToGoOnFrom() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      hosts.here.createEmpty("new", 4096);
      assertThatThrownBy(() -> hosts.there.takeOver("new")).hasMessageContaining("never committed");
      assertThatThrownBy(() -> hosts.there.discard("new")).hasMessageContaining("host first");
      hosts.store.loseHosts();
      hosts.there.discard("new");
      assertThat(hosts.here.list()).extracting(LiveImage::name).containsExactly("vm");
    }
  }

  /** A node without the database has the records of a minute before, and a newer catalog. */
  @Test
  void aHostReadsOnWithoutTheNewestRecord() throws IOException {
    try (Hosts hosts = new Hosts(home)) {
      assertThat(hosts.here.list()).hasSize(1);
      try (Stream<Path> records = Files.list(home.resolve("store/records"))) {
        Files.delete(records.max(Comparator.naturalOrder()).orElseThrow());
      }
      try (Coordination.Held _ = hosts.store.lockRecords()) {
        assertThat(hosts.here.list()).hasSize(1);
      }
    }
  }
}
