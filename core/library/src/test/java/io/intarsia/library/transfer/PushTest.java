package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.RecordLog;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushed versions arrive unchanged, and little data is transferred. */
@Tag("slow")
class PushTest {
  private static final ImageReference BASE = new ImageReference("base", 1);

  @TempDir static Path disks = Path.of("");
  @TempDir Path directory = Path.of("");
  private LibraryServices from;
  private LibraryServices to;

  @BeforeAll
  static void makeDisks() throws IOException {
    Stores.makeDisks(disks);
    try (LibraryServices sender =
        LibraryServices.of(Libraries.create(disks.resolve("from"), 1 << 16))) {
      Stores.checkIn(sender, disks.resolve("v1"), "base", null, "the first");
      Stores.checkIn(sender, disks.resolve("v2"), "derived", BASE, "the second");
    }
  }

  @BeforeEach
  void create() throws IOException {
    Shell.run(disks, "cp -a from '" + directory + "'");
    from = LibraryServices.of(Libraries.open(directory.resolve("from")));
    to = LibraryServices.of(Libraries.create(directory.resolve("to"), 1 << 14));
  }

  @AfterEach
  void close() throws IOException {
    from.close();
    to.close();
  }

  @Test
  void sendsOnlyTheDeltaFromAKnownVersion() throws IOException {
    assertThat(Stores.push(from, "base", to).sentBytes()).isGreaterThan(3_000_000);
    PushResult derived = Stores.push(from, "derived", to);
    // almost nothing of the changed 2 MB file, plus 100 kB of random data
    assertThat(derived.sentBytes()).isBetween(100_000L, 160_000L);
    Stores.assertStored(to, "base", disks.resolve("v1"));
    Stores.assertStored(to, "derived", disks.resolve("v2"));
    VersionSummary source = from.versions("derived").getFirst();
    VersionSummary destination = to.versions("derived").getFirst();
    assertThat(destination.id()).isEqualTo(source.id());
    assertThat(destination.created()).isEqualTo(source.created());
    assertThat(destination.message()).isEqualTo("the second");
    assertThat(destination.derivedFrom()).isEqualTo("base@1");
    PushResult again = Stores.push(from, "derived", to);
    assertThat(again.received().added()).isFalse();
    assertThat(again.sentBytes()).isZero();
  }

  /** Older releases would lose the kept file, so the record's format version locks them out. */
  @Test
  void sendsAKeptFileWithItsVersion() throws IOException {
    Path file = disks.resolve("v1");
    from.checkIn(CheckInRequest.of(file, "kept").withFileKept(), Progress.none());
    Stores.push(from, "kept", to);
    try (ByteSource stored = to.openFile(ImageReference.parse("kept"))) {
      assertThat(stored.read(0, (int) stored.size())).isEqualTo(Files.readAllBytes(file));
    }
    Path record = directory.resolve("to/records/0000000000000001.rec");
    assertThat(Files.readAllBytes(record)[8]).isEqualTo((byte) RecordLog.ATTEMPT_VERSION);
  }

  @Test
  void rejectsANameThatBelongsToADifferentImage() throws IOException {
    Stores.checkIn(to, disks.resolve("v2"), "base", null, "another image");
    assertThatThrownBy(() -> Stores.push(from, "base", to))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("--as NAME");
    new PushVersion(from.transfer(), to.transfer(), Progress.none()).run(BASE, "other");
    Stores.assertStored(to, "other", disks.resolve("v1"));
    assertThatThrownBy(() ->
            new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE)
                .run(sent -> {}))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("a different image with the same name: 'base'");
  }

  @Test
  void pushAllCopiesAllImageMetadata() throws IOException {
    Stores.checkIn(from, disks.resolve("v2"), "base", null, "removed");
    Stores.checkIn(from, disks.resolve("v2"), "base", null, "third");
    from.remove(new ImageReference("base", 2), false);
    from.setDefault("base", 1);
    from.describe("base", "a description");
    from.label("base", List.of(new ImageLabel("key", "value")));
    from.changeAccess("base", List.of(new AccessGrant("@team", AccessRight.WRITE)));
    from.setOwner("base", "anna");
    from.lock("base", "for a reason", true);
    List<PushResult> sent = new ArrayList<>();
    PushAll pushAll =
        new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE);
    pushAll.run(sent::add);
    assertThat(sent).hasSize(3);
    assertReplicated();
    pushAll.run(sent::add);
    assertThat(sent).as("versions that a second run sends").hasSize(3);
    from.setLocked("base", false);
    Stores.checkIn(from, disks.resolve("v1"), "base", null, "fourth");
    from.setLocked("base", true);
    pushAll.run(sent::add);
    assertThat(sent).hasSize(4);
    assertReplicated();
  }

  /** For example, a copy of an image is pushed back to the store where others use it. */
  @Test
  void pushAllKeepsMetadataSetAtTheDestination() throws IOException {
    Stores.push(from, "base", to);
    to.setOwner("base", "anna");
    to.changeAccess("base", List.of(new AccessGrant("@team", AccessRight.WRITE)));
    PushAll pushAll =
        new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE);
    assertThat(pushAll.run(sent -> {})).containsExactly("base");
    assertThat(to.image("base").owner()).isEqualTo("anna");
    assertThat(to.image("base").details().access()).containsOnlyKeys("@team");
    from.describe("derived", "made by the mirror, so that it goes on");
    assertThat(pushAll.run(sent -> {})).containsExactly("base");
    assertThat(to.image("derived").details().description()).startsWith("made by the mirror");
  }

  /** A lock that lets its holder add versions is preserved, and version numbers may differ. */
  @Test
  void pushAllKeepsLocksAndDefaultsForExistingVersions() throws IOException {
    Stores.checkIn(from, disks.resolve("v2"), "base", null, "second");
    Stores.push(from, "base@1", to);
    Stores.push(from, "base@2", to);
    to.remove(BASE, false);
    assertThat(Stores.push(from, "base@1", to).received().version()).isEqualTo(3);
    from.lock("base", null, true);
    from.setDefault("base", 1);
    PushAll pushAll =
        new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE);
    pushAll.run(sent -> {});
    Stores.checkIn(from, disks.resolve("v2"), "base", null, "third");
    pushAll.run(sent -> {});
    assertThat(to.image("base").locked()).isTrue();
    Stores.assertStored(to, "base", disks.resolve("v1"));
  }

  /** The version that was checked in last remains the newest. */
  @Test
  void olderVersionKeepsItsNumberWhenPushedLater() throws IOException {
    Stores.checkIn(from, disks.resolve("v2"), "base", null, "second");
    Stores.push(from, "base@2", to);
    Stores.push(from, "base@1", to);
    assertThat(to.versions("base")).extracting(VersionSummary::version).containsExactly(1, 2);
    Path record = directory.resolve("to/records/0000000000000001.rec");
    assertThat(Files.readAllBytes(record)[8])
        .as("older releases expect 1")
        .isEqualTo((byte) RecordLog.ATTEMPT_VERSION);
    Stores.assertStored(to, "base", disks.resolve("v2"));
  }

  /** A server may still be processing the request of a client that has disconnected. */
  @Test
  void addsAConcurrentlyReceivedVersionOnlyOnce() throws Exception {
    SentVersion version = from.transfer().offer(BASE).version();
    Transfer receiver =
        intercept(
            to.transfer(),
            (method, _) -> {
              if (method.equals("finish")) {
                throw new IOException("cut off");
              }
            });
    assertThatThrownBy(
            () -> new PushVersion(from.transfer(), receiver, Progress.none()).run(BASE, null))
        .hasMessage("cut off");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Received>> all = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        all.add(
            threads.submit(
                () -> to.transfer().finish(version, List.of(), "base", Progress.none())));
      }
      for (Future<Received> each : all) {
        assertThat(each.get().version()).isEqualTo(1);
      }
    }
    assertThat(to.versions("base")).hasSize(1);
  }

  private void assertReplicated() throws IOException {
    List<ReplicatedImage> source = from.transfer().images();
    List<ReplicatedImage> destination = to.transfer().images();
    assertThat(destination.stream().map(ReplicatedImage::withoutVersions))
        .isEqualTo(source.stream().map(ReplicatedImage::withoutVersions).toList());
    for (int i = 0; i < source.size(); i++) {
      assertThat(destination.get(i).versions())
          .usingRecursiveFieldByFieldElementComparatorIgnoringFields("order")
          .isEqualTo(source.get(i).versions());
    }
  }

  /** Any call may fail at any byte; data that has arrived is not sent again. */
  @Test
  void anInterruptedPushResumes() throws IOException {
    long whole = Stores.push(from, "base", to).sentBytes();
    long arrived = whole * 9 / 10;
    // Only the interrupted group and the list of fingerprints are sent again.
    long limit = whole - arrived + Group.MAX_BYTES + 100_000;
    assertThat(limit).as("a limit that a new start would exceed").isLessThan(arrived);
    try (LibraryServices interrupted =
        LibraryServices.of(Libraries.create(directory.resolve("second"), 1 << 16))) {
      for (long bytes : new long[] {1000, arrived, whole / 20}) {
        Transfer broken = failingAfter(interrupted.transfer(), bytes);
        assertThatThrownBy(
                () -> new PushVersion(from.transfer(), broken, Progress.none()).run(BASE, null))
            .isInstanceOf(IOException.class)
            .hasMessageContaining("cut off");
      }
      assertThat(Stores.push(from, "base", interrupted).sentBytes()).isLessThan(limit);
      Stores.assertStored(interrupted, "base", disks.resolve("v1"));
    }
  }

  /** gc frees data that no version references yet, and the push sends it again. */
  @ParameterizedTest
  @ValueSource(strings = {"put", "finish"})
  void succeedsDespiteConcurrentGc(String gcBefore) throws IOException {
    assertThatThrownBy(() ->
            new PushVersion(
                    from.transfer(), failingAfter(to.transfer(), 3_000_000), Progress.none())
                .run(BASE, null))
        .hasMessageContaining("cut off");
    boolean[] isDone = {false};
    Transfer receiver =
        intercept(
            to.transfer(),
            (method, _) -> {
              if (method.equals(gcBefore) && !isDone[0]) {
                isDone[0] = true;
                to.gc(false, Progress.none());
              }
            });
    new PushVersion(from.transfer(), receiver, Progress.none()).run(BASE, null);
    Stores.assertStored(to, "base", disks.resolve("v1"));
  }

  /** Runs before each call. */
  @FunctionalInterface
  private interface Interceptor {
    void call(String method, Object[] arguments) throws IOException;
  }

  private static Transfer intercept(Transfer whole, Interceptor interceptor) {
    return (Transfer)
        Proxy.newProxyInstance(
            Transfer.class.getClassLoader(),
            new Class<?>[] {Transfer.class},
            (_, method, arguments) -> {
              interceptor.call(method.getName(), arguments);
              try {
                return method.invoke(whole, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** Returns a receiver whose input fails after the given number of bytes. */
  private static Transfer failingAfter(Transfer whole, long bytes) {
    long[] remaining = {bytes};
    return intercept(
        whole,
        (_, arguments) -> {
          for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof InputStream in) {
              arguments[i] = new FailingStream(in, remaining);
            }
          }
        });
  }

  private static final class FailingStream extends InputStream {
    private final InputStream in;
    private final long[] remaining;

    FailingStream(InputStream in, long[] remaining) {
      this.in = in;
      this.remaining = remaining;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (remaining[0] <= 0) {
        throw new IOException("cut off");
      }
      int count = in.read(into, offset, (int) Math.min(length, remaining[0]));
      remaining[0] -= count;
      return count;
    }
  }
}
