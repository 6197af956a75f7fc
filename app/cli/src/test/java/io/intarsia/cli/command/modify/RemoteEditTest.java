package io.intarsia.cli.command.modify;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.edited.EditedFiles;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Edits, rebases and boots through a server, and changes to the store while an edit runs. */
@Tag("root")
@Needs(Privilege.MOUNT)
class RemoteEditTest {
  /** A boot sector that writes the string after it to the first serial port, then halts. */
  private static final String PRINT = "fa31c08ed8fcbe177cbaf803ac84c07403eeebf8f4ebfd";

  @TempDir Path home = Path.of("");
  private Deployment store = new Deployment(home);

  @BeforeEach
  void createDisk() throws IOException {
    store = new Deployment(home);
    DiskScript.run(
        home,
        """
        system web 1; put web/etc/os-release ID=debian VERSION_ID=12; seq 400000 >web/numbers
        mke2fs -q -t ext4 -d web web.raw 64M
        put wait 'cd "${0%/*}"; touch started; until [ -e go ]; do sleep 0.05; done; cd "$OLDPWD"; eval "$*"'
        put resolve "sh $PWD/wait"
        """);
  }

  @AfterEach
  void close() throws Exception {
    store.close();
  }

  private void start(Setting setting) throws Exception {
    store.start(setting);
    good("checkin ~/web.raw web");
  }

  /** What a limited token checks in is untrusted. */
  private void startWithTrustedImage(Setting setting) throws Exception {
    store.start(setting);
    store.prepare("checkin ~/web.raw web");
    store.prepare("access web --owner builder");
  }

  private String good(String command) throws Exception {
    Run run = store.run(command);
    assertThat(run.status()).as(run.err()).isZero();
    return run.text();
  }

  /** Calls {@code meanwhile} once web is mounted, and then runs the command in it. */
  private Run edit(String command, Callable<?> meanwhile) throws Exception {
    return during("edit web --message slow -- sh ~/wait " + command, meanwhile);
  }

  /** Calls {@code meanwhile} once the command has started the script {@code wait}. */
  private Run during(String command, Callable<?> meanwhile) throws Exception {
    FutureTask<Run> edit = new FutureTask<>(() -> store.run(command));
    Thread.ofPlatform().start(edit);
    try {
      while (!edit.isDone() && !Files.exists(home.resolve("started"))) {
        Thread.sleep(20);
      }
      meanwhile.call();
    } finally {
      Files.createFile(home.resolve("go"));
    }
    return edit.get(10, TimeUnit.MINUTES);
  }

  private static String kept(Run failed) {
    assertThat(failed.status()).as(failed.err()).isEqualTo(1);
    assertThat(failed.err()).contains("The changes were kept");
    return failed.err().replaceFirst("(?s).*'intarsia commit (.*?)'.*", "$1");
  }

  @Test
  void growsEditsAndRebases() throws Exception {
    start(Setting.ENCRYPTED_OWNER);
    good("edit web --as app --grow 100MiB -- cp etc/os-release app");
    good("edit web -- cp numbers fix");
    good("rebase app --onto web");
    assertThat(good("cat app:/fix")).isEqualTo(Files.readString(home.resolve("web/numbers")));
    assertThat(good("cat app:/app")).contains("ID=debian");
    assertThat(good("show app --json")).contains("web@2", "104857600");
    good("checkout app ~/app.raw");
    DiskScript.run(home, "e2fsck -fn app.raw");
    try (var files = Files.walk(home.resolve(".local/state/intarsia/clones"))) {
      assertThat(files.filter(Files::isRegularFile)).isEmpty();
    }
  }

  @Test
  void theServerRecordsTheEditedFiles() throws Exception {
    start(Setting.ENCRYPTED_OWNER);
    DiskScript.run(home, "put web/etc/own one; rm web.raw; mke2fs -q -t ext4 -d web web.raw 64M");
    good("checkin ~/web.raw app --derived-from web");
    good("edit app -- rm numbers");
    good("edit web -- touch fix");
    good("rebase app --onto web");

    String token = store.prepare("token create reader --user builder").strip();
    try (Library remote =
        RemoteLibrary.open(
            new ServerAccess(
                new ServerAddress(null, false, "127.0.0.1", store.port(), ""),
                token,
                null,
                false,
                null,
                null))) {
      EditedFiles edited = remote.editedFiles(ImageReference.parse("app"));
      assertThat(edited.paths()).containsOnlyKeys("/etc/own", "/numbers", "/fix");
      assertThat(edited.of("/etc/own").hasAdded("one")).isTrue();
      assertThat(edited.of("/numbers").deleted()).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "CLUSTER", "WRITE_TOKEN"})
  void anOvertakenEditDoesNotBecomeTheDefault(Setting setting) throws Exception {
    startWithTrustedImage(setting);
    Run slow = edit("touch slow", () -> good("edit web -- touch fix"));
    assertThat(slow.status()).isEqualTo(1);
    assertThat(slow.err()).contains("web@3 was not made the default", "its default is web@2");
    assertThat(good("ls web:/")).contains("fix").doesNotContain("slow");
    assertThat(good("ls web@3:/")).contains("slow");
  }

  @Test
  void anEditDoesNotUndoARollback() throws Exception {
    start(Setting.OWNER);
    good("edit web -- touch bad");
    Run slow = edit("touch slow", () -> good("default web@1"));
    assertThat(slow.status()).isEqualTo(1);
    assertThat(slow.err()).contains("web@3 was not made the default", "its default is web@1");
  }

  @Test
  void onlyTheSameCommandRebuildsAnImage() throws Exception {
    start(Setting.OWNER);
    good("edit web --as app --message first -- touch app");
    good("edit web -- touch fix");
    good("rebase app --onto web");
    good("edit web --as app --message second -- touch app");
    assertThat(store.run("edit web --as app --message second -- touch other").status())
        .isEqualTo(1);
    assertThat(good("versions app")).contains("3*", "other-command");
    good("edit web --as app --replace -- touch other");
    assertThat(good("versions app")).contains("5*");
  }

  @Test
  void aRebaseMergesAnOutdatedCandidate() throws Exception {
    start(Setting.OWNER);
    edit("touch slow", () -> good("edit web -- touch fix"));
    good("edit web@3 --keep-default -- touch more");
    assertThat(store.run("edit web -- touch next").err())
        .contains("edit web@4 to keep its changes");
    good("rebase web@4 --onto web");
    assertThat(good("ls web@5:/")).contains("slow", "more", "fix");
  }

  @Test
  void untrustedVersionsNeverReachTheHostsKernel() throws Exception {
    start(Setting.OWNER);
    store.prepare("checkin ~/web.raw base");
    store.prepare("edit base --as app -- touch app");
    store.prepare("checkin ~/web.raw base --derived-from web");
    store.prepare("clone web vm");
    String sha256 =
        store
            .prepare("ls web:/numbers --json")
            .replaceFirst("(?s).*\\b(\\p{XDigit}{64})\\b.*", "$1");
    for (String command :
        List.of(
            "edit web -- touch new",
            "edit web --grow 100MiB",
            "put vm:/copy " + sha256,
            "rebase app --onto base",
            "rebase app --onto base --dry-run")) {
      Run refused = store.runOnHost(command.replaceFirst(" ", " --backend host "));
      assertThat(refused.status()).as(command).isEqualTo(1);
      assertThat(refused.err()).contains("not trusted", "it comes from the user builder");
    }
  }

  @Test
  void aRetryRepeatsAnOvertakenEdit() throws Exception {
    start(Setting.OWNER);
    Run slow = edit("touch slow", () -> good("edit web -- touch fix"));
    assertThat(slow.err()).contains("web@3 was not made the default");
    assertThat(good("edit --all --retry --message slow -- touch slow")).contains("web@4");
    assertThat(good("ls web@4:/")).contains("fix", "slow");
    assertThat(good("edit --all --retry --message other -- touch slow")).isEmpty();
  }

  @Test
  void anOvertakenRebaseDoesNotBecomeTheDefault() throws Exception {
    start(Setting.OWNER);
    good("edit web --as app -- cp etc/os-release numbers");
    good("edit web -- cp var/lib/dpkg/status numbers");
    Run slow =
        during(
            "rebase app --onto web --resolve sh\t~/resolve", () -> good("edit app -- touch fix"));
    assertThat(slow.status()).isEqualTo(1);
    assertThat(slow.err()).contains("app@3 was not made the default", "its default is app@2");
    assertThat(good("ls app:/")).contains("fix");
  }

  /** The server crashes in the middle of the data, or after it has stored the version. */
  @ParameterizedTest
  @ValueSource(strings = {"Intarsia-Turn: \\S+ 2 .*Intarsia-Turn: OPEN", "\\{\"result\":"})
  void survivesARestartDuringTheUpload(String moment) throws Exception {
    start(Setting.OWNER);
    DiskScript.run(home, "seq 2000000 >long"); // more than one batch of reads
    try (Relay relay = new Relay(store.port())) {
      relay.crashAt(
          "/library/v2/edit-finish .*" + moment,
          () -> {
            store.restartServer();
            return true;
          });
      good("--store " + relay.url() + " edit web -- cp ~/long copy");
      assertThat(relay.hasCrashed()).isTrue();
    }
    assertThat(good("cat web:/copy")).isEqualTo(Files.readString(home.resolve("long")));
    assertThat(store.run("show web@3").status()).isEqualTo(1);
  }

  @Test
  void editsAllDisksOfAnImage() throws Exception {
    store.start(Setting.OWNER);
    DiskScript.run(
        home,
        """
        seq 500000 >second.raw; truncate -s 8M second.raw
        put write 'for disk; do echo "$#" | dd of="$disk" bs=1 seek=2000001 conv=notrunc status=none; shift; done'
        """);
    try (Library library = store.open();
        ByteSource first = new MemorySource("", Files.readAllBytes(home.resolve("web.raw")));
        ByteSource second = new MemorySource("", Files.readAllBytes(home.resolve("second.raw")))) {
      var disks =
          List.of(
              new GivenMachine.Disk(first, 512, null), new GivenMachine.Disk(second, 512, null));
      library.checkIn(
          new GivenMachine(disks, List.of(), null),
          CheckInRequest.builder("pair").build(),
          Progress.none());
    }
    store.prepare("access pair --owner builder");
    good("edit pair --no-mount -- sh ~/write {}");
    good("checkout pair@2 ~/out");
    DiskScript.run(home, "sh write web.raw second.raw; cmp web.raw out.0; cmp second.raw out.1");
  }

  /** Without a mount, the reads do not depend on the kernel. */
  @Test
  void scatteredReadsTakeFewRequests() throws Exception {
    DiskScript.run(
        home,
        """
        seq -f %0127.0f 262144 >web.raw
        put scatter 'for i in $(seq 200); do echo "read -q $((i * 37 % 200 * 160))k 4k"; echo "write -q $((i * 160))k 16k"; done | qemu-io -f raw "$1" >/dev/null'
        """);
    start(Setting.OWNER);
    try (Relay relay = new Relay(store.port())) {
      good("--store " + relay.url() + " edit web --no-mount -- sh ~/scatter {}");
      assertThat(relay.requests("disk")).as("requests for 200 reads").isBetween(8L, 130L);
      assertThat(relay.bytes()).isLessThan(1_000_000);
    }
  }

  /** No directory of the new base equals the old one's, and each has a changed file. */
  @Test
  void aRebaseTakesNoRequestForEachDirectoryOrFile() throws Exception {
    DiskScript.run(
        home,
        """
        directories=$(for a in $(seq 30); do seq -f "web/opt/$a/%g/sub" 20; done); mkdir -p $directories
        for build in web next; do
          for each in $directories; do echo $build $each >$each/file; done
          mke2fs -qF -t ext4 -d web $build.raw 64M
        done
        """);
    start(Setting.OWNER);
    good("edit web --as app -- touch own");
    good("checkin ~/next.raw web");
    try (Relay relay = new Relay(store.port())) {
      good("--store " + relay.url() + " rebase app --onto web");
      assertThat(relay.requests("disk")).as("requests for blocks and holes").isLessThan(100);
      assertThat(relay.requests("edit-parts"))
          .as("requests for 2,400 directories and 600 files")
          .isBetween(1L, 100L);
    }
    assertThat(good("cat app:/opt/17/9/sub/file")).isEqualTo("next web/opt/17/9/sub\n");
  }

  @Test
  void aLargeChangeIsSentInFewRequests() throws Exception {
    start(Setting.OWNER);
    byte[] data = new byte[80 << 20];
    new Random(1).nextBytes(data);
    // The replies to one batch of reads fit into a request, except at the incompressible end.
    Arrays.fill(data, 0, 68 << 20, (byte) 1);
    Files.write(home.resolve("data"), data);
    DiskScript.run(
        home,
        "truncate -s 80M empty.raw; put write 'dd if=\"${0%/*}/data\" of=\"$1\" bs=1M conv=notrunc"
            + " status=none'");
    good("checkin ~/empty.raw large");
    try (Relay relay = new Relay(store.port())) {
      good("--store " + relay.url() + " edit large --no-mount -- sh ~/write {}");
      assertThat(relay.requests("edit-finish")).as("requests for 80 MiB").isBetween(10L, 60L);
    }
    good("checkout large ~/out.raw");
    assertThat(Files.mismatch(home.resolve("out.raw"), home.resolve("data"))).isEqualTo(-1);
  }

  @Test
  void aCheckOutTakesNoRequestForEachFile() throws Exception {
    DiskScript.run(
        home,
        "seq 200000 | split -l 400 - web/part; mke2fs -qF -t ext4 -b 4096 -d web web.raw 64M");
    start(Setting.OWNER);
    try (Relay relay = new Relay(store.port())) {
      good("--store " + relay.url() + " checkout web ~/out.raw");
      assertThat(relay.requests("disk")).as("requests for 500 files").isBetween(1L, 100L);
    }
    assertThat(home.resolve("out.raw")).hasSameBinaryContentAs(home.resolve("web.raw"));
  }

  @Test
  void survivesARestartOfTheServer() throws Exception {
    start(Setting.OWNER);
    Run run =
        edit(
            "cp numbers copy",
            () -> {
              store.restartServer();
              return true;
            });
    assertThat(run.status()).as(run.err()).isZero();
    assertThat(good("cat web@2:/copy")).isEqualTo(Files.readString(home.resolve("web/numbers")));
  }

  @Test
  void keepsTheChangesIfTheServerRefusesThem() throws Exception {
    start(Setting.OWNER);
    String live = kept(edit("touch slow", () -> good("lock web")));
    Run early = store.run("edit web -- touch ~/ran");
    assertThat(early.err()).contains("locked");
    assertThat(home.resolve("ran")).doesNotExist();

    good("unlock web");
    good("edit web -- touch fix");
    assertThat(store.run("commit " + live).err()).contains("web@3 was not made the default");
    assertThat(good("ls web@3:/")).contains("slow");
    assertThat(good("show web@3")).contains("slow", "web@1");
    assertThat(store.run("discard " + live).err()).contains("there is no live image");
  }

  @Test
  void aRevokedTokenAddsNoVersion() throws Exception {
    start(Setting.OWNER);
    String id =
        JsonMapper.builder()
            .build()
            .readTree(store.prepare("token --json"))
            .findValue("id")
            .asString();
    Run run = edit("cp numbers copy", () -> store.prepare("token revoke " + id));
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("the token is not valid");
    assertThat(store.runOnHost("show web@2").status()).isEqualTo(1);
  }

  @Test
  void aRemovedBaseAddsNoVersionUntilItIsBack() throws Exception {
    start(Setting.OWNER);
    Run run = edit("touch slow", () -> good("remove web@1"));
    assertThat(run.err()).contains("the base version, web@1, is no longer on the server");
    assertThat(store.run("show web").status()).isEqualTo(1);
    good("undelete web@1");
    good("commit " + kept(run));
    assertThat(good("ls web:/")).contains("slow");
  }

  @Test
  void bootsAVersionOfTheServer() throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(home.resolve("web.raw").toFile(), "rw")) {
      file.write(HexFormat.of().parseHex(PRINT));
      file.write("\r\ntiny login: ".getBytes(US_ASCII));
      file.seek(510);
      file.writeShort(0x55aa);
    }
    startWithTrustedImage(Setting.RELEASE_TOKEN);
    assertThat(good("test-boot web")).contains("web@1: passed");
    assertThat(store.run("run web").err()).contains("needs --rm");

    good("edit web --test-boot -- touch fix");
    assertThat(good("ls web:/")).contains("fix");
  }
}
