package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.CompleteStore;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.cli.SimulatedMount;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ten VMs log to their disks in a live directory with default settings, on a small file system. The
 * long variant lasts a month.
 */
@Tag("root")
@Needs(Privilege.MOUNT)
class DirectoryMonthTest {
  private static final boolean IS_LONG = Boolean.getBoolean("intarsia.long");
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int DAYS = IS_LONG ? 30 : 3;
  private static final int VMS = 10;
  private static final int DISK_BYTES = 2 << 20;
  private static final int STEPS_PER_DAY = IS_LONG ? 288 : 48;
  private static final Duration STEP = Duration.ofDays(1).dividedBy(STEPS_PER_DAY);
  private static final int MAX_FILES_PER_DAY = 200;

  private final Random random = new Random(SEED);
  private final Map<String, byte[]> reference = new TreeMap<>();

  @TempDir private Path home;
  private Path store;
  private SimulatedMount mount;

  @BeforeEach
  void create() throws IOException {
    DiskScript.run(home, "mkdir .intarsia; mount -t tmpfs -o size=200M none .intarsia");
    store = home.resolve(".intarsia");
    mount = new SimulatedMount(store);
    Run.good(home, "init");
    mount.mount();
  }

  @AfterEach
  void unmount() throws IOException {
    try (Closeable _ = () -> DiskScript.run(home, "umount --lazy .intarsia")) {
      mount.close();
    }
  }

  @Test
  void filesAndTheirMirrorEqualTheReference() throws IOException {
    byte[] base = bytes(DISK_BYTES);
    for (int vm = 0; vm < VMS; vm++) {
      write("vm" + vm, 0, base);
    }
    startVms();
    Map<String, String> mirrored = night(0);
    long filesAtStart = permanentFiles();
    for (int day = 1; day <= DAYS; day++) {
      live(STEPS_PER_DAY / 2);
      if (day % 3 == 1) {
        mount.kill();
        mount.mount();
        startVms();
      }
      if (day % 7 == 2) {
        fillDisk();
      }
      live(STEPS_PER_DAY / 2);
      mirrored = night(day);
      assertThat(mount.digests()).as("day %d, seed %d", day, SEED).isEqualTo(digests());
    }
    long filesPerDay = (permanentFiles() - filesAtStart) / DAYS;
    live(10);

    System.out.println("files added per day: " + filesPerDay);
    assertThat(filesPerDay).isLessThanOrEqualTo(MAX_FILES_PER_DAY);
    assertThat(mount.notes).allMatch(note -> note.startsWith("/filler has not been deduplicated"));
    Run.good(home, "verify");
    Path restored = home.resolve("restored");
    Run restore = Run.good(home, "--store", restored.toString(), "mirror", "--restore", mirror());
    assertThat(restore.err()).doesNotContain("live directory");
    try (SimulatedMount copy = new SimulatedMount(restored).mount()) {
      assertThat(copy.digests()).isEqualTo(mirrored);
      assertThat(copy.notes).isEmpty();
    }
  }

  @Test
  void onlyAFullDiskFreesTheRemovedVersionsOfOtherImages() throws IOException {
    Run.good(home, "config", "undelete.days", "0");
    for (String image : List.of("first", "second")) {
      Run.good(
          home, "checkin", Files.write(home.resolve(image), bytes(20 << 20)).toString(), image);
      Run.good(home, "remove", image + "@1");
    }
    mount.write("large", 0, bytes(45 << 20));
    mount.pass(STEP);
    mount.write("pending", 0, bytes(65 << 20));
    long freeBytes = mount.files().host().freeBytes();
    mount.delete("large");
    mount.write("new", 0, bytes((int) freeBytes + (10 << 20)));
    Run.good(home, "undelete", "first@1");

    mount.write("more", 0, bytes((int) mount.files().host().freeBytes() + (10 << 20)));
    assertThat(Run.at(home, "undelete", "second@1").err()).contains("freed by gc");
  }

  @Test
  void aFullDiskNeverCostsTheMirrorAFile() throws IOException {
    write("deleted", 0, bytes(10 << 20));
    write("vm", 0, bytes(10 << 20));
    Run.good(home, "mirror", mirror());
    mount.pass(STEP);
    for (int i = 0; mount.files().host().freeBytes() > 1 << 20; i++) {
      mount.write("small-" + i, 0, bytes(900 << 10));
    }
    mount.delete("deleted");
    assertThat(Run.at(home, "mirror", mirror()).err())
        .contains("lacks the latest writes to the small files")
        .doesNotContain("not updated");
    Run.good(home, "gc");
    assertThat(mount.files().host().freeBytes()).isGreaterThan(8 << 20);

    mount.delete("vm");
    mount.write("vm", 0, bytes((int) mount.files().host().freeBytes() + (8 << 20)));
    assertThat(Run.at(home, "mirror", mirror()).err()).contains("the mirror was not updated");
    Path restored = home.resolve("restored");
    Run.at(home, "--store", restored.toString(), "mirror", "--restore", mirror());
    try (SimulatedMount copy = new SimulatedMount(restored).mount()) {
      assertThat(copy.read("vm")).isEqualTo(reference.get("vm"));
    }
  }

  /** Counts neither overlays nor the read cache, which come and go. */
  private long permanentFiles() throws IOException {
    return CompleteStore.files(store).stream()
        .filter(file -> !file.startsWith("directory/") && !file.startsWith("read-cache/"))
        .count();
  }

  private void startVms() throws IOException {
    for (int vm = 0; vm < VMS; vm++) {
      mount.hold("vm" + vm);
    }
  }

  private void live(int steps) throws IOException {
    for (int step = 0; step < steps; step++) {
      for (int vm = 0; vm < VMS; vm++) {
        write("vm" + vm, DISK_BYTES - random.nextInt(100_000), bytes(1 + random.nextInt(300)));
      }
      write("console.log", random.nextInt(10_000), bytes(80));
      mount.pass(STEP);
    }
  }

  /** Returns what the mirror has. */
  private Map<String, String> night(int day) throws IOException {
    for (int vm = 0; vm < VMS; vm++) {
      write("copy" + vm + "-" + day, 0, mount.read("vm" + vm));
      String old = "copy" + vm + "-" + (day - 2);
      if (reference.remove(old) != null) {
        mount.delete(old);
      }
    }
    live(1);
    Run.good(home, "gc");
    Run.good(home, "mirror", mirror());
    return digests();
  }

  /** A file that fits once but not twice leaves room for the VMs, until it fills the disk. */
  private void fillDisk() throws IOException {
    int size = (int) (mount.files().host().freeBytes() * 2 / 3);
    mount.write("filler", 0, bytes(size));
    live(2);
    assertThat(mount.files().host().freeBytes()).isGreaterThan(size / 4);
    assertThatThrownBy(
            () -> {
              for (long at = size; ; at += 1 << 20) {
                mount.write("filler", at, bytes(1 << 20));
              }
            })
        .isInstanceOfSatisfying(
            ErrnoException.class, e -> assertThat(e.error()).isEqualTo(ErrnoException.ENOSPC));
    mount.delete("filler");
    write("after", 0, bytes(3 << 20));
  }

  private String mirror() {
    return home.resolve("mirror").toString();
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void write(String name, int offset, byte[] bytes) throws IOException {
    mount.write(name, offset, bytes);
    byte[] old = reference.getOrDefault(name, new byte[0]);
    byte[] all =
        offset + bytes.length > old.length ? Arrays.copyOf(old, offset + bytes.length) : old;
    System.arraycopy(bytes, 0, all, offset, bytes.length);
    reference.put(name, all);
  }

  private Map<String, String> digests() {
    Map<String, String> digests = new TreeMap<>();
    reference.forEach((name, bytes) -> digests.put(name, SimulatedMount.digest(bytes)));
    return digests;
  }
}
