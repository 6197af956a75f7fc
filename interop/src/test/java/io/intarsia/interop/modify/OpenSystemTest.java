package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.bind.BindSource;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What an opened system guarantees in both back ends. With {@code -Dintarsia.backend=vm}, the other
 * tests of this package use the VM too.
 */
@Tag("root")
@Needs(Privilege.MOUNT)
class OpenSystemTest {
  @TempDir Path directory = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void create() {
    cli = Cli.create(directory.resolve("store"));
    Tool.script(
        directory,
        """
        mkdir tree; cd tree; mkdir bin dev etc proc run sys tmp
        cp "$(command -v busybox)" bin; for each in $(bin/busybox --list); do test -e bin/$each || ln -s busybox bin/$each; done
        echo NAME=test >etc/os-release; echo 'nameserver 192.0.2.1' >etc/resolv.conf
        """);
  }

  @AfterEach
  void assertNoCloneOrMountRemains() {
    Clones.assertNoneRemainsOrIsMounted(cli);
  }

  private void checkIn(String... debugfs) {
    Path disk = Images.ext(directory.resolve("disk"), "-t ext4", directory.resolve("tree"), "32M");
    for (String request : debugfs) {
      Tool.run("debugfs", "-w", "-R", request, disk);
    }
    cli.good("checkin", disk, "base");
  }

  /** Runs the program from a shell script, as {@code "$@"}. */
  private Cli.Outcome from(String script, String backend, Object... words) {
    Cli.Outcome outcome =
        Cli.end(cli.withBackend(backend).start(List.of("sh", "-ec", script, "sh"), words));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return outcome;
  }

  private String text(String path) {
    return new String(cli.good("cat", "base:" + path), UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vm", "host"})
  void programsAndCatSeeTheGuestsBindMountsAndMountUnits(String backend) {
    Tool.script(
        directory,
        """
        cd tree; mkdir -p data/opt/app data/srv data/app opt srv again masked scratch
        printf '%s\\n' '/opt /again none rbind' '/data/app /opt/app none bind' '/data/opt /opt none bind' \\
          '/etc /etc none bind,nosuid' 'tmpfs /scratch tmpfs' >etc/fstab
        echo covered >scratch/file
        units=etc/systemd/system packaged=usr/lib/systemd/system
        mkdir -p $units/local-fs.target.wants $units/srv.mount.d $packaged
        for each in srv masked; do
          printf '[Mount]\\nWhat=/data/opt\\nWhere=/%s\\nOptions=bind\\n' $each >$packaged/$each.mount
          ln -s /$packaged/$each.mount $units/local-fs.target.wants
        done
        printf '[Mount]\\nWhat=/data/srv\\n' >$units/srv.mount.d/source.conf
        ln -s /dev/null $units/masked.mount
        """);
    checkIn();
    String script = "for each in opt again/app srv masked; do echo $each >/$each/file; done";

    from("\"$@\"", backend, "edit", "base", "--chroot", "--", "sh", "-ec", script);

    Map.of("opt", "/data/opt", "again/app", "/data/app", "srv", "/data/srv", "masked", "/masked")
        .forEach((seen, stored) -> {
          assertThat(text(stored + "/file")).isEqualTo(seen + "\n");
          assertThat(text("/" + seen + "/file")).isEqualTo(seen + "\n");
        });
    assertThat(cli.run("cat", "base:/scratch/file").err()).contains("hides the stored files");
  }

  @Test
  void anEditCannotWriteUnderAMountThatIsNotAvailable() {
    Tool.script(
        directory, "cd tree; mkdir opt; touch opt/old; echo LABEL=apps /opt ext4 >etc/fstab");
    checkIn();
    cli.refused("would not see the new /opt/app", "edit", "base", "--", "touch", "opt/app");
    assertThat(cli.json("versions", "base")).hasSize(1);
    cli.good("edit", "base", "--", "rm", "opt/old");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vm", "host"})
  void programsGetAnOrdinaryChrootAndNothingOfTheHost(String backend) {
    checkIn("set_inode_field /etc/resolv.conf flags 0x80010");
    String script =
        """
        env >/environment; cat >/input; ls /dev >/devices
        mount -o remount,exec /tmp /tmp
        dd if=/input of=/dev/null conv=fsync 2>/dev/null # the kernel would refuse to sync this device
        if mount -t tmpfs none /tmp || grep 192.0.2.1 /etc/resolv.conf; then exit 1; fi 2>/dev/null
        echo to-output; echo to-errors >&2
        """;

    Cli.Outcome edit =
        from(
            "seq 99999 | SECRET=1 NAMED=2 no_proxy=example.org \"$@\"",
            backend,
            "edit",
            "base",
            "--env",
            "NAMED",
            "--env",
            "GIVEN=a b",
            "--chroot",
            "--",
            "sh",
            "-ec",
            script);

    assertThat(edit.err())
        .contains(backend.equals("vm") ? " VM" : "host's kernel", "to-errors")
        .doesNotContain("to-output");
    assertThat(new String(edit.out(), UTF_8)).startsWith("to-output\n");
    assertThat(text("/input")).isEqualTo(Tool.run("seq", "99999").text());
    assertThat(text("/environment").lines())
        .contains("NAMED=2", "GIVEN=a b", "no_proxy=example.org", "SYSTEMD_OFFLINE=1")
        .allMatch(line ->
            line.matches("(?i)(NAMED|GIVEN|\\w+_proxy|SYSTEMD_\\w+|PATH|HOME|PWD|SHLVL)=.*"));
    assertThat(text("/devices").lines())
        .filteredOn(name -> name.matches("(loop|vd|sd).*"))
        .hasSize(1);
    assertThat(text("/etc/resolv.conf")).isEqualTo("nameserver 192.0.2.1\n");
    cli.good("checkout", "base", directory.resolve("out"));
    assertThat(Tool.run("debugfs", "-R", "stat /etc/resolv.conf", directory.resolve("out")).text())
        .contains("Flags: 0x80010");
  }

  @Test
  void aCommandThatReadsNothingLeavesTheInputToTheNextOne() {
    checkIn();
    String both = "echo a b | { \"$@\"; cat; }; echo c >$0.in; { \"$@\"; cat; } <$0.in";

    Cli.Outcome edits =
        from("cd " + directory + "; " + both, "host", "edit", "base", "--chroot", "true");

    assertThat(new String(edits.out(), UTF_8)).isEqualTo("a b\nc\n");
  }

  @Test
  void theTemporaryNameServerIsNeverStored() {
    checkIn();

    cli.good("edit", "base", "--chroot", "--", "sh", "-c", "echo search x >>/etc/resolv.conf");
    cli.refused(
        "temporary", "edit", "base", "--chroot", "--", "sed", "-i", "1i# x", "/etc/resolv.conf");

    assertThat(text("/etc/resolv.conf")).isEqualTo("nameserver 192.0.2.1\nsearch x\n");
  }

  @Test
  void aCommandOnATerminalGetsItsOwn() throws IOException {
    checkIn();
    Path inside = directory.resolve("tree/tmp/script");
    String words =
        String.join(" ", cli.withBackend("host").words("edit", "base", "--chroot", "sh"));
    Files.writeString(inside, "test -t 0 -a -t 1 && tty >/terminal; exit\n");

    Tool.script(
        directory,
        "script -qec '%s %s' /dev/null <%s".formatted(Cli.program(directory), words, inside));

    assertThat(text("/terminal")).isEqualTo("/dev/pts/0\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vm", "host"})
  void hostProgramsWorkAsInADirectoryThatNoLinkLeaves(String backend) throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "host\n");
    Tool.script(
        directory.resolve("tree"),
        """
        mkdir -p .%1$s; echo guest >.%2$s
        ln -s %2$s etc/absolute; ln -s ../../../../../../../..%2$s etc/relative
        ln -s . self; ln -s self/self/self/self/self/self/../../../../../..%2$s through
        """
            .formatted(directory, secret));
    checkIn();
    String ordinary =
        """
        mkdir work; cd work; mkdir -p a/b; seq 500000 >a/big; ln a/big hard; echo more >>hard
        mv a c; truncate -s 3000000 c/big; mkfifo fifo; mknod null c 1 3; ln -s c/b link
        echo 1 >link/f; chown 7:8 link/f; chmod 4750 link/f; setfattr -n user.a -v b link/f
        cp -a link/f "$(printf 'caf\\351')"; setfacl -m u:9:r hard; fallocate -l 5000 sized
        { rm sized; chmod 600 /dev/stdin; stat -L -c '%s %h %a' /dev/stdin; } <sized
        for n in $(seq 150); do : >c/b/a-rather-long-name-$n; done; rm c/b/*5
        mkdir shared; setfacl -d -m g:7:rwx shared; : >shared/f
        chattr +i hard; rm hard 2>/dev/null || lsattr hard | cut -c5; chattr -i hard
        find . -exec touch -h -d @1.5 {} +
        find . ! -type d -printf '%p %y %m %n %U:%G %s %T@ %l\\n' | sort
        getfattr -R -d -m - -e hex . | sort; sha256sum hard c/big
        """;
    String links =
        """
        cat etc/absolute etc/relative through %s >tmp/seen; echo changed >etc/absolute
        mkdir -p x/y/z; cp -a etc/absolute x/y/z/copy; ln -s ../../../..%1$s x/y/z/moved
        test "$(stat -c %%s etc/absolute)" = "$(readlink -n etc/absolute | wc -c)"
        cat x/y/z/moved >>tmp/seen; mv x/y/z/moved .; cat moved >>tmp/seen
        """
            .formatted(secret);
    Tool.script(directory, "truncate -s 32M plain.raw; mke2fs -qt ext4 plain.raw");
    Path expected = directory.resolve("expected");
    Files.writeString(directory.resolve("ordinary"), ordinary);
    Kernel.mounted(
        directory.resolve("plain.raw"),
        "loop",
        at -> Tool.script(at, "sh -e %s/ordinary >%s".formatted(directory, expected)));

    from(
        "\"$@\"",
        backend,
        "edit",
        "base",
        "--",
        "sh",
        "-ec",
        links + "sh -e $0/ordinary >$0/found",
        directory);

    assertThat(directory.resolve("found")).hasSameBinaryContentAs(expected);
    assertThat(text("/tmp/seen")).isEqualTo("guest\nguest\nguest\nhost\nchanged\nchanged\n");
    assertThat(secret).hasContent("host");
    assertThat(new String(cli.good("ls", "base:/x/y/z"), UTF_8)).endsWith("-> " + secret + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vm", "host"})
  void aCommitHasAllWritesToAMountThatStillExists(String backend) throws Exception {
    checkIn();
    Path point = Files.createDirectory(directory.resolve("point"));
    Cli.Running mount = cli.withBackend(backend).start("mount", "base", point, "--rw");
    while (Files.size(mount.out()) == 0 && mount.process().isAlive()) {
      Thread.sleep(20);
    }
    try {
      Files.writeString(point.resolve("first"), "1");
      cli.good("commit", "base", "base");
      Files.writeString(point.resolve("second"), "2");
    } finally {
      cli.good("umount", point);
    }

    assertThat(text("/first")).isEqualTo("1");
    assertThat(Cli.end(mount).status()).isZero();
    cli.good("commit", "base", "base");
    cli.good("discard", "base");
    assertThat(text("/second")).isEqualTo("2");
  }

  @Test
  void unmountingReportsWritesThatAFullStoreHasLost() throws IOException {
    checkIn();
    String script =
        """
        mkdir small point; mount -t tmpfs -o size=12M none small; cp -a store small
        export INTARSIA_STORE=$PWD/small/store
        $0 -q mount base point --rw --background
        head -c 18000000 /dev/urandom >point/large || true
        ! $0 umount point 2>errors && ! mountpoint -q point
        """;
    Files.writeString(
        directory.resolve("script"), script.replace("$0", Cli.program(directory) + ""));

    Tool.script(directory, "unshare --mount --propagation slave sh -e script");

    assertThat(directory.resolve("errors")).content().contains("not all changes", "No space left");
  }

  /** Damages metadata that only a change needs: free inodes, free space or checksums. */
  private void checkInDamaged(String type) {
    Tool.script(
        directory,
        "head -c 12M /dev/urandom >tree/large; truncate -s 300M disk\n"
            + switch (type) {
              case "ext4" ->
                  """
                  mke2fs -q -t ext4 -O metadata_csum -d tree disk
                  printf '%s\\n' 'set_bg 0 inode_bitmap_csum 1' 'set_bg 0 checksum calc' | debugfs -w disk
                  """;
              case "xfs" ->
                  """
                  mkfs.xfs -q disk; mkdir filled; mount -o loop disk filled; cp -a tree/. filled; umount filled
                  for group in 0 1 2 3; do xfs_db -x -c "agf $group" -c 'addr cntroot' -c 'write -c magic 0' disk; done
                  """;
              default ->
                  """
                  mkfs.btrfs -q -n 4096 -m single -r tree disk
                  leaf=$(btrfs inspect-internal dump-tree -t csum disk | awk '$1 == "leaf" && $3 == "items" && ++n == 2 { print $2 }')
                  offset=$(btrfs-map-logical -l $leaf disk | awk '{ print $6; exit }')
                  echo damage | dd of=disk bs=1 seek=$((offset + 2000)) conv=notrunc
                  """;
            });
    cli.good("checkin", directory.resolve("disk"), "base");
  }

  @ParameterizedTest
  @CsvSource({"btrfs, vm, BTRFS", "ext4, host, EXT4-fs", "xfs, host, XFS"})
  void aFileSystemThatHasFailedGivesNoVersion(String type, String backend, String driver) {
    checkInDamaged(type);
    String careless = "echo new >etc/motd; rm large; sync -f etc; true";

    Cli.Outcome edit = cli.withBackend(backend).run("edit", "base", "--", "sh", "-c", careless);

    assertThat(edit.status()).as(edit.err()).isEqualTo(1);
    assertThat(edit.err())
        .containsPattern(
            "the %s file system on \\S+ has failed.*kernel: %s".formatted(type, driver));
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @Test
  void aPutWhoseFileSystemHasFailedCannotBeCommitted() {
    checkInDamaged("ext4");
    String sha256 = cli.json("ls", "base:/etc/os-release").get(0).get("sha256").asString();
    cli.good("clone", "base", "live");

    cli.withBackend("host").refused("kernel: EXT4-fs", "put", "live:/etc/motd", sha256);

    cli.refused("kernel: EXT4-fs", "commit", "live", "base");
    assertThat(cli.json("versions", "base")).hasSize(1);
    cli.good("discard", "live");
  }

  @Test
  void aRebaseWhoseFileSystemHasFailedGivesNoVersion() {
    checkInDamaged("ext4");
    cli.good("checkin", directory.resolve("disk"), "web", "--derived-from", "base");
    Tool.script(directory, "echo new >tree/etc/motd; rm disk");
    checkIn();

    cli.withBackend("host").refused("kernel: EXT4-fs", "rebase", "web", "--onto", "base");

    assertThat(cli.json("versions", "web")).hasSize(1);
  }

  @Test
  void aWritableMountWhoseFileSystemHasFailedCannotBeCommitted() throws IOException {
    checkInDamaged("ext4");
    String script =
        """
        mkdir point; $0 -q mount base point --rw --background
        touch point/new || true
        ! $0 umount point && ! mountpoint -q point
        """;

    Tool.script(
        directory, script.replace("$0", Cli.program(directory) + " --store " + cli.store()));

    cli.refused("kernel: EXT4-fs", "commit", "base", "base");
    assertThat(cli.json("versions", "base")).hasSize(1);
    cli.good("discard", "base");
  }

  /** Its own FUSE device spares the test from depending on the mode of the host's. */
  @Test
  void anOrdinaryUsersProgramsSetModesAndSeeTheRealOwners() throws IOException {
    checkIn();
    String script =
        """
        echo new >source; chmod 640 source; install -m 751 source etc/installed; chown 7:8 etc/installed
        sed -i s/new/newer/ etc/installed; mkdir -m 750 from; cp -a source from; cp -a from copy
        setfacl -m u:9:r source; stat -c '%u:%g %a' etc/installed copy copy/source >owners
        """;
    Files.writeString(directory.resolve("script"), script);
    Path own = Files.createDirectory(directory.resolve("own"));
    Tool.script(directory, "chmod 755 .; cp -a store own; chown -R 65534:65534 own");

    Tool.script(
        own,
        """
        unshare --mount --propagation slave sh -ec '
          mkdir dev; mount -t tmpfs none dev; mknod -m 666 dev/fuse c 10 229; mount --bind dev/fuse /dev/fuse
          HOME=$PWD XDG_RUNTIME_DIR=$PWD TMPDIR=$PWD setpriv --reuid=65534 --regid=65534 --clear-groups \\
            --inh-caps=+dac_read_search --ambient-caps=+dac_read_search "$@"
        ' sh %s --store store edit base -- sh -e %s/script
        """
            .formatted(Cli.program(directory), directory));

    assertThat(new String(Cli.at(own.resolve("store")).good("cat", "base:/owners"), UTF_8))
        .isEqualTo("7:8 751\n0:0 750\n0:0 640\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vm", "host"})
  void labelsFilesWithTheImagesOwnSetfiles(String backend) {
    Tool.script(
        directory.resolve("tree"),
        """
        program=$(command -v setfiles); cp $program bin; cp -L --parents $(ldd $program | grep -o '/[^ ]*') .
        mkdir -p etc/selinux/targeted/contexts/files; echo SELINUX=enforcing >etc/selinux/config
        printf '%s system_u:object_r:%s:s0\\n' '/.*' etc_t /etc/shadow shadow_t \\
          >etc/selinux/targeted/contexts/files/file_contexts
        """);
    checkIn();
    String withoutSetfiles =
        """
        exec unshare --mount --propagation slave sh -ec '
          for each in /usr/sbin /sbin; do mount --bind /dev/null $each/setfiles; done; exec "$@"' sh "$@"
        """;

    from(withoutSetfiles, backend, "edit", "base", "--chroot", "touch", "/etc/shadow");

    cli.good("checkout", "base", directory.resolve("out"));
    assertThat(Tool.run("debugfs", "-R", "ea_list /etc/shadow", directory.resolve("out")).text())
        .contains(":shadow_t:");
    assertThat(new String(cli.good("ls", "base:/"), UTF_8)).doesNotContain("autorelabel");
  }

  /** The user namespace has no capabilities left after the exec, and so no loop devices or FUSE. */
  @Test
  @Needs(Privilege.HIDE_ROOT)
  void anOrdinaryUserActsAsRootOfTheImage() {
    checkIn();
    String asUser = "exec unshare --map-user=65534 --map-group=65534 \"$@\"";

    Cli.Outcome edit =
        Cli.end(
            cli.start(
                List.of("sh", "-c", asUser, "sh"),
                "edit",
                "base",
                "--grow",
                "40M",
                "--chroot",
                "--",
                "sh",
                "-c",
                "id -u >/user; chown 7:8 /user"));

    assertThat(edit.status()).as(edit.err()).isZero();
    assertThat(edit.err()).contains(" VM");
    assertThat(text("/user")).isEqualTo("0\n");
    cli.good("checkout", "base", directory.resolve("out"));
    assertThat(Tool.run("debugfs", "-R", "stat /user", directory.resolve("out")).text())
        .containsPattern("User: +7 +Group: +8");
    assertThat(Tool.run("dumpe2fs", "-h", directory.resolve("out")).text())
        .containsPattern("Block count: +(40960|10240)\n");
  }

  @Test
  void aPanicOfTheVmsKernelIsReported() throws IOException {
    checkIn();
    BackendOptions options =
        new BackendOptions(
            BackendKind.VM,
            NetworkAccess.of(List.of()),
            Map.of(),
            BindSource.NONE,
            directory,
            _ -> {},
            _ -> {});
    try (LocalServices library = LocalServices.of(Libraries.open(cli.store()));
        LiveImages images = new LiveImages(library);
        TemporaryImage live = images.createTemporary("edit", ImageReference.parse("base"), null)) {
      Systems systems = new Systems(library, images, options);

      assertThatThrownBy(
              () -> {
                try (OpenSystem system =
                    systems.open(live.name(), Systems.Scope.ofPart(null, null))) {
                  ImageFiles vm = system.backend().agent().ownFiles();
                  vm.call(Call.WRITE_SETTING, "/proc/sysrq-trigger", "c");
                }
              })
          .hasMessageContainingAll("the VM has stopped", "Kernel panic");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neitherAVersionNorAVmRemainsIfOneSideIsKilled(boolean killsVm) throws Exception {
    checkIn();
    Cli.Running edit =
        cli.withBackend("vm")
            .start("edit", "base", "--chroot", "--", "sh", "-c", "touch /x; sync; echo; sleep 999");
    while (Files.size(edit.out()) == 0 && edit.process().isAlive()) {
      Thread.sleep(20);
    }
    ProcessHandle qemu =
        edit.process()
            .children()
            .filter(child -> child.info().command().orElse("").contains("qemu"))
            .findAny()
            .orElseThrow();

    (killsVm ? qemu : edit.process().toHandle()).destroyForcibly();

    Cli.Outcome outcome = Cli.end(edit);
    while (qemu.info().command().isPresent()) { // a zombie has none
      Thread.sleep(20);
    }
    assertThat(outcome.status()).isNotZero();
    assertThat(outcome.err().contains("the VM has stopped")).isEqualTo(killsVm);
    assertThat(cli.json("versions", "base")).hasSize(1);
    cli.withBackend("host").good("edit", "base", "true"); // discards the killed edit's live image
  }
}
