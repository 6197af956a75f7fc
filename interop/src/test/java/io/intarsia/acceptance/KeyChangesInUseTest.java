package io.intarsia.acceptance;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.cluster.TestCluster;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keys are added, removed, replaced and rotated, and processes are killed, while guests write and
 * clients read. No acknowledged write is lost, no reader gets an outdated version, and after each
 * re-encryption the removed key decrypts nothing new.
 */
@Tag("kill")
class KeyChangesInUseTest {
  private static final int DISK_BYTES = 2 << 20;

  /** The kernel keeps the listings of a mount for a moment. */
  private static final Duration MOUNT_PATIENCE = Duration.ofSeconds(30);

  private enum Step {
    ADD_KEY,
    REMOVE_KEY,
    ROTATE,
    KILL_ROTATION,
    REPLACE_KEY,
    REPLACE_KEY_WITH_KILL,
    KILL_SERVER
  }

  @TempDir Path directory = Path.of("");

  private final Random random = Sample.varyingRandom(33);
  private final List<ServingProcess> servers = new ArrayList<>();
  private final Map<ServingProcess, WritingGuest> guests = new LinkedHashMap<>();

  /** Each reads the default version of the image "web". */
  private final Map<String, IoSupplier<byte[]>> readers = new LinkedHashMap<>();

  private final List<Integer> spareKeys = new ArrayList<>();
  private final byte[] web = new byte[DISK_BYTES];
  private int version;
  private int keyInUse = 1;
  private Cli cli = Cli.at(directory);
  private Cli guestHost = cli;

  /** Changes when a rotation takes effect. */
  private IoSupplier<Integer> keysStamp = () -> 0;

  @AfterEach
  void killServers() {
    servers.forEach(ServingProcess::close);
  }

  @Test
  @Tag("root")
  void inADirectory() throws Exception {
    Kernel.required();
    Path store = directory.resolve("store");
    create(Cli.at(store));
    keysStamp = () -> Arrays.hashCode(Files.readAllBytes(store.resolve("keys")));
    Path socket = directory.resolve("nbd");
    addNbd(cli, ServingProcess.nbd(cli, key(), socket), socket);
    addMount(directory.resolve("mount"));
    addServer(cli);
    EmulatedGuest emulated = new EmulatedGuest(cli, key(), directory);
    try (ServingProcess vm = emulated.create().start()) {
      run(10, Step.values());
      vm.assertRuns();
      emulated.awaitWrite();
    }
  }

  @Test
  @Tag("daemon")
  void inACluster() throws Exception {
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      create(Cli.at(cluster.host(store, directory.resolve("one"))));
      keysStamp = () -> cluster.objects().keySet().hashCode();
      Cli other = Cli.at(cluster.host(store, directory.resolve("other")));
      Path socket = directory.resolve("nbd");
      try {
        addNbd(other, ServingProcess.node(other, key(), socket), socket);
        addServer(Cli.at(cluster.host(store, directory.resolve("third"))));
        run(3, Step.REPLACE_KEY);
      } finally {
        killServers();
      }
    }
  }

  private void create(Cli administrator) throws IOException {
    cli = administrator;
    newKey(key());
    good("init", "--encrypt");
    random.nextBytes(web);
    checkIn();
    readers.put("checkout", () -> checkOut(cli, "web", withKey()));
  }

  private void addNbd(Cli host, ServingProcess server, Path socket) throws Exception {
    guestHost = host;
    host.good(withKey("clone", "web", "nbd-vm"));
    addGuest(server, "nbd-vm", () -> GuestDisk.Nbd.open(socket, "live/nbd-vm"));
    readers.put("nbd", () -> Tool.output("nbdcopy", "nbd+unix:///web?socket=" + socket, "-"));
  }

  private void addMount(Path point) throws Exception {
    good("clone", "web", "mount-vm");
    addGuest(
        ServingProcess.mount(cli, key(), point),
        "mount-vm",
        () -> GuestDisk.Mounted.open(point.resolve("live/mount-vm.raw")));
    readers.put(
        "mount",
        () -> {
          Path disk = point.resolve("images/web/" + version + "/disk.raw");
          String wait = "until [ -e \"$0\" ]; do sleep 0.1; done; cat \"$0\"";
          return Tool.start(MOUNT_PATIENCE, false, "sh", "-c", wait, disk).out();
        });
  }

  private void addServer(Cli host) throws Exception {
    Path socket = directory.resolve("api");
    start(ServingProcess.server(host, key(), socket));
    readers.put(
        "the HTTP API",
        () -> {
          Tool.run("curl", "-fsS", "--unix-socket", socket, "http://localhost/health");
          String url = "http://localhost/api/images/web/default/disks/0";
          return Tool.output("curl", "-fsS", "--unix-socket", socket, url);
        });
    readers.put("a server's client", () -> checkOut(Cli.at(Path.of("unix:" + socket)), "web"));
  }

  private void start(ServingProcess server) throws Exception {
    servers.add(server);
    server.start();
  }

  private void addGuest(ServingProcess server, String name, IoSupplier<GuestDisk> connector)
      throws Exception {
    start(server);
    WritingGuest guest = new WritingGuest(name, connector, web, random.nextLong());
    guests.put(server, guest);
    guest.start();
  }

  /** Takes these steps in a random order, and in a long run each kind of step some more times. */
  private void run(int longRounds, Step... always) throws Exception {
    List<Step> steps = new ArrayList<>(List.of(always));
    for (int round = 0; round < Sample.count(0, longRounds); round++) {
      steps.addAll(List.of(Step.values()));
    }
    Collections.shuffle(steps, random);
    checkReaders();
    for (Step step : steps) {
      System.out.println(step);
      take(step);
      checkIn();
      checkReaders();
      if (random.nextBoolean()) {
        commit(List.copyOf(guests.values()).get(random.nextInt(guests.size())));
      }
    }
    for (WritingGuest guest : guests.values()) {
      guest.stop();
      commit(guest);
    }
    good("gc");
    good("verify");
  }

  private void take(Step step) throws Exception {
    switch (step) {
      case ADD_KEY -> spareKeys.add(addKey());
      case REMOVE_KEY ->
          good("key", "remove", spareKeys.isEmpty() ? addKey() : spareKeys.removeFirst());
      case ROTATE -> good("key", "rotate");
      case KILL_ROTATION -> killReencryption();
      case REPLACE_KEY -> replaceKey(false);
      case REPLACE_KEY_WITH_KILL -> replaceKey(true);
      case KILL_SERVER -> restart(servers.get(random.nextInt(servers.size())));
    }
  }

  /** Leaves the key in the file {@code new.key}. */
  private int addKey() throws IOException {
    Path added = newKey(directory.resolve("new.key"));
    return cli.json(withKey("key", "add", "--new-key-file", added)).get("id").intValue();
  }

  /** Replaces the key that all processes use. */
  private void replaceKey(boolean isKilled) throws Exception {
    LeakedKey leaked = Files.isDirectory(cli.store()) ? leak() : null;
    int removed = keyInUse;
    keyInUse = addKey();
    Files.move(directory.resolve("new.key"), key(), ATOMIC_MOVE);
    good("key", "remove", removed, "--allow-incomplete=rotation");
    if (isKilled) {
      killReencryption();
      good("key", "rotate", "--reencrypt", "--resume");
    } else {
      good("key", "rotate", "--reencrypt");
    }
    if (leaked != null) {
      assertReadsNothingNew(leaked);
    }
  }

  /** Also shows that the checks of a removed key can find something. */
  private LeakedKey leak() throws Exception {
    LeakedKey leaked = new LeakedKey(cli.store(), key(), directory.resolve("copy-" + version));
    assertThat(leaked.readableFiles()).anyMatch(file -> file.startsWith("records/"));
    for (WritingGuest guest : guests.values()) {
      guest.awaitWrites();
      assertThat(leaked.lastReadableWrite(guest.name())).isPositive();
    }
    return leaked;
  }

  private void assertReadsNothingNew(LeakedKey leaked) throws Exception {
    for (WritingGuest guest : guests.values()) {
      int earlier = guest.acknowledged() + 1; // one may be in progress
      guest.awaitWrites();
      assertThat(leaked.lastReadableWrite(guest.name())).isLessThanOrEqualTo(earlier);
    }
    checkIn();
    checkReaders();
    assertThat(leaked.readableFiles()).isEmpty();
  }

  /** Returns once the command has replaced the keys. */
  private Cli.Running startRotation(Object... words) throws Exception {
    int before = keysStamp.get();
    Cli.Running running = cli.start(withKey(words));
    while (keysStamp.get() == before && !running.process().waitFor(5, TimeUnit.MILLISECONDS)) {}
    return running;
  }

  private void killReencryption() throws Exception {
    Cli.Running running = startRotation("key", "rotate", "--reencrypt");
    if (running.process().waitFor(random.nextInt(4 << random.nextInt(11)), TimeUnit.MILLISECONDS)) {
      assertThat(running.process().exitValue()).as(Files.readString(running.err())).isZero();
    }
    running.process().destroyForcibly();
    Cli.end(running);
  }

  /** Kills a server while it may be following a rotation. */
  private void restart(ServingProcess server) throws Exception {
    WritingGuest guest = guests.get(server);
    Cli.Running rotation = startRotation("key", "rotate");
    rotation.process().waitFor(random.nextInt(1500), TimeUnit.MILLISECONDS);
    if (guest != null) {
      guest.awaitWrites();
    }
    server.kill();
    if (guest != null) {
      guest.awaitError();
    }
    server.start();
    if (guest != null) {
      guest.start();
    }
    Cli.Outcome outcome = Cli.end(rotation);
    assertThat(outcome.status()).as(outcome.err()).isZero();
  }

  private void checkIn() throws IOException {
    web[random.nextInt(web.length)]++;
    Path disk = Files.write(directory.resolve("web.raw"), web);
    version = cli.json(withKey("checkin", disk, "web")).get("version").intValue();
  }

  private void checkReaders() throws IOException {
    for (ServingProcess server : servers) {
      server.assertRuns();
    }
    guests.values().forEach(WritingGuest::awaitWrites);
    for (Map.Entry<String, IoSupplier<byte[]>> reader : readers.entrySet()) {
      assertThat(Arrays.equals(reader.getValue().get(), web))
          .as("%s has web@%d", reader.getKey(), version)
          .isTrue();
    }
  }

  private void commit(WritingGuest guest) throws IOException {
    int acknowledged = guest.acknowledged();
    String image = guest.name() + "-image";
    guestHost.good(withKey("commit", guest.name(), image));
    guest.assertHasWrites(checkOut(cli, image, withKey()), acknowledged);
  }

  private byte[] checkOut(Cli client, String image, Object... options) throws IOException {
    Path out = directory.resolve("out.raw");
    Files.deleteIfExists(out);
    client.good(Stream.concat(Stream.of(options), Stream.of("checkout", image, out)).toArray());
    return Files.readAllBytes(out);
  }

  private Path key() {
    return directory.resolve("key");
  }

  /** In hexadecimal, which needs no key stretching. */
  private Path newKey(Path file) throws IOException {
    byte[] key = new byte[32];
    random.nextBytes(key);
    return Files.writeString(file, HexFormat.of().formatHex(key));
  }

  private Object[] withKey(Object... words) {
    return Stream.concat(Stream.of("--key-file=" + key()), Stream.of(words)).toArray();
  }

  private void good(Object... words) {
    cli.good(withKey(words));
  }
}
