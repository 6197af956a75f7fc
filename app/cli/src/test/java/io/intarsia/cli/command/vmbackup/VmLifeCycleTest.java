package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Drives the real job on two hosts through random events, and compares it with a model. */
@Tag("slow")
class VmLifeCycleTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int DAYS = Boolean.getBoolean("intarsia.long") ? 120 : 14;
  private static final int KEEP = 2;
  private static final int KEEP_MORE = 4;
  private static final String PACKAGED = "keep-last = " + KEEP + "\n";

  private enum Event {
    CREATE,
    RENAME,
    TOGGLE_SKIP,
    KEEP_MORE,
    RESTORE_BESIDE,
    MOVE,
    DELETE,
    BACK_UP,
    CANCEL,
    LOSE_STORE,
    REINSTALL,
    RECOVER,
    SECOND_JOB
  }

  private record Backup(String version, Instant time, boolean isManual, ManagedHost host) {}

  private static final class Machine {
    Vm vm;
    final List<Backup> backups = new ArrayList<>();
    final Set<Backup> expendable = new HashSet<>();
    final Set<ManagedHost> skippedOn = new HashSet<>();
    final Set<ManagedHost> keptLongerOn = new HashSet<>();

    /** The hosts whose latest run has recorded that they keep its current image longer. */
    final Set<ManagedHost> recordedOn = new HashSet<>();

    /** The hosts on which a lost installation had recorded that. */
    final Set<ManagedHost> inheritedOn = new HashSet<>();

    /** The host of its last backup; null if it has none or is retired. */
    @Nullable ManagedHost owner;

    /** When a host listed it again after its retirement, by skipping it as another host's. */
    @Nullable Instant relisted;

    Machine(Vm vm) {
      this.vm = vm;
    }

    boolean isOn(ManagedHost host) {
      return host.libvirt.guests.containsKey(vm);
    }
  }

  @TempDir Path home;
  private final Random random = new Random(SEED);
  private final UnreliableStores stores = new UnreliableStores();
  private final List<ManagedHost> hosts = new ArrayList<>();
  private final List<Machine> machines = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();
  private final Set<ManagedHost> narrowed = new HashSet<>();
  private Instant now = Instant.parse("2031-01-27T01:00:00Z");

  @Test
  void keepsAndOffersEveryBackupWhateverHappensToItsVm() throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    for (String name : List.of("kvm1", "kvm2")) {
      hosts.add(new ManagedHost(home, name, stores, PACKAGED));
      create(hosts.getLast(), "first-on-" + name);
    }
    List<Event> events = new ArrayList<>();
    try {
      for (int day = 0; day < DAYS; day++) {
        pass(Duration.ofHours(22));
        for (ManagedHost host : hosts) {
          night(host);
        }
        for (int i = 0; i < 2; i++) {
          if (events.isEmpty()) { // every seed has every event
            events.addAll(List.of(Event.values()));
            Collections.shuffle(events, random);
          }
          pass(Duration.ofHours(1));
          happen(events.removeLast(), hosts.get(random.nextInt(2)));
        }
        checkStatus(hosts.get(day % 2));
      }
    } catch (AssertionError | IOException e) {
      throw new AssertionError("-Dintarsia.seed=" + SEED + "\n" + String.join("\n", story), e);
    }
  }

  private void pass(Duration time) {
    now = now.plus(time);
    stores.start(now, Long.MAX_VALUE);
  }

  private Machine create(ManagedHost host, String name) {
    Machine machine =
        new Machine(new Vm(new UUID(random.nextLong(), random.nextLong()).toString(), name));
    machines.add(machine);
    define(host, machine);
    return machine;
  }

  private void define(ManagedHost host, Machine machine) {
    host.libvirt.guests.put(machine.vm, new Guest(new byte[4096], random.nextBoolean()));
  }

  private void happen(Event event, ManagedHost host) throws IOException {
    List<Machine> own = machines.stream().filter(each -> each.isOn(host)).toList();
    String newName = "vm " + story.size();
    Machine machine =
        own.isEmpty() ? create(host, "only " + newName) : own.get(random.nextInt(own.size()));
    String uuid = machine.vm.uuid();
    story.add("%s %s %s on %s".formatted(now, event, machine.vm.name(), host.libvirt.hostname()));
    switch (event) {
      case CREATE -> create(host, newName);
      case RESTORE_BESIDE -> create(host, machine.vm.name() + "-restored" + story.size());
      case RENAME -> {
        host.libvirt.guests.remove(machine.vm);
        machine.vm = new Vm(uuid, newName);
        machine.recordedOn.clear();
        machine.inheritedOn.clear();
        define(host, machine);
      }
      case TOGGLE_SKIP -> {
        boolean isSkipped = !machine.skippedOn.remove(host) && machine.skippedOn.add(host);
        host.set(List.of("vm." + machine.vm.name() + ".skip=" + isSkipped));
      }
      case KEEP_MORE -> keepMore(host, machine);
      case MOVE -> {
        host.libvirt.guests.remove(machine.vm);
        define(hosts.get(1 - hosts.indexOf(host)), machine);
      }
      case DELETE -> host.libvirt.guests.remove(machine.vm);
      case BACK_UP -> {
        boolean hasSucceeded = host.backUp(uuid);
        assertThat(noteBackups(host, true)).isEqualTo(hasSucceeded ? List.of(machine) : List.of());
      }
      case CANCEL -> {
        host.runJobUntil(uuid);
        noteRecord(host);
        noteBackups(host, false);
      }
      case LOSE_STORE -> runWithoutStore(host);
      case REINSTALL -> {
        recordLongerPolicy(host, machine);
        host.reinstall(PACKAGED);
        narrowed.remove(host);
        for (Machine each : machines) {
          each.skippedOn.remove(host);
          each.keptLongerOn.remove(host);
          if (each.recordedOn.contains(host)) {
            each.inheritedOn.add(host);
          }
        }
        night(host);
      }
      case RECOVER -> {
        // A new installation would take the tables of vanished VMs for typing errors.
        for (JsonNode notice : host.status(true).get("notices")) {
          if (!isAboutRetention(notice)) {
            host.click(notice.at("/actions/0"));
          }
        }
        forgetRemovedSettings(host);
        host.recover(home.resolve("mirror" + story.size()));
        night(host);
      }
      case SECOND_JOB -> {
        recordLongerPolicy(host, machine);
        host.runSecondJob("keep-last = 1\nskip = true\n[vm.%s]\nskip = false\n".formatted(uuid));
        noteBackups(host, false);
      }
    }
  }

  private static void keepMore(ManagedHost host, Machine machine) throws IOException {
    machine.keptLongerOn.add(host);
    host.set(List.of("vm." + machine.vm.name() + ".keep-last=" + KEEP_MORE));
  }

  /** Gives a narrower job something to lose. */
  private void recordLongerPolicy(ManagedHost host, Machine machine) throws IOException {
    keepMore(host, machine);
    if (machine.skippedOn.remove(host)) {
      host.set(List.of("vm." + machine.vm.name() + ".skip=false"));
    }
    night(host);
    pass(Duration.ofMinutes(1));
  }

  private void noteRecord(ManagedHost host) {
    for (Machine each : machines) {
      if (!each.keptLongerOn.contains(host)) {
        each.recordedOn.remove(host);
      } else if (each.isOn(host)) {
        each.recordedOn.add(host);
      }
    }
  }

  /** Whether the host's settings, or a policy that its user has not replaced, keep a VM longer. */
  private boolean isKeptLonger(Machine machine, ManagedHost host, String image) {
    return machine.keptLongerOn.contains(host)
        || (!narrowed.contains(host)
            && machine.backups.stream()
                .filter(it -> it.version().startsWith(image) && !machine.expendable.contains(it))
                .map(Backup::host)
                .anyMatch(from ->
                    machine.recordedOn.contains(from) || machine.inheritedOn.contains(from)));
  }

  private static boolean isAboutRetention(JsonNode notice) {
    return notice.at("/actions/0/action").asString().equals("review-retention");
  }

  private void runWithoutStore(ManagedHost host) throws IOException {
    Path away = Files.move(home.resolve("store"), home.resolve("away"));
    NightlyRun run = host.runJob().run();
    assertThat(run.failures()).map(NightlyStep::name).containsExactly("store");
    JsonNode meanwhile = host.status(true);
    Files.move(away, home.resolve("store"));
    for (JsonNode status : List.of(meanwhile, host.status(true))) {
      assertThat(status.at("/lastRun/id").asString()).isEqualTo(run.id());
      assertThat(status.at("/runs/0/failures/0").asString()).contains("is missing");
    }
  }

  private void night(ManagedHost host) throws IOException {
    NightlyRun run = host.runJob().run();
    story.add("%s the job on %s %s".formatted(now, run.host(), run.summary()));
    noteRecord(host);
    List<Machine> saved = noteBackups(host, false);
    List<Machine> unprotected = new ArrayList<>();
    for (Machine each : machines) {
      if (each.skippedOn.contains(host)) {
        assertThat(saved).doesNotContain(each);
      } else if (each.isOn(host)
          && (each.backups.isEmpty() || (host.equals(each.owner) && each.relisted == null))) {
        assertThat(saved).as("%s", host.libvirt.log).contains(each);
      } else if (each.owner != null
          && !isFresh(each)
          && (each.isOn(host) || host.equals(each.owner))) {
        unprotected.add(each);
      }
    }
    assertThat(run.failures())
        .hasSameSizeAs(unprotected)
        .allMatch(step -> step.name().startsWith("check "));
    for (Machine each : unprotected) {
      remedy(host, each);
    }
  }

  private boolean isFresh(Machine machine) {
    Instant since = Objects.requireNonNullElse(machine.relisted, machine.backups.getLast().time());
    return !since.plus(Duration.ofHours(36)).isBefore(now);
  }

  private void remedy(ManagedHost host, Machine machine) throws IOException {
    JsonNode row = row(host.status(true), machine);
    assertThat(row.get("attention").asBoolean()).isTrue();
    assertThat(row.at("/actions/0/action").asString())
        .isEqualTo(machine.isOn(host) ? "adopt" : "retire");
    if (random.nextBoolean()) {
      story.add("remedy for " + machine.vm.name());
      host.click(row.at("/actions/0"));
      machine.owner = null;
      noteBackups(host, true);
      assertThat(row(host.status(true), machine).get("attention").asBoolean()).isFalse();
    }
  }

  private List<String> versions(Library library) throws IOException {
    List<String> all = new ArrayList<>();
    for (ImageSummary image : library.list()) {
      library.versions(image.name()).forEach(each -> all.add(image.name() + "@" + each.version()));
    }
    return all;
  }

  /** Finds the new backups in the store, checks retention, and returns their VMs. */
  private List<Machine> noteBackups(ManagedHost host, boolean isManual) throws IOException {
    List<Machine> saved = new ArrayList<>();
    try (Library library = Libraries.open(home.resolve("store"))) {
      List<String> present = versions(library);
      for (Machine each : machines) {
        String image = each.vm.name().replace(' ', '-') + "@";
        for (String version : present) {
          if (version.startsWith(image) && seen.add(version)) {
            each.backups.add(new Backup(version, now, isManual, host));
            each.owner = host;
            each.relisted = null;
            saved.add(each);
          }
        }
        if (each.owner == null
            && LibraryServices.of(library).backups().list().stream()
                .anyMatch(it -> each.vm.is(it.uuid()))) {
          each.owner = host;
          each.relisted = now;
        }
        if (saved.contains(each) && !isManual) {
          expire(each, isKeptLonger(each, host, image) ? KEEP_MORE : KEEP);
          assertThat(each.backups)
              .filteredOn(it ->
                  !it.isManual()
                      && it.version().startsWith(image)
                      && present.contains(it.version()))
              .as("retention has not stopped")
              .hasSizeLessThanOrEqualTo(KEEP_MORE);
        }
        assertThat(each.backups)
            .allMatch(it -> present.contains(it.version()) || each.expendable.contains(it));
      }
    }
    return saved;
  }

  private void expire(Machine machine, int keep) {
    List<Backup> all = machine.backups.reversed();
    all.stream().filter(it -> !it.isManual()).skip(keep).forEach(machine.expendable::add);
    all.stream()
        .skip(keep)
        .filter(it -> it.isManual() && !it.time().plus(Duration.ofDays(14)).isAfter(now))
        .forEach(machine.expendable::add);
  }

  private static JsonNode row(JsonNode status, Machine machine) {
    List<JsonNode> rows =
        status
            .get("vms")
            .valueStream()
            .filter(vm -> machine.vm.is(vm.get("uuid").asString()))
            .toList();
    assertThat(rows).as("the rows of %s", machine.vm).hasSize(1);
    return rows.getFirst();
  }

  private void checkStatus(ManagedHost host) throws IOException {
    JsonNode whole = host.status(false);
    JsonNode brief = host.status(true);
    assertThat(whole.get("problems")).isEmpty();
    try (Library library = Libraries.open(home.resolve("store"))) {
      List<String> present = versions(library);
      for (Machine each : machines.stream().filter(it -> !it.backups.isEmpty()).toList()) {
        List<String> kept =
            each.backups.stream().map(Backup::version).filter(present::contains).toList();
        JsonNode row = row(whole, each);
        assertThat(row.get("points").findValuesAsString("version")).isEqualTo(kept.reversed());
        assertThat(row(brief, each).get("pointCount").asInt()).isEqualTo(kept.size());
        assertThat(row.get("state").asString())
            .as("%s", row)
            .isEqualTo(
                each.owner == null || each.relisted != null
                    ? "missing"
                    : isFresh(each) ? "good" : "old");
      }
    }
    if (random.nextInt(3) == 0 && !whole.get("notices").isEmpty()) {
      story.add("remedies for " + whole.get("notices").findValuesAsString("message"));
      for (JsonNode notice : whole.get("notices")) {
        if (isAboutRetention(notice)) {
          narrowed.add(host);
          machines.forEach(each -> each.inheritedOn.remove(host));
        }
        host.click(notice.at("/actions/0"));
      }
      assertThat(host.status(true).get("notices")).isEmpty();
      forgetRemovedSettings(host);
    }
  }

  /**
   * The status offers to remove the settings of VMs that neither libvirt nor the backup list has.
   */
  private void forgetRemovedSettings(ManagedHost host) {
    for (Machine each : machines) {
      if (!each.isOn(host) && each.owner == null) {
        each.skippedOn.remove(host);
        each.keptLongerOn.remove(host);
      }
    }
  }
}
