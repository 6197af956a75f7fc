package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.file.LowSpace;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.KeySource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real nightly job backs up, expires, collects and mirrors a store that has its default
 * settings. Meanwhile, live images run, and a user removes versions and whole images by mistake.
 * {@code -Dintarsia.long=true} runs more nights and VMs. It collects, mirrors and restores every
 * night, which otherwise only some nights do, to save time.
 */
@Tag("variants")
class DefaultNightsTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int NIGHTS = Integer.getInteger("intarsia.nights", LONG ? 120 : 60);
  private static final int NIGHTS_PER_MIRROR = LONG ? 1 : 10;
  private static final int NIGHTS_PER_RESTORE = LONG ? 1 : 20;
  private static final int CHUNK_BYTES = 64 << 10;
  private static final int DISK_BYTES = 3 * CHUNK_BYTES;
  private static final int KEEP_DAILY = 3;
  private static final Duration WEEK = Duration.ofDays(7);
  private static final List<String> VMS = LONG ? List.of("web", "db") : List.of("web");

  @TempDir Path home;
  private final Random random = new Random(SEED);
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);
  private Instant now = Instant.parse("2031-01-27T01:00:00Z");

  /** The current content of each VM's disk and each live image. */
  private final Map<String, byte[]> disks = new TreeMap<>();

  private final Map<ImageReference, byte[]> versions = new HashMap<>();
  private final Map<ImageReference, Instant> removals = new LinkedHashMap<>();
  private final Set<LiveRecord.Base> idleSnapshots = new HashSet<>();
  private final List<ImageReference> present = new ArrayList<>();
  private final Map<String, List<Long>> usedBytes = new TreeMap<>();

  @Test
  void aWeekOfRemovalsComesBackAndSpaceLevelsOff() throws Exception {
    System.out.println("-Dintarsia.seed=" + SEED);
    assumeFalse(
        LowSpace.isLow(home.toFile().getUsableSpace(), home.toFile().getTotalSpace()),
        "needs a disk that is not nearly full, on which gc spares expired backups");
    pass(0);
    createImages();
    try (LiveImageServer server = new LiveImageServer(home.resolve("store"))) {
      write("idle", server);
      // The live images outlast the version that they were cloned from.
      intarsia("store", "remove", "base", "--all");
      observe();
      for (int night = 1; night <= NIGHTS; night++) {
        write("busy", server);
        runJob(night % NIGHTS_PER_MIRROR == 0);
        observe();
        if (night % NIGHTS_PER_RESTORE == 0) {
          checkRecovery();
        }
        int hours = 1 + random.nextInt(23);
        pass(hours);
        makeMistake();
        pass(24 - hours);
      }
    }
    usedBytes.forEach(this::checkSpace);
    assertThat(idleSnapshots).as("the snapshots of the idle live image").hasSize(1);
  }

  private void pass(int hours) {
    now = now.plus(Duration.ofHours(hours));
    stores.start(now, Long.MAX_VALUE);
  }

  private LocalServices open(String store) throws IOException {
    return LocalServices.of(
        Libraries.open(stores.apply(home.resolve(store)), KeySource.NONE, Principal.ofProcess()));
  }

  private Map<String, String> environment(String store) {
    return Map.of("INTARSIA_STORE", home.resolve(store).toString(), "HOME", home.toString());
  }

  private void intarsia(String store, String... words) {
    List<String> output = new ArrayList<>();
    int status = host.run(List.of(words), environment(store), output::add, output::add);
    assertThat(status).as("%s: %s", List.of(words), output).isZero();
  }

  private void createImages() throws IOException {
    for (String name : List.of("base", "web", "db")) {
      byte[] disk = new byte[DISK_BYTES];
      random.nextBytes(disk);
      disks.put(name, disk);
    }
    intarsia("store", "init");
    intarsia("store", "checkin", Files.write(home.resolve("raw"), disk("base")).toString(), "base");
    versions.put(new ImageReference("base", 1), disk("base"));
    present.addAll(versions.keySet());
    for (String name : List.of("busy", "idle")) {
      intarsia("store", "clone", "base", name);
      disks.put(name, disk("base").clone());
    }
  }

  private byte[] disk(String name) {
    return Objects.requireNonNull(disks.get(name));
  }

  /** Overwrites one chunk of a disk, and returns its offset. */
  private int change(String name) {
    byte[] chunk = new byte[CHUNK_BYTES];
    random.nextBytes(chunk);
    int offset = CHUNK_BYTES * random.nextInt(DISK_BYTES / CHUNK_BYTES);
    System.arraycopy(chunk, 0, disk(name), offset, CHUNK_BYTES);
    return offset;
  }

  private void write(String name, LiveImageServer server) throws IOException {
    int offset = change(name);
    server.write(now, name, offset, Arrays.copyOfRange(disk(name), offset, offset + CHUNK_BYTES));
  }

  private void runJob(boolean mirrors) throws IOException {
    for (String vm : VMS) {
      change(vm);
      host.guests.put(SimulatedHost.vm(vm), new Guest(disk(vm), true));
    }
    String maintenance =
        mirrors ? "gc = true\nmirror = '%s'".formatted(home.resolve("mirror")) : "verify = 'no'";
    Path file =
        Files.writeString(
            home.resolve("nightly.toml"), "keep-daily = " + KEEP_DAILY + "\n" + maintenance);
    int status = host.job(new NightlySettings(file, null, environment("store"))).run().status();
    assertThat(status).as("the job of %s: %s", now, host.log).isZero();
    for (String place : mirrors ? List.of("store", "mirror") : List.<String>of()) {
      usedBytes.computeIfAbsent(place, _ -> new ArrayList<>()).add(size(home.resolve(place)));
    }
  }

  /** Without SQLite's write-ahead log, which takes longer than the test to reach its limit. */
  private static long size(Path store) throws IOException {
    long bytes = StoreBackend.of(store).storedBytes("");
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(store, "catalog*-wal")) {
      for (Path log : logs) {
        bytes -= Files.size(log);
      }
    }
    return bytes;
  }

  private void makeMistake() throws IOException {
    int dice = random.nextInt(10);
    ImageReference victim = present.get(random.nextInt(present.size()));
    if (dice == 0) {
      intarsia("store", "remove", victim.name(), "--all");
      observe();
    } else if (dice < 4) {
      intarsia("store", "remove", victim.toString());
      observe();
    }
  }

  /** Learns which versions have appeared and disappeared. */
  private void observe() throws IOException {
    try (LocalServices library = open("store")) {
      observe(library);
    }
  }

  private void observe(LocalServices library) throws IOException {
    List<ImageReference> gone = new ArrayList<>(present);
    present.clear();
    for (var image : library.list()) {
      for (VersionSummary each : library.versions(image.name())) {
        present.add(each.reference());
        assertThat(removals).as("the number of a new version").doesNotContainKey(each.reference());
        versions.computeIfAbsent(each.reference(), _ -> disk(image.name()).clone());
      }
    }
    gone.removeAll(present);
    gone.forEach(each -> removals.put(each, now));
  }

  /** Undeletes in copies, so that the removals of the real store keep their age. */
  private void checkRecovery() throws Exception {
    Process copy = new ProcessBuilder("cp", "-a", home + "/store", home + "/copy").start();
    assertThat(copy.waitFor()).isZero();
    intarsia("restored", "mirror", "--restore", home.resolve("mirror").toString());
    for (String store : List.of("copy", "restored")) {
      try (LocalServices library = open(store)) {
        List<ImageReference> expected = new ArrayList<>(present);
        for (var removal : removals.entrySet()) {
          if (removal.getValue().plus(WEEK).isAfter(now)) {
            library.recovery().undelete(removal.getKey(), Progress.none());
            expected.add(removal.getKey());
          }
        }
        for (ImageReference version : expected) {
          var read = new ByteArrayOutputStream();
          library.checkOut(CheckOutRequest.builder(version).disk(0).build(), read, Progress.none());
          assertSame(read.toByteArray(), versions.get(version), version + " in " + store);
        }
        if (store.equals("restored")) {
          checkLiveImages(library);
        }
      }
      FileTrees.delete(home.resolve(store));
    }
  }

  private void checkLiveImages(LocalServices library) throws IOException {
    idleSnapshots.add(Objects.requireNonNull(library.liveRecords().find("idle").base()));
    try (LiveImages images = new LiveImages(library)) {
      for (String name : List.of("busy", "idle")) {
        try (WritableDisk live = images.open(name)) {
          assertSame(live.read(0, DISK_BYTES), disk(name), "live/" + name);
        }
      }
    }
  }

  private void assertSame(byte[] read, byte @Nullable [] written, String what) {
    assertThat(Arrays.equals(read, written)).as("the bytes of %s on %s", what, now).isTrue();
  }

  /** The log grows forever, but by much less than the guests write. */
  private void checkSpace(String place, List<Long> samples) {
    System.out.println("bytes in the " + place + ": " + samples);
    int third = samples.size() / 3;
    long middle = Collections.max(samples.subList(third, 2 * third));
    long last = Collections.max(samples.subList(2 * third, samples.size()));
    long writtenBytes = (VMS.size() + 1L) * CHUNK_BYTES * NIGHTS / 3;
    assertThat(last - middle).as("the growth of the " + place).isLessThan(writtenBytes / 4);
  }
}
