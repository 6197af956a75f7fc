package io.intarsia.benchmarks;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.reference.ImageReference;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import javax.imageio.ImageIO;

/**
 * Makes a store to look at: 30 nights of backups of 20 VMs, with failures, warnings and checks, and
 * four ordinary images. The disks are small, and all outcomes are made up. Needs mke2fs.
 */
public final class BackupMonth {
  private static final int NIGHTS = 30;
  private static final int HOSTS = 3;
  private static final String FAILURE = "the VM stopped during its backup";
  private static final List<String> VMS =
      List.of(
          ("build-runner ci-cache dns1 dns2 erp-db files gitea grafana intranet keycloak ldap mail"
                  + " monitoring nextcloud postgres-main proxy vpn web1 web2 wiki")
              .split(" ", -1));
  private static final String LOGIN =
      """
      [  OK  ] Started ssh.service - OpenBSD Secure Shell server.
      [  OK  ] Reached target multi-user.target - Multi-User System.

      Debian GNU/Linux 13 ttyS0

      login:
      """;
  private static final String PANIC =
      """
      [    1.204511] VFS: Cannot open root device "/dev/vda1": error -6
      [    1.205930] Please append a correct "root=" boot option
      [    1.207342] Kernel panic - not syncing: VFS: Unable to mount root fs
      """;

  private final Random random = new Random(1);
  private final SeededStore store;
  private final Path work;

  private BackupMonth(SeededStore store, Path work) {
    this.store = store;
    this.work = work;
  }

  /** Takes the store's directory and a scratch directory. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Instant last =
        ZonedDateTime.now(ZoneId.systemDefault())
            .minusHours(4)
            .withHour(2)
            .truncatedTo(ChronoUnit.HOURS)
            .toInstant();
    try (SeededStore store = new SeededStore(Path.of(args[0]))) {
      BackupMonth month = new BackupMonth(store, Path.of(args[1]));
      for (int night = 0; night < NIGHTS; night++) {
        Instant time = last.minus(Duration.ofDays(NIGHTS - 1 - night));
        if (night % 7 == 0) {
          store.setTime(time.minus(Duration.ofHours(11)));
          month.addImages(night / 7);
        }
        for (String vm : VMS) {
          time = time.plusSeconds(60 + month.random.nextInt(200));
          month.backUp(vm, night, time);
        }
      }
      for (int host = 1; host <= HOSTS; host++) {
        month.recordRun("kvm" + host, last.plus(Duration.ofDays(1)));
      }
    }
  }

  private void addImages(int week) throws IOException, InterruptedException {
    String update = week == 0 ? "first import" : "weekly updates";
    store.checkIn(disk("debian", "Debian GNU/Linux 13 (trixie)", week), "debian", null, update);
    store.checkIn(disk("ubuntu", "Ubuntu 24.04.3 LTS", week), "ubuntu", null, update);
    if (week < 3) {
      store.checkIn(disk("rocky", "Rocky Linux 9.6 (Blue Onyx)", week), "rocky", null, update);
      Path nginx = disk("nginx", "Debian GNU/Linux 13 (trixie)", week);
      store.checkIn(nginx, "nginx", new ImageReference("debian", week + 1), "install nginx");
    }
  }

  private void backUp(String vm, int night, Instant time) throws IOException, InterruptedException {
    int index = VMS.indexOf(vm);
    String host = hostOf(vm);
    if ((host.equals("kvm3") && night == 11)
        || (vm.equals("keycloak") && night < 18)
        || (vm.equals("ci-cache") && night > 25)) {
      return;
    }
    store.setTime(time);
    BackupRecords backups = LibraryServices.of(store.library()).backups();
    String uuid = uuidOf(vm);
    if ((vm.equals("erp-db") && night > 27) || (night < 27 && random.nextInt(60) == 0)) {
      backups.report(new BackupAttempt(vm, uuid, host, vm, null, FAILURE, List.of(), null, 0, 0));
      return;
    }
    CheckInResult made =
        store.backUp(disk(vm, "Debian GNU/Linux 13 (trixie)", night), vm, uuid, null);
    boolean warned = (vm.equals("mail") && night > 23) || random.nextInt(45) == 0;
    List<String> warnings =
        warned
            ? List.of("the guest agent did not answer, so the file systems were not frozen")
            : List.of();
    long readBytes = made.version() == 1 ? made.dataBytes() : 3 * made.newBytes();
    backups.report(
        new BackupAttempt(
            vm,
            uuid,
            host,
            vm,
            made.version(),
            null,
            warnings,
            warned ? "crash" : "frozen",
            2000 + random.nextInt(40_000),
            readBytes));
    if (night % 7 == 5) {
      backups.record(
          vm, new BackupCheck(Kind.VERIFIED, made.version(), time, Outcome.PASSED, "", null));
    }
    if (night % 10 == index % 10 && !vm.equals("vpn")) {
      backups.record(vm, bootTest(made.version(), time, !vm.equals("wiki") || night < 25));
    }
    if (night > 26 && !vm.equals("build-runner")) {
      backups.record(
          vm,
          new BackupCheck(
              Kind.OFFSITE,
              made.version(),
              time,
              Outcome.PASSED,
              "ssh://vault/srv/intarsia",
              null));
    }
    store.library().removeAllBut(vm, new Retention(0, 14, 4, 0), false);
  }

  /** Records the last night's run of the nightly job on a host. */
  private void recordRun(String host, Instant next) throws IOException {
    List<NightlyStep> steps = new ArrayList<>();
    NightlyRun.State state = NightlyRun.State.SUCCEEDED;
    for (String vm : VMS) {
      if (!hostOf(vm).equals(host) || vm.equals("ci-cache")) {
        continue;
      }
      boolean failed = vm.equals("erp-db");
      if (failed) {
        state = NightlyRun.State.FAILED;
      }
      steps.add(
          new NightlyStep(
              "backup " + vm,
              uuidOf(vm),
              "14 daily, 4 weekly",
              failed ? NightlyStep.Outcome.FAILED : NightlyStep.Outcome.OK,
              2000 + random.nextInt(40_000),
              failed ? FAILURE : "",
              ""));
    }
    String id = HexFormat.of().toHexDigits(random.nextInt());
    // The store sets both times.
    Instant unset = Instant.EPOCH;
    NightlyRun run = new NightlyRun(id, host, "", unset, unset, state, next, List.of(), steps);
    LibraryServices.of(store.library()).backups().recordRun(run);
  }

  private static String hostOf(String vm) {
    return "kvm" + (1 + VMS.indexOf(vm) % HOSTS);
  }

  private static String uuidOf(String vm) {
    return UUID.nameUUIDFromBytes(vm.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static BackupCheck bootTest(int version, Instant time, boolean passed)
      throws IOException {
    String console = passed ? LOGIN : PANIC;
    BufferedImage screen = new BufferedImage(720, 400, BufferedImage.TYPE_BYTE_GRAY);
    Graphics2D pen = screen.createGraphics();
    pen.setColor(Color.LIGHT_GRAY);
    pen.setFont(new Font(Font.MONOSPACED, Font.PLAIN, 15));
    List<String> lines = console.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      pen.drawString(lines.get(i), 2, 16 * (i + 1));
    }
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(screen, "png", png);
    return new BackupCheck(
        Kind.BOOTED,
        version,
        time,
        passed ? Outcome.PASSED : Outcome.FAILED,
        passed ? "login prompt" : "kernel panic",
        new BootOutput(console, png.toByteArray()));
  }

  /** Adds a day's data to a guest's files, and makes a disk of them. */
  private Path disk(String name, String system, int day) throws IOException, InterruptedException {
    Path root = work.resolve(name);
    write(root.resolve("etc/hostname"), name + "\n");
    String id = system.substring(0, system.indexOf(' ')).toLowerCase(Locale.ROOT);
    write(root.resolve("etc/os-release"), "PRETTY_NAME=\"%s\"\nID=%s\n".formatted(system, id));
    write(root.resolve("var/log/syslog"), "day " + day + ": logrotate finished\n");
    write(root.resolve("usr/lib/libc.so.6"), data(new Random(system.hashCode()), 600_000));
    write(root.resolve("srv/data/" + day + ".dat"), data(random, 4000 + random.nextInt(40_000)));
    Path disk = work.resolve("disk");
    Files.deleteIfExists(disk);
    ProcessBuilder mkfs =
        new ProcessBuilder(
            "mke2fs",
            "-q",
            "-t",
            "ext2",
            "-N",
            "128",
            "-d",
            root.toString(),
            disk.toString(),
            "8M");
    if (Programs.start(mkfs.redirectOutput(ProcessBuilder.Redirect.DISCARD)).waitFor() != 0) {
      throw new IOException("mke2fs failed");
    }
    return disk;
  }

  private static String data(Random random, int length) {
    byte[] bytes = new byte[length / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, text);
  }
}
