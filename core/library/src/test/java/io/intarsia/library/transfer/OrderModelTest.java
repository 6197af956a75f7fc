package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three stores check in, remove and exchange the versions of one image. Each version's message is
 * its serial number. A push and a pull are the same transfer.
 */
@Tag("slow")
class OrderModelTest {
  private static final int STEPS = 45;

  /** The odd second keeps all dates distinct, since clocks are wrong by whole hours. */
  private static final Duration TICK = Duration.ofSeconds(3601);

  @TempDir private Path directory;
  private final List<Host> hosts = new ArrayList<>();
  private volatile Instant time = Instant.parse("2020-01-01T00:00:00Z");
  private int serial;

  private final class Host {
    private final Library library;
    private volatile Duration skew = Duration.ZERO;

    Host() throws IOException {
      StoreBackend real = StoreBackend.of(directory.resolve("store" + hosts.size()));
      Callable<?> coordination =
          () -> replacing(Coordination.class, real.coordination(), "now", () -> time.plus(skew));
      library =
          Libraries.create(
              replacing(StoreBackend.class, real, "coordination", coordination),
              StoreOptions.ofChunkSize(4096));
      hosts.add(this);
    }

    List<VersionSummary> versions() throws IOException {
      return library.list().isEmpty() ? List.of() : library.versions("web");
    }

    List<Integer> order() throws IOException {
      return versions().stream().map(OrderModelTest::serial).toList();
    }

    int newest() throws IOException {
      return serial(library.show(ImageReference.parse("web")).summary());
    }

    void checkIn() throws IOException {
      tick();
      byte[] bytes = ByteBuffer.allocate(4096).putInt(++serial).array();
      Path disk = Files.write(directory.resolve("disk"), bytes);
      Stores.checkIn(library, disk, "web", null, Integer.toString(serial));
      assertThat(newest()).isEqualTo(serial);
    }

    void remove(VersionSummary version) throws IOException {
      library.remove(new ImageReference("web", version.version()), false);
    }

    Host pullAll(Host from) throws IOException {
      tick();
      new PushAll(
              LibraryServices.of(from.library).transfer(),
              LibraryServices.of(library).transfer(),
              Progress.none(),
              null,
              RateLimit.NONE)
          .run(_ -> {});
      return this;
    }
  }

  static LongStream seeds() {
    long seed = Long.getLong("intarsia.seed", 1);
    return LongStream.range(0, Boolean.getBoolean("intarsia.long") ? 30 : 1).map(i -> seed + i);
  }

  @AfterEach
  void close() throws IOException {
    for (Host host : hosts) {
      host.library.close();
    }
  }

  @Test
  void aCopyOfAMergeNeedsNoCommonAncestor() throws IOException {
    Host old = new Host();
    old.checkIn();
    Host recovered = new Host().pullAll(old);
    old.checkIn();
    recovered.checkIn();
    recovered.pullAll(old).remove(recovered.versions().getFirst());

    Host copy = new Host().pullAll(new Host().pullAll(recovered));

    assertThat(copy.order()).containsExactly(2, 3);
    assertThat(copy.newest()).isEqualTo(3);
    assertThat(copy.versions()).map(VersionSummary::version).containsExactly(3, 2);
    assertThat(copy.library.image("web").details().labels()).isEmpty();
    assertThat(copy.library.verify(new VerifyRequest(0, false), Progress.none()).damaged())
        .isEmpty();
  }

  @Test
  void sendsAVersionThatWasCheckedInAtTheTimeOfARemovedOne() throws IOException {
    Host source = new Host();
    source.checkIn();
    Instant first = time;
    source.checkIn();
    Host copy = new Host().pullAll(source);
    source.remove(source.versions().getFirst());
    source.skew = Duration.between(time.plus(TICK), first);
    source.checkIn();

    assertThat(copy.pullAll(source).order()).containsExactly(1, 2, 3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allStoresHaveTheTrueOrderIfClocksAreRight(long seed) throws IOException {
    run(seed, true);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aCopyHasItsSourcesOrderWhateverTheClocksSay(long seed) throws IOException {
    run(seed, false);
  }

  private void run(long seed, boolean areClocksRight) throws IOException {
    System.out.println("seed " + seed);
    SplittableRandom random = new SplittableRandom(seed);
    Host first = new Host();
    first.checkIn();
    List<Host> three = List.of(first, new Host().pullAll(first), new Host().pullAll(first));
    for (int step = 0; step < STEPS; step++) {
      int at = random.nextInt(3);
      Host host = three.get(at);
      if (!areClocksRight && random.nextInt(3) == 0) {
        host.skew = Duration.ofHours(random.nextInt(-50, 50));
      }
      switch (random.nextInt(5)) {
        case 0, 1 -> host.checkIn();
        case 2 -> {
          for (VersionSummary each : host.versions().reversed().stream().skip(1).toList()) {
            if (random.nextBoolean()) {
              host.remove(each);
            }
          }
        }
        default -> transfer(three.get((at + random.nextInt(1, 3)) % 3), host, random);
      }
      assertThat(host.newest()).isEqualTo(host.order().getLast());
      if (areClocksRight) {
        assertThat(host.order()).isSorted();
      }
    }
    for (Host source : three) {
      Host copy = new Host();
      copy.skew = Duration.ofHours(random.nextInt(-100, 100));
      assertThat(copy.pullAll(source).order()).isEqualTo(source.order());
      assertThat(copy.newest()).isEqualTo(source.newest());
    }
  }

  private void transfer(Host from, Host to, SplittableRandom random) throws IOException {
    tick();
    if (common(from.order(), to.order()).isEmpty()) {
      // The images would be refused as unrelated.
      for (VersionSummary each : to.versions()) {
        to.remove(each);
      }
    }
    List<Integer> source = from.order();
    List<Integer> before = to.order();
    if (random.nextInt(3) == 0) {
      int number = from.versions().get(random.nextInt(source.size())).version();
      Stores.push(from.library, "web@" + number, to.library);
    } else {
      assertThat(to.pullAll(from).order()).containsAll(source);
    }
    List<Integer> after = to.order();
    assertThat(common(after, before)).as("the receiver's own order").isEqualTo(before);
    if (common(source, before).equals(common(before, source))) {
      assertThat(common(after, source)).as("the sender's order").isEqualTo(common(source, after));
    }
  }

  private synchronized void tick() {
    time = time.plus(TICK);
  }

  private static List<Integer> common(List<Integer> order, List<Integer> other) {
    return order.stream().filter(other::contains).toList();
  }

  private static int serial(VersionSummary version) {
    return Integer.parseInt(Objects.requireNonNull(version.message()));
  }

  private static <T> T replacing(Class<T> type, T real, String name, Callable<?> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return method.getName().equals(name)
                    ? answer.call()
                    : method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
              }
            }));
  }
}
