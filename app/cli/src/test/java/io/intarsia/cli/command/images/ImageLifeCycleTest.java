package io.intarsia.cli.command.images;

import static io.intarsia.cli.Deployment.Setting.ENCRYPTED_OWNER;
import static io.intarsia.cli.Deployment.Setting.OWNER;
import static io.intarsia.cli.Deployment.Setting.PLAIN;
import static io.intarsia.cli.Deployment.Setting.RELEASE_TOKEN;
import static io.intarsia.cli.Deployment.Setting.WRITE_TOKEN;
import static io.intarsia.cli.command.images.Step.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.progress.Progress;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Takes images through their life on every kind of store, and with every kind of account. Each step
 * must give the same JSON as on a plain store, or a documented refusal. To cover a feature, add a
 * row to {@link #storeSteps}, and any files that it needs to {@link #prepareHome}.
 */
@Tag("daemon")
class ImageLifeCycleTest {
  private static final Setting[] ORDINARY_ACCOUNTS = {
    OWNER, ENCRYPTED_OWNER, WRITE_TOKEN, RELEASE_TOKEN
  };

  /** A version's large files take 600 KB, and do not compress. */
  private static final int MAX_DELTA_BYTES = 30_000;

  @TempDir static Path root;
  private static List<String> onPlainStore;

  private static List<Step> steps() throws IOException {
    List<Step> steps = new ArrayList<>(storeSteps());
    if (Privilege.MOUNT.isAvailable()) {
      steps.addAll(editSteps());
    }
    return steps;
  }

  private static List<Step> storeSteps() throws IOException {
    return List.of(
        checkIn("~/1.raw web").gives("version", "1"),
        checkIn("~/2.raw web")
            .gives("version", "2")
            .givesBetween(1, MAX_DELTA_BYTES, "newFileBytes"),
        step("ls web@2:/data/a").gives("sha256", sha256(2)),

        // A round trip through the user's own store
        transfer("--store ~/own pull web@1 $STORE"),
        delta("--store ~/own pull web@2 $STORE"),
        step("--store ~/own ls web@2:/data/a").gives("sha256", sha256(2)),
        checkIn("~/3.raw web --store ~/own"),
        delta("--store ~/own push web@3 $STORE"),
        step("--store ~/own push web@3 $STORE").gives("added", "false"),

        // An image that the store knows only from transfers
        transfer("--store ~/host push db@1 $STORE"),
        delta("--store ~/host push --backups $STORE --verify 100%"),
        step("--store ~/host push --all $STORE")
            .refused("not the images' settings", ORDINARY_ACCOUNTS),
        step("push --all ~/own").gives("image", "db", "db").ignoring("sentBytes"),

        // Reading
        step("versions web")
            .gives("version", "1", "2", "3")
            .ignoring("author", "created", "id", "storedBytes"),
        step("compare web@2 web@3").mentions("/data/a"),
        step("compare web@1 web@3 --packages").gives("name", "openssl"),
        step("search /data/a --image web").gives("sha256", sha256(1), sha256(2), sha256(3)),
        step("search --sha256 " + sha256(3)).gives("path", "/data/a"),
        step("search --package openssl<2").mentions("web"),
        step("scan web@1 --advisories ~/osv --exit-code 4").exits(4).mentions("DSA-1"),
        step("scan web@3 --advisories ~/osv --exit-code 4"),
        step("checkout web@1 ~/first.raw").writes("first.raw", "1.raw"),
        step("checkout db ~/db.raw").writes("db.raw", "5.raw"),

        // Removal
        remove("web@1"),
        remove("db@1"),
        remove("db@2"),
        step("gc")
            .refused("only administrators", ORDINARY_ACCOUNTS)
            .givesBetween(600_000, 700_000, "freedBytes", "waitingBytes", "keptBytes")
            .ignoring("rewrittenPacks", "deferredBytes"), // a cluster's gc has a budget
        step("search /data/a").gives("sha256", sha256(2), sha256(3)),
        step("checkout web ~/last.raw").writes("last.raw", "3.raw"),
        transfer("--store ~/host push db@2 $STORE"),
        step("verify db")
            .givesBetween(600_000, 700_000, "checkedBytes")
            .ignoring("dataBytes", "readBytes"));
  }

  /** Even with {@code --no-mount}, an edit needs FUSE. */
  private static List<Step> editSteps() throws IOException {
    return List.of(
        // Offline changes
        edit("web --as app", "app").gives("version", "1"),
        edit("web", "fix").gives("version", "4"),
        step("ls app:/app").gives("sha256", sha256(5)).ignoring("mtime"),
        step("rebase app --onto web --dry-run").gives("onto", "web@4").gives("applied", "1"),

        // Testing a version before its release, and going back
        step("outdated app --exit-code 4").exits(4).gives("newest", "web@4"),
        edit("web --as app --keep-default", "app").gives("version", "2"),
        step("outdated app --exit-code 4").exits(4).gives("version", "1"),
        release("app@2"),
        step("outdated app --exit-code 4"),
        step("outdated --unbootable --exit-code 4"),
        step("ls app:/fix").gives("sha256", sha256(5)).ignoring("mtime"),
        release("web@3"),
        step("outdated --exit-code 4").exits(4).gives("withdrawn", "web@4"),
        release("app@1"),
        step("outdated --exit-code 4"));
  }

  private static Step release(String version) {
    return step("default " + version).refused("your token does not permit", WRITE_TOKEN);
  }

  private static Step remove(String version) {
    return step("remove --purge " + version)
        .refused("can only read and add versions", WRITE_TOKEN)
        .refused("can only read, add and release versions", RELEASE_TOKEN);
  }

  /** Adds a file that equals /data/a of disk 5. */
  private static Step edit(String arguments, String file) {
    return step("edit " + arguments + " --message new --no-mount -- sh ~/add " + file + " {}")
        .ignoring(
            "id", "storedBytes", "metadataBytes", "newFileBytes", "newSkeletonBytes", "blocks");
  }

  /** Encryption changes IDs and stored sizes. */
  private static Step checkIn(String arguments) {
    return step("checkin " + arguments).ignoring("id", "storedBytes", "metadataBytes");
  }

  private static Step transfer(String command) {
    return step(command).gives("added", "true").ignoring("sentBytes");
  }

  private static Step delta(String command) {
    return transfer(command).givesBetween(1, MAX_DELTA_BYTES, "sentBytes");
  }

  /** The hash of /data/a in a disk, according to sha256sum. */
  private static String sha256(int disk) throws IOException {
    return Files.readString(root.resolve("template/" + disk + ".sha256")).substring(0, 64);
  }

  /**
   * Disks 1 to 3 are versions of one system. Disks 4 and 5 are a VM's backups in the store "host".
   */
  private static void prepareHome(Path home) throws IOException {
    byte[] noise = new byte[1_200_000];
    new Random(1).nextBytes(noise);
    Files.write(home.resolve("noise"), noise);
    DiskScript.run(
        home,
        """
        mkdir -p web/data db/data
        head -c 600000 noise | split -a 1 -b 200000 - web/data/
        tail -c 600000 noise | split -a 1 -b 200000 - db/data/
        version() { # DIRECTORY NUMBER
          system $1 $2; put $1/etc/os-release ID=debian VERSION_ID=12
          for file in $1/data/*; do echo $2 >>$file; done
          sha256sum $1/data/a >$2.sha256
          ext4 $1; mv $1.fs $2.raw
        }
        version web 1; version web 2; version web 3; version db 4; version db 5
        # With the real time, two edits would share blocks only if they ran in the same second.
        put add 'E2FSPROGS_FAKE_TIME=1700000000 debugfs -wR "write ${0%/*}/db/data/a $1" "$2"'
        put osv/DSA-1.json '{"id": "DSA-1", "modified": "'$(date +%F)'T00:00:00Z", "affected": [{
          "package": {"ecosystem": "Debian:12", "name": "openssl"},
          "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "2"}]}]}]}'
        """);
    String host = home + "/host";
    Run.good(home, "--store", home + "/own", "init");
    Run.good(home, "--store", home + "/own", "config", "accept.decrypted", "on");
    Run.good(home, "--store", host, "init");
    Run.good(home, "--store", host, "checkin", home + "/4.raw", "db");
    Run.good(home, "--store", host, "checkin", home + "/5.raw", "db");
    try (Library library = Libraries.open(Path.of(host))) {
      String uuid = new UUID(1, 1).toString();
      LibraryServices.of(library)
          .backups()
          .report(new BackupAttempt("db", uuid, "kvm1", "db", 2, null, List.of(), null, 0, 0));
    }
  }

  @BeforeAll
  static void runOnAPlainStore() throws Exception {
    prepareHome(Files.createDirectory(root.resolve("template")));
    onPlainStore = run(PLAIN);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLAIN")
  void eachStepGivesTheSameResultAsOnAPlainStore(Setting setting) throws Exception {
    List<Step> steps = steps();
    List<String> results = run(setting);
    assertAll(
        IntStream.range(0, steps.size())
            .mapToObj(i ->
                () ->
                    assertThat(results.get(i))
                        .as("%s: %s", setting, steps.get(i))
                        .isEqualTo(onPlainStore.get(i))));
    Privilege.MOUNT.assume(); // otherwise nothing was edited
  }

  @ParameterizedTest
  @EnumSource(names = {"ENCRYPTED", "CLUSTER", "ADMINISTRATOR"})
  void openStackImagesFollowTheirVersions(Setting setting, @TempDir Path home) throws Exception {
    Path disk = Files.write(home.resolve("disk"), new byte[] {1});
    String id;
    try (LocalServices source =
        LocalServices.of(Libraries.create(home.resolve("source"), 1 << 16))) {
      source.checkIn(CheckInRequest.of(disk, "web"), Progress.none());
      id = source.cloudImages().all().getFirst().image().id();
      source
          .cloudImages()
          .amend(id, image -> image.with("name", "Shop").withMark(GlanceImage.Mark.USED, true));
    }
    try (Deployment deployment = new Deployment(home)) {
      deployment.start(setting);
      Run push = deployment.runOnHost("--store ~/source push --all $STORE");
      assertThat(push.status()).as(push.err()).isZero();
      Files.write(disk, new byte[] {2});
      assertThat(deployment.run("checkin ~/disk web").err())
          .contains("OpenStack offers web@2", "(Shop, private, raw)");
      for (String retention : List.of("remove web", "remove web --by-arrival", "expire")) {
        assertThat(deployment.run(retention + " --keep-last 1").err()).contains("web@1 is kept");
      }
      assertThat(deployment.run("show web@1").text())
          .contains(id + " (Shop, private, raw, hidden)");
      assertThat(deployment.run("remove web@2").err()).contains("no other version takes its place");
      assertThat(deployment.run("default web@1").err()).contains(id + " (Shop, private, raw)");
    }
  }

  private static List<String> run(Setting setting) throws Exception {
    DiskScript.run(root, "cp -a template " + setting);
    Path home = root.resolve(setting.name());
    List<String> results = new ArrayList<>();
    try (Deployment deployment = new Deployment(home)) {
      deployment.start(setting);
      for (Step step : steps()) {
        results.add(step.run(deployment, setting, home));
      }
    }
    return results;
  }
}
