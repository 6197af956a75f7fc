package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Run;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What survives if the database is lost together with the end of the recovery log. */
@Tag("daemon")
@Tag("slow")
class LostLogEndTest {
  private static final int PART_BYTES = 64 << 10;
  private static final int PARTS = 3;

  @TempDir Path home = Path.of("");
  private final byte[] expected = new byte[PARTS * PART_BYTES];

  private Run run(Path host, String... words) {
    return Run.at(
        home,
        Stream.concat(Stream.of("--store", host.toString()), Stream.of(words))
            .toArray(String[]::new));
  }

  private static void on(Path host, IoConsumer<Library> work) throws IOException {
    try (ClusterLocation location =
            new ClusterLocation(ClusterSettings.read(host, Map.of(), _ -> {}));
        Library library = Libraries.open(location, KeySource.NONE, Principal.ofProcess())) {
      work.accept(library);
    }
  }

  private void write(LiveImages images, String name, int part) throws IOException {
    try (WritableDisk disk = images.open(name)) {
      disk.write((long) part * PART_BYTES, expected, part * PART_BYTES, PART_BYTES);
    }
  }

  private static TreeSet<String> log(TestCluster cluster) {
    TreeSet<String> names = new TreeSet<>(cluster.objects().keySet());
    names.removeIf(name -> !name.contains("/recovery/"));
    return names;
  }

  @Test
  void repairReportsTheLossAndRestoresEachHostsCommits() throws IOException {
    new Random(1).nextBytes(expected);
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      Path owner = cluster.host(store, home.resolve("owner"));
      Path other = cluster.host(store, home.resolve("other"));
      assertThat(run(owner, "init").status()).isZero();
      on(
          owner,
          library -> {
            try (LiveImages images = new LiveImages(library)) {
              images.createEmpty("vm", expected.length);
              write(images, "vm", 0);
              images.commitPrivately(List.of("vm"));
            }
          });
      String lastKept = log(cluster).getLast();
      on(
          owner,
          library -> {
            try (LiveImages images = new LiveImages(library)) {
              images.createEmpty("new", PART_BYTES);
              write(images, "new", 0);
              write(images, "vm", 1);
              images.commitPrivately(List.of("new", "vm"));
              write(images, "vm", 2);
            }
          });
      List<String> end = List.copyOf(log(cluster).tailSet(lastKept, false));
      cluster.loseDatabase(store);
      cluster.objects().put(end.getFirst(), new byte[10]);
      assertThat(run(other, "repair").err()).contains("cannot recover the database");
      cluster.objects().keySet().removeAll(log(cluster).tailSet(end.getFirst()));

      Run repair = run(other, "repair");
      assertThat(repair.status()).as(repair.err()).isEqualTo(3);
      assertThat(repair.text()).contains("on every host that has live images");
      assertThat(run(other, "gc").err()).contains("on hold");
      Run verify = run(owner, "verify");
      assertThat(verify.status()).isEqualTo(3);
      assertThat(verify.text())
          .contains("commit of the live image 'vm'", "commit of the live image 'new'");

      Run restoring = run(owner, "repair");
      assertThat(restoring.text())
          .as(restoring.err())
          .contains("'vm' has been restored", "'new' has been restored as recovered-");
      for (String command : List.of("repair --accept-lost-records", "gc", "verify")) {
        Run next = run(other, command.split(" "));
        assertThat(next.status()).as(next.text() + next.err()).isZero();
      }
      on(
          owner,
          library -> {
            ImageReference recovered = ImageReference.parse(library.list().getFirst().name());
            try (LiveImages images = new LiveImages(library);
                ByteSource vm = images.open("vm");
                ByteSource lost = library.openDisk(recovered, 0)) {
              assertThat(vm.read(0, expected.length)).isEqualTo(expected);
              assertThat(lost.read(0, PART_BYTES)).isEqualTo(vm.read(0, PART_BYTES));
            }
          });
    }
  }
}
