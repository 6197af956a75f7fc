package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkin.GivenMachine.Changes;
import io.intarsia.library.checkin.GivenMachine.Disk;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.user.LocalUsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server reads the disks of a machine through the connection. */
@Tag("slow")
class MachineThroughServerTest {
  private static final CheckInRequest REQUEST = CheckInRequest.builder("vm").build();
  private static final int SIZE = (6 << 20) + 512;

  @TempDir Path directory = Path.of("");
  private final Random random = new Random(38);
  private final AtomicLong readBytes = new AtomicLong();
  private LocalServices local;
  private LibraryServer server;
  private String token = "";

  @BeforeEach
  void start() throws IOException {
    local = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    try (AccountService accounts = Accounts.of(local)) {
      accounts.addAccount(new Account("anna.test", Set.of(), false), null);
      TokenRequest all = new TokenRequest("anna.test", "", TokenRights.ALL, Set.of(), null);
      token = accounts.createToken(all).secret();
    }
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        LibraryServer.start(
            local,
            new ServerSettings(directory.resolve("socket"), any, null, null, List.of()),
            new LocalUsers(Set.of(System.getProperty("user.name", ""))),
            _ -> {},
            null);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    local.close();
  }

  private Library connect(String address) throws IOException {
    return RemoteLibrary.open(
        new ServerAccess(
            Objects.requireNonNull(ServerAddress.parse(address)), token, null, false, null, null));
  }

  @Test
  void backsUpIncrementallyOverASocket() throws IOException {
    try (Library remote = RemoteLibrary.open(directory.resolve("socket"))) {
      backUpTwice(remote);
    }
  }

  /** The proxy drops some responses. Hundreds of changed ranges must need only a few requests. */
  @Test
  void backsUpIncrementallyThroughALossyProxy() throws IOException {
    try (WholeMessagesProxy proxy = new WholeMessagesProxy(server.port());
        Library remote = connect("http://127.0.0.1:" + proxy.port())) {
      backUpTwice(remote);
      assertThat(proxy.requests()).isLessThan(250);
    }
  }

  private void backUpTwice(Library remote) throws IOException {
    List<byte[]> disks = List.of(randomBytes(SIZE), randomBytes(SIZE));
    List<Attachment> files =
        List.of(
            new Attachment("empty", new byte[0]), new Attachment("nvram.gz", randomBytes(100_000)));
    RangeList all = new RangeList();
    all.add(0, SIZE);
    List<Disk> whole =
        disks.stream().map(each -> new Disk(new RestrictedSource(each, all), 512, null)).toList();
    String base =
        remote.checkIn(new GivenMachine(whole, files, null), REQUEST, Progress.none()).id();
    RangeList changed = new RangeList();
    for (int at = 0; at < SIZE - 1000; at += 1000 + random.nextInt(20_000)) {
      changed.add(at, at + 700L);
      for (byte[] disk : disks) {
        System.arraycopy(randomBytes(700), 0, disk, at, 700);
      }
    }
    ChangedRanges ranges = ChangedRanges.of(changed, SIZE);
    List<Disk> parts =
        List.of(
            new Disk(new RestrictedSource(disks.get(0), changed), 512, new Changes(0, ranges)),
            new Disk(new RestrictedSource(disks.get(1), changed), 512, new Changes(1, ranges)));
    readBytes.set(0);
    remote.checkIn(new GivenMachine(parts, files, base), REQUEST, Progress.none());
    assertThat(readBytes).hasValue(2 * changed.bytes());
    for (int i = 0; i < 2; i++) {
      try (ByteSource stored = local.openDisk(ImageReference.parse("vm@2"), i)) {
        assertThat(Arrays.mismatch(stored.read(0, SIZE), disks.get(i))).isNegative();
      }
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    local.cat(PathReference.parse("vm:attachments:/nvram.gz"), file);
    assertThat(file.toByteArray()).isEqualTo(files.getLast().bytes());

    Disk broken = new Disk(new RestrictedSource(disks.getFirst(), changed), 512, null);
    GivenMachine unreadable = new GivenMachine(List.of(broken), files, null);
    assertThatThrownBy(() -> remote.checkIn(unreadable, REQUEST, Progress.none()))
        .hasMessageContaining("is not to be read");
    assertThat(local.versions("vm")).hasSize(2);
  }

  /** The server receives only the changes, and must not treat the rest of the disk as zeros. */
  @Test
  void resendsTheDiskIfItsBaseIsDamaged() throws IOException {
    byte[] bytes = randomBytes(SIZE);
    MemorySource source = new MemorySource("disk", bytes);
    try (Library remote = connect("http://127.0.0.1:" + server.port())) {
      GivenMachine first = new GivenMachine(List.of(new Disk(source, 512, null)), List.of(), null);
      String base = remote.checkIn(first, REQUEST, Progress.none()).id();
      deletePacks(1 << 20);
      local.verify(VerifyRequest.full(), Progress.none());
      Disk unchanged =
          new Disk(source, 512, new Changes(0, ChangedRanges.of(new RangeList(), SIZE), true));
      remote.checkIn(
          new GivenMachine(List.of(unchanged), List.of(), base), REQUEST, Progress.none());
      assertIntact(remote, bytes);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemoteCheckInSendsLostDataAgain(boolean verified) throws IOException {
    byte[] bytes = randomBytes(SIZE);
    CheckInRequest request = CheckInRequest.of(Files.write(directory.resolve("disk"), bytes), "vm");
    try (Library remote = connect("http://127.0.0.1:" + server.port())) {
      remote.checkIn(request, Progress.none());
      deletePacks(
          verified
              ? 1 << 20
              : 0); // with the objects missing, the check-in detects the damage itself
      if (verified) {
        local.verify(VerifyRequest.full(), Progress.none());
      }
      remote.checkIn(request, Progress.none());
      assertIntact(remote, bytes);
    }
  }

  private void deletePacks(long largerThan) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("store/packs"))) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        if (Files.size(pack) > largerThan) {
          Files.delete(pack);
        }
      }
    }
  }

  private void assertIntact(Library remote, byte[] bytes) throws IOException {
    assertThat(remote.versions("vm")).hasSize(2).allMatch(version -> version.lost() == 0);
    try (ByteSource stored = local.openDisk(ImageReference.parse("vm@2"), 0)) {
      assertThat(Arrays.mismatch(stored.read(0, SIZE), bytes)).isNegative();
    }
    assertThat(local.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
  }

  /** The proxy renames the operation to one that the server does not know. */
  @Test
  void advisesUpgradingAServerThatLacksTheOperation() throws IOException {
    Disk disk = new Disk(new MemorySource("disk", randomBytes(512)), 512, null);
    GivenMachine machine = new GivenMachine(List.of(disk), List.of(), null);
    try (WholeMessagesProxy proxy =
            new WholeMessagesProxy(server.port(), head -> head.replace("-machine", "-later"));
        Library remote = connect("http://127.0.0.1:" + proxy.port())) {
      assertThatThrownBy(() -> remote.checkIn(machine, REQUEST, Progress.none()))
          .hasMessageContainingAll("too old for this client", "upgrade the server");
    }
  }

  /** The proxy makes the server refuse calls of version 3 in version 2, as release 0.9.0 does. */
  @Test
  void onlyALargeBootFileNeedsAServerOfVersion3() throws IOException {
    GivenMachine large = withKernel(Attachment.MAX_BYTES + 1);
    try (WholeMessagesProxy proxy =
            new WholeMessagesProxy(
                server.port(), head -> head.replace("/library/v3/", "/library/v2/later-"));
        Library old = connect("http://127.0.0.1:" + proxy.port())) {
      assertThatThrownBy(() -> old.checkIn(large, REQUEST, Progress.none()))
          .hasMessageContainingAll("boot files", "upgrade the server");
      old.checkIn(withKernel(Attachment.MAX_BYTES), REQUEST, Progress.none());
    }
    assertThat(local.versions("vm")).hasSize(1);

    try (Library current = connect("http://127.0.0.1:" + server.port())) {
      current.checkIn(large, REQUEST, Progress.none());
    }
    ByteArrayOutputStream kernel = new ByteArrayOutputStream();
    local.cat(PathReference.parse("vm:attachments:/kernel"), kernel);
    assertThat(kernel.toByteArray()).isEqualTo(large.files().getFirst().bytes());
  }

  private GivenMachine withKernel(int sizeBytes) {
    Disk disk = new Disk(new MemorySource("disk", randomBytes(512)), 512, null);
    return new GivenMachine(
        List.of(disk), List.of(new Attachment("kernel", randomBytes(sizeBytes))), null);
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /** A disk that allows reads only in the given ranges, and that the library must not close. */
  private final class RestrictedSource implements ByteSource {
    private final byte[] bytes;
    private final RangeList ranges;

    RestrictedSource(byte[] bytes, RangeList ranges) {
      this.bytes = bytes;
      this.ranges = ranges;
    }

    @Override
    public long size() {
      return bytes.length;
    }

    @Override
    public String description() {
      return "disk";
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      if (ranges.nextOutside(offset) < offset + length) {
        throw new IOException(offset + " is not to be read");
      }
      readBytes.addAndGet(length);
      System.arraycopy(bytes, (int) offset, target, targetOffset, length);
    }

    @Override
    public void close() {
      throw new AssertionError("closed");
    }
  }
}
