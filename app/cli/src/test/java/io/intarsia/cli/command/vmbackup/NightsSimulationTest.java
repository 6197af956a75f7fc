package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.intarsia.bytes.file.LowSpace;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two hosts run the real nightly job for ten VMs, with one store and an off-site store. Only
 * libvirt is simulated. VMs migrate and leave their disks behind, clocks are wrong, packs are lost,
 * hosts and stores are down, and jobs die at any access to a store. {@code -Dintarsia.long=true}
 * runs 400 nights, and {@code -Dintarsia.nights=N} sets their number.
 */
@Tag("variants")
class NightsSimulationTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final int DEFAULT_NIGHTS = LONG ? 400 : 12;
  private static final int NIGHTS = Integer.getInteger("intarsia.nights", DEFAULT_NIGHTS);

  /** Not every seed has each kind of event within a short run. */
  private static final long SEED = Long.getLong("intarsia.seed", 1);

  /** Raises the fault rate so that a short run also has every kind of fault. */
  private static final int FAULT_RATE_FACTOR = LONG ? 1 : 4;

  private static final StoreOptions SMALL =
      new StoreOptions(SimulatedVm.CHUNK_BYTES, 16 << 10, 256 << 10, 1);
  private static final int KEEP_DAILY = 3;
  private static final int NIGHTS_UNTIL_REPAIR = 3;
  private static final List<Integer> CLOCK_SKEWS_DAYS = List.of(-20_000, -400, -40, 40, 400, 3650);
  private static final Instant FIRST_NIGHT = Instant.parse("2031-01-27T01:00:00Z");

  private static final class Host {
    final UnreliableStores stores = new UnreliableStores();
    final SimulatedHost machine;
    int clockSkewDays;
    int skewedUntil;
    int downUntil;

    Host(String name) {
      machine = new SimulatedHost(name, stores);
    }
  }

  private record Removal(SimulatedVm vm, int number, int newest) {}

  @TempDir Path home;
  private final Random random = new Random(SEED);
  private final List<Host> hosts = List.of(new Host("kvm1"), new Host("kvm2"));
  private final List<SimulatedVm> vms =
      IntStream.range(0, 10).mapToObj(i -> new SimulatedVm("vm" + i, i % 2)).toList();
  private final UnreliableStores observer = new UnreliableStores();
  private final Map<String, Integer> events = new TreeMap<>();
  private List<Removal> removals = new ArrayList<>();
  private int night;
  private int lastDamage = -1;
  private boolean collectsTonight;

  /** The versions that were intact after the last damage. */
  private final Set<ImageReference> survivors = new HashSet<>();

  @Test
  void neverLosesANeededBackupUnderRandomFaults() throws IOException {
    System.out.println("-Dintarsia.seed=" + SEED);
    for (String store : List.of("store", "far")) {
      Libraries.create(home.resolve(store), SMALL).close();
    }
    for (night = 0; night < NIGHTS; night++) {
      if (night % 20 == 19) {
        System.out.println(night + " nights: " + events);
      }
      try {
        runNight();
      } catch (IOException | RuntimeException | AssertionError e) {
        String logs =
            String.join("\n", hosts.stream().flatMap(each -> each.machine.log.stream()).toList());
        throw new AssertionError("night %d of seed %d: %s\n%s".formatted(night, SEED, e, logs), e);
      }
    }
    System.out.println(NIGHTS + " nights: " + events);
    if (NIGHTS >= DEFAULT_NIGHTS) {
      assertThat(events)
          .containsKeys(
              "migration",
              "wrong clock",
              "damage",
              "outage",
              "killed",
              "protected",
              "good",
              "removed",
              "pushed");
    }
    int kept = vms.stream().mapToInt(vm -> vm.present.size()).sum();
    assertThat(kept).as("versions that retention has kept").isLessThan(60 * vms.size());
    if (NIGHTS >= DEFAULT_NIGHTS && !events.containsKey("undeleted")) {
      assumeFalse(isDiskLow(), "needs a disk that is not nearly full, to undelete a backup");
      fail("no backup was undeleted: " + events);
    }
  }

  /** If so, gc does not spare removed versions. */
  private boolean isDiskLow() {
    return LowSpace.isLow(home.toFile().getUsableSpace(), home.toFile().getTotalSpace());
  }

  private boolean happens(String event, double chance) {
    boolean happens = random.nextDouble() < chance * FAULT_RATE_FACTOR;
    if (happens) {
      count(event);
    }
    return happens;
  }

  private void count(String event) {
    events.merge(event, 1, Integer::sum);
  }

  private Instant time(int hour) {
    return FIRST_NIGHT.plus(Duration.ofDays(night).plusHours(hour));
  }

  private LocalServices open(String store) throws IOException {
    observer.start(time(8), Long.MAX_VALUE);
    return LocalServices.of(
        Libraries.open(observer.apply(home.resolve(store)), KeySource.NONE, Principal.ofProcess()));
  }

  private void runNight() throws IOException {
    vms.forEach(this::simulateDay);
    boolean isDamaged = night > 0 && happens("damage", night == NIGHTS / 2 ? 1 : 0.04);
    if (isDamaged) {
      losePack("store");
      lastDamage = night;
    }
    if (night > 0 && happens("off-site damage", 0.01)) {
      losePack("far");
    }
    List<Removal> lastNight = removals;
    removals = new ArrayList<>();
    collectsTonight = night % 3 == 2 || (!lastNight.isEmpty() && !events.containsKey("undeleted"));
    int first = random.nextInt(2);
    runJob(first, 0, isDamaged);
    runJob(1 - first, 1, false);
    try (LocalServices library = open("store")) {
      check(library);
      undeleteOne(library, lastNight);
      changeProtection(library);
      if (lastDamage >= 0 && night == lastDamage + NIGHTS_UNTIL_REPAIR) {
        repair(library);
      }
    }
  }

  /** A VM that migrates leaves its definition and its disk behind. */
  private void simulateDay(SimulatedVm vm) {
    if (vm.isRunning) {
      vm.generations[vm.host]++;
    }
    if (happens("migration", 0.01)) {
      vm.generations[1 - vm.host] = vm.generations[vm.host];
      vm.host = 1 - vm.host;
    }
    vm.isRunning = random.nextDouble() < (vm.isRunning ? 0.97 : 0.3);
    for (int host = 0; host < hosts.size(); host++) {
      if (vm.generations[host] > 0) {
        Guest guest = new Guest(vm.disk(vm.generations[host]), vm.isRunning && vm.host == host);
        hosts.get(host).machine.guests.put(SimulatedHost.vm(vm.name), guest);
      }
    }
  }

  /** Deletes or overwrites one of the newest packs, with data or with metadata. */
  private void losePack(String store) throws IOException {
    TreeMap<FileTime, Path> packs = new TreeMap<>(Comparator.reverseOrder());
    try (Stream<Path> files = Files.walk(home.resolve(store).resolve("packs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        packs.put(Files.getLastModifiedTime(file), file);
      }
    }
    int index = random.nextInt(12);
    boolean deletes = random.nextBoolean();
    for (Path pack : packs.values().stream().skip(index).limit(1).toList()) {
      byte[] zeros = new byte[(int) Files.size(pack)];
      Files.delete(pack);
      if (!deletes) {
        Files.write(pack, zeros);
      }
    }
    if (store.equals("store")) {
      // Reading would mark the damage, which the job has to find for itself.
      Path copy = home.resolve("copy" + night);
      try (Stream<Path> files = Files.walk(home.resolve(store))) {
        for (Path file :
            files.filter(each -> !each.startsWith(home.resolve("store/records"))).toList()) {
          Files.copy(file, copy.resolve(home.resolve(store).relativize(file).toString()));
        }
      }
      Files.createSymbolicLink(copy.resolve("records"), home.resolve("store/records"));
      try (LocalServices library = open("copy" + night)) {
        survivors.clear();
        for (SimulatedVm vm : vms) {
          vm.newestIntact = vm.newestRestorable(library);
          vm.present.stream()
              .filter(number -> vm.restores(library, number))
              .forEach(number -> survivors.add(new ImageReference(vm.name, number)));
        }
      }
    }
  }

  /**
   * @param verifies whether the job reads the whole store, without which nobody can know of damage.
   *     Such a job is neither down nor killed
   */
  private void runJob(int index, int hour, boolean verifies) throws IOException {
    Host host = hosts.get(index);
    host.machine.log.clear();
    if (night >= host.skewedUntil) {
      boolean isWrong = happens("wrong clock", 0.015);
      host.clockSkewDays =
          isWrong ? CLOCK_SKEWS_DAYS.get(random.nextInt(CLOCK_SKEWS_DAYS.size())) : 0;
      host.skewedUntil = night + (isWrong ? 1 + random.nextInt(6) : 1);
    }
    if (happens("outage", 0.015)) {
      host.downUntil = night + 1 + random.nextInt(4);
    }
    if (night < host.downUntil && !verifies) {
      return;
    }
    long accesses = Long.MAX_VALUE;
    if (!verifies && random.nextDouble() < 0.08 * FAULT_RATE_FACTOR) {
      accesses = happens("store outage", 0.1) ? 0 : random.nextInt(2000);
    }
    boolean pushes = hour == 1 && random.nextDouble() < 0.07 * FAULT_RATE_FACTOR;
    boolean isCutOff = pushes && happens("off-site outage", 0.05);
    host.machine.interceptor =
        words -> {
          if (isCutOff && words.getFirst().equals("push")) {
            throw new IOException("the off-site store is unreachable");
          }
        };
    host.stores.start(time(hour).plus(Duration.ofDays(host.clockSkewDays)), accesses);
    NightlyJob.Result result =
        host.machine.job(settings(verifies, pushes, hour == 1 && collectsTonight)).run();
    int status = result.status();
    if (pushes && !isCutOff && !host.stores.hasDied()) {
      checkPush(result.run());
    }
    if (verifies && result.run().failures().stream().anyMatch(it -> it.name().equals("verify"))) {
      assertThat(status).as("the status after damage").isEqualTo(ExitStatus.DAMAGE_FOUND);
    }
    count(host.stores.hasDied() ? "killed" : "job with status " + status);
    try (LocalServices library = open("store")) {
      for (SimulatedVm vm : vms) {
        for (int number : vm.observe(library, index, night)) {
          checkRemovalWasDue(vm, number);
          removals.add(new Removal(vm, number, vm.present.getLast()));
        }
      }
      if (status == 0 && !host.stores.hasDied() && host.clockSkewDays == 0) {
        checkRecent(library, index, time(hour));
      }
      if (pushes && status == 0) {
        checkOffsite(library);
      }
    }
  }

  /** To save time, only some jobs push or collect garbage. */
  private NightlySettings settings(boolean verifies, boolean pushes, boolean collects)
      throws IOException {
    String toml =
        """
        keep-daily = %d
        keep-weekly = 2
        keep-monthly = 2
        time-zone = "America/New_York"
        verify = "%s"
        gc = %s
        """
            .formatted(KEEP_DAILY, verifies ? "100%" : "no", collects);
    String push = "push = '%s'\npush-keep-daily = 4\n".formatted(home.resolve("far"));
    return new NightlySettings(
        Files.writeString(home.resolve("nightly.toml"), toml + (pushes ? push : "")),
        null,
        Map.of("INTARSIA_STORE", home.resolve("store").toString(), "HOME", home.toString()));
  }

  /** By the true dates, a removed backup has a newer one of its night, or enough newer nights. */
  private void checkRemovalWasDue(SimulatedVm vm, int number) {
    count("removed");
    List<Integer> newerNights =
        vm.present.stream()
            .filter(each -> each > number)
            .map(each -> vm.backup(each).night())
            .distinct()
            .toList();
    assertThat(newerNights.size() >= KEEP_DAILY || newerNights.contains(vm.backup(number).night()))
        .as("%s@%d was due, given %s", vm.name, number, vm.present)
        .isTrue();
  }

  /**
   * The push of a job that was neither cut off nor killed fails only to report damage, off-site or
   * in a backup that is yet to be sent. Pushes verify a sample, so they may find a lost pack many
   * nights later.
   */
  private void checkPush(NightlyRun run) {
    count("push");
    assertThat(run.steps())
        .filteredOn(step -> step.name().equals("push"))
        .singleElement()
        .matches(
            push ->
                push.outcome() == NightlyStep.Outcome.OK
                    || (lastDamage >= 0 && push.log().contains("did not push damaged backups"))
                    || (events.containsKey("off-site damage") && push.log().contains("damaged")),
            "succeeded, or reported the injected damage");
  }

  /** After a job that succeeded, each VM of its host has a recent backup, even a skipped one. */
  private void checkRecent(LocalServices library, int host, Instant now) throws IOException {
    for (BackupStatus status : library.backups().list()) {
      GoodBackup good = status.lastGood();
      if (vm(status).generations[host] > 0) {
        assertThat(good == null ? status.tried() : good.time())
            .as("the last backup of %s", status.vm())
            .isAfterOrEqualTo(now.minus(BackupStatus.USUAL_MAX_AGE));
      }
    }
  }

  /** After a job that succeeded, the off-site store has received every backup that is kept. */
  private void checkOffsite(LocalServices library) throws IOException {
    try (LocalServices far = open("far")) {
      for (BackupStatus status : library.backups().list()) {
        GoodBackup good = status.lastGood();
        if (good != null) {
          count("pushed");
          assertThat(vm(status).versions(far))
              .as("the off-site copies of %s", status.vm())
              .anyMatch(each -> each.version() >= good.version());
          assertThat(
                  Stream.concat(
                      far.versions(good.image()).stream(), far.removed(good.image()).stream()))
              .map(VersionSummary::version)
              .containsAll(vm(status).present.stream().filter(it -> it <= good.version()).toList());
        }
      }
    }
  }

  private SimulatedVm vm(BackupStatus status) {
    return vms.stream().filter(each -> each.name.equals(status.vm())).findFirst().orElseThrow();
  }

  private void check(LocalServices library) throws IOException {
    for (BackupStatus status : library.backups().list()) {
      BackupStatus.State state = status.state(BackupStatus.USUAL_MAX_AGE);
      count(state == BackupStatus.State.GOOD ? "good" : "not good");
      if (state == BackupStatus.State.GOOD) {
        GoodBackup good = Objects.requireNonNull(status.lastGood());
        assertThat(good.image()).isEqualTo(status.vm());
        assertThat(vm(status).restores(library, good.version())).as("%s restores", good).isTrue();
      }
    }
    for (SimulatedVm vm : vms) {
      assertThat(vm.newestRestorable(library))
          .as("the newest intact backup of %s", vm.name)
          .isGreaterThanOrEqualTo(vm.newestIntact);
      assertThat(vm.present)
          .as("the protected versions of %s", vm.name)
          .containsAll(vm.protectedVersions);
    }
  }

  /** Tonight's gc has spared what last night's jobs removed. */
  private void undeleteOne(LocalServices library, List<Removal> lastNight) throws IOException {
    if (!collectsTonight || isDiskLow()) {
      return;
    }
    for (Removal removal : lastNight) {
      SimulatedVm vm = removal.vm();
      ImageReference version = new ImageReference(vm.name, removal.number());
      if ((vm.backup(removal.number()).night() > lastDamage || survivors.contains(version))
          && vm.present.getLast() <= removal.newest() + 1) {
        library.recovery().undelete(version, Progress.none());
        vm.observe(library, vm.host, night);
        assertThat(vm.restores(library, removal.number())).isTrue();
        count("undeleted");
        return;
      }
    }
  }

  /**
   * Follows docs/guides/damage.md. Otherwise every later job would report the same damage, and the
   * checks of successful jobs would never run again.
   */
  private void repair(LocalServices library) throws IOException {
    library.repair(List.of(), KeySource.NONE, Progress.none());
    RecoveryService recovery = library.recovery();
    for (SimulatedVm vm : vms) {
      for (int number : vm.present) {
        ImageReference version = new ImageReference(vm.name, number);
        if (!recovery.verify(version, Progress.none()).result().damaged().isEmpty()) {
          if (vm.protectedVersions.remove(number)) {
            recovery.setProtected(version, false);
          }
          library.remove(version, false);
          recovery.purge(vm.name, List.of(number));
          count("purged");
        }
      }
      vm.observe(library, vm.host, night);
    }
  }

  private void changeProtection(LocalServices library) throws IOException {
    SimulatedVm vm = vms.get(random.nextInt(vms.size()));
    double position = random.nextDouble();
    if (happens("protected", 0.1) && !vm.present.isEmpty()) {
      int number = vm.present.get((int) (position * vm.present.size()));
      boolean protects = vm.protectedVersions.add(number) || !vm.protectedVersions.remove(number);
      library.recovery().setProtected(new ImageReference(vm.name, number), protects);
    }
  }
}
