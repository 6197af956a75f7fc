package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Host;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.ByteSource;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.server.LibraryServer;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two hosts run the nightly job on one store, one of them through a server, while VMs move, are
 * renamed and are copied.
 */
@Tag("variants")
class CopiedVmsTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int NIGHTS = 60;
  private static final int KEEP_DAILY = 3;
  private static final Instant FIRST_NIGHT = Instant.parse("2031-01-27T01:00:00Z");

  private static final Host HOST = new Host(Set.of(), Set.of(), Set.of(), Set.of());

  private enum Event {
    RESTART,
    MIGRATION,
    RECOVERY,
    RENAME,
    TEST_RESTORE,
    SAME_UUID,
    END_OF_COPY
  }

  /** A VM that does real work, and its copy on the other host. */
  private static final class Real {
    Vm vm;
    int host;
    @Nullable Vm copy;
    final List<String> backups = new ArrayList<>();

    Real(String name, int host) {
      this.vm = SimulatedHost.vm(name);
      this.host = host;
    }
  }

  @TempDir Path home;
  private final Random random = new Random(SEED);
  private final UnreliableStores stores = new UnreliableStores();
  private final List<SimulatedHost> hosts =
      List.of(new SimulatedHost("kvm1", stores), new SimulatedHost("kvm2", stores));
  private final List<Real> reals = List.of(new Real("web", 0), new Real("db", 1));
  private final Set<Event> seen = EnumSet.noneOf(Event.class);
  private int processes;
  private int night;
  private boolean hasAlerted;

  @Test
  void keepsEachDaysBackupOfEachRealVm() throws Exception {
    System.out.println("-Dintarsia.seed=" + SEED);
    Path store = home.resolve("store");
    Path socket = home.resolve("socket");
    Libraries.create(store, 4096).close();
    try (LocalServices library =
            LocalServices.of(
                Libraries.open(stores.apply(store), KeySource.NONE, Principal.ofProcess()));
        LibraryServer _ =
            LibraryServer.startForUser(library, socket, Principal.ofProcess(), _ -> {})) {
      reals.forEach(real -> start(real.host, real.vm));
      for (night = 0; night < NIGHTS; night++) {
        for (Real real : reals) {
          passDay(real, library);
        }
        int first = random.nextInt(2);
        for (int hour = 0; hour < 2; hour++) {
          int host = (first + hour) % 2;
          runJob(host, hour, host == 0 ? "unix:" + socket : store.toString());
        }
        check(library);
      }
    }
    assertThat(seen).containsExactly(Event.values());
    assertThat(hasAlerted).as("an alert about a shared UUID").isTrue();
  }

  private void start(int host, Vm vm) {
    hosts.get(host).guests.keySet().removeIf(other -> other.is(vm.uuid()));
    hosts.get(host).guests.put(vm, new Guest(disk("an idle copy"), true));
    hosts.get(host).processes.put(vm.uuid(), "qemu " + processes++);
  }

  private void undefine(int host, Vm vm) {
    hosts.get(host).guests.keySet().removeIf(other -> other.is(vm.uuid()));
    hosts.get(host).processes.remove(vm.uuid());
  }

  private static byte[] disk(String content) {
    return Arrays.copyOf(content.getBytes(StandardCharsets.UTF_8), 4096);
  }

  private void passDay(Real real, LocalServices library) throws IOException {
    Event event =
        night > 0 && random.nextBoolean()
            ? Event.values()[random.nextInt(Event.values().length)]
            : null;
    Vm copy = real.copy;
    if (event == Event.RESTART) {
      start(real.host, real.vm);
      seen.add(event);
    } else if (copy != null && (event == Event.END_OF_COPY || event == Event.MIGRATION)) {
      undefine(1 - real.host, copy);
      real.copy = null;
      seen.add(Event.END_OF_COPY);
    } else if (copy == null && event != null && event != Event.END_OF_COPY) {
      change(real, event, library);
      seen.add(event);
    }
    String content = real.vm.uuid() + " in night " + night;
    hosts.get(real.host).guests.put(real.vm, new Guest(disk(content), true));
    real.backups.add(content);
  }

  private void change(Real real, Event event, LocalServices library) throws IOException {
    int other = 1 - real.host;
    switch (event) {
      case MIGRATION, RECOVERY -> {
        undefine(real.host, real.vm);
        if (event == Event.MIGRATION) { // its definition stays behind
          hosts.get(real.host).guests.put(real.vm, new Guest(disk("stale"), false));
        }
        start(other, event == Event.MIGRATION ? real.vm : restored(real, null));
        real.host = other;
      }
      case RENAME -> {
        undefine(other, real.vm);
        real.vm = new Vm(real.vm.uuid(), "vm" + processes);
        start(real.host, real.vm);
      }
      default -> {
        undefine(other, real.vm);
        real.copy = event == Event.SAME_UUID ? real.vm : restored(real, otherHost(real, library));
        start(other, real.copy);
      }
    }
  }

  /** What {@code restore} on the other host finds out without {@code --original-gone}. */
  private static @Nullable String otherHost(Real real, LocalServices library) throws IOException {
    String image = ImageName.of(library, real.vm);
    StoredMachine backup = StoredMachine.of(library, library.show(ImageReference.parse(image)));
    return OtherHost.ofNewest(
        library, image, Objects.requireNonNull(backup), "kvm" + (2 - real.host));
  }

  private static Vm restored(Real real, @Nullable String otherHost) throws IOException {
    Xml domain =
        Xml.parse(
            "<domain><name>%s</name><uuid>%s</uuid></domain>"
                .formatted(real.vm.name(), real.vm.uuid()));
    Identity identity = Identity.of(domain, domain, HOST, null, otherHost != null);
    return new Vm(identity.uuid(), identity.name());
  }

  private void runJob(int index, int hour, String store) throws IOException {
    Path directory = Files.createDirectories(home.resolve("kvm" + index));
    Path file =
        Files.writeString(
            directory.resolve("nightly.toml"),
            "store = '%s'\nverify = false\ngc = false\nkeep-daily = %d\n"
                .formatted(store, KEEP_DAILY));
    stores.start(FIRST_NIGHT.plus(Duration.ofDays(night).plusHours(hour)), Long.MAX_VALUE);
    SimulatedHost host = hosts.get(index);
    int status =
        host.job(new NightlySettings(file, null, Map.of("HOME", directory.toString())))
            .run()
            .status();
    hasAlerted |= status != 0 && host.log.toString().contains("is backed up separately");
  }

  private void check(LocalServices library) throws IOException {
    Set<String> stored = new HashSet<>();
    for (ImageSummary image : library.list()) {
      List<VersionSummary> versions = library.versions(image.name());
      assertThat(versions)
          .as("the versions of %s", image.name())
          .hasSizeLessThanOrEqualTo(2 * KEEP_DAILY + 2);
      for (VersionSummary version : versions) {
        try (ByteSource disk = library.openDisk(version.reference(), 0)) {
          stored.add(new String(disk.read(0, 4096), StandardCharsets.UTF_8).trim());
        }
      }
    }
    for (Real real : reals) {
      assertThat(stored)
          .as("night %d of seed %d: %s", night, SEED, hosts.stream().map(each -> each.log).toList())
          .containsAll(real.backups.reversed().stream().limit(KEEP_DAILY).toList());
    }
  }
}
