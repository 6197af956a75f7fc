package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Ntfs;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Edits images without booting them, and checks the results with each file system's tools. */
@Tag("root")
class EditTest {
  private static final int ROOT_MIB = 6;
  private static final long MIB = 1 << 20;
  private static final String UUID = "01234567-89ab-cdef-0123-456789abcdef";
  private static final String XBOOTLDR = "bc13c2ff-59e6-4262-a352-b275fd6f7172";

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void create() {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
  }

  @AfterEach
  void assertNoCloneOrMountRemains() {
    Clones.assertNoneRemainsOrIsMounted(cli);
  }

  /** A disk with a partition for /boot, and a system that mounts it. */
  private static Path disk(String type, int megabytes, String make) throws IOException {
    Path disk =
        Images.disk(
            directory.resolve(type + ".raw"),
            ROOT_MIB + megabytes + 1 + "M",
            "label: gpt\nstart=1MiB, size=4MiB\nstart=6MiB, size=" + megabytes + "MiB\n");
    Path boot = directory.resolve(type + ".boot");
    Tool.run("mke2fs", "-q", "-t", "ext2", "-U", UUID, boot, "4M");
    Images.put(boot, disk, MIB);
    Path root = directory.resolve(type + ".root");
    Tool.script(directory, "truncate -s " + megabytes + "M " + root + "; " + make + " " + root);
    Kernel.mounted(
        root,
        "loop",
        at ->
            Tool.script(
                at,
                "mkdir -p etc boot; echo NAME=test > etc/os-release; seq 99999 > etc/numbers;"
                    + (type.equals("xfs") ? " echo /dev/disk/by-uuid/" : " echo UUID=")
                    + UUID
                    + " /boot ext2 defaults 0 1 > etc/fstab"));
    Tool.run("dd", "if=" + root, "of=" + disk, "bs=1M", "seek=" + ROOT_MIB, "conv=notrunc,sparse");
    return disk;
  }

  @ParameterizedTest
  @CsvSource({
    "ext4, 16, mke2fs -q -t ext4, e2fsck -fn",
    "xfs, 48, mkfs.xfs -q --unsupported -d agcount=2, xfs_repair -n",
    "btrfs, 120, mkfs.btrfs -q, btrfs check",
  })
  void storesOnlyTheCommandsChanges(String type, int megabytes, String make, String check)
      throws IOException {
    Path disk = disk(type, megabytes, make);
    cli.good("checkin", disk, type);
    cli.good("edit", type, "--", "sh", "-c", "rm etc/numbers; echo a > etc/new; echo b > boot/new");
    assertThat(cli.good("cat", type + ":/etc/new")).isEqualTo("a\n".getBytes(UTF_8));
    assertThat(cli.good("cat", type + ":p1:/new")).isEqualTo("b\n".getBytes(UTF_8));
    assertThat(cli.json("versions", type).get(1).get("message").asString())
        .matches("sh \\(command \\p{XDigit}{8}\\)");
    Path edited = directory.resolve(type + ".edited");
    cli.good("checkout", type, edited);
    Tool.run("cmp", "-n", MIB, disk, edited);
    Images.cut(edited, ROOT_MIB * MIB, megabytes * MIB, directory.resolve("part"));
    Tool.script(directory, check + " part; e2fsck -fn " + extractBootPartition(edited));
  }

  @ParameterizedTest
  @CsvSource({
    "LABEL=boot /boot ext2 noauto, L, p2",
    "'LABEL=boot /boot ext2 noauto,x-systemd.automount', L, p1",
    "/dev/sda1 /boot ext2, L, p1",
    "/dev/sdb1 /boot ext2, L, refused",
    "#, " + XBOOTLDR + ", p1",
    "#, '" + XBOOTLDR + ", attrs=GUID:63', p2",
    "#, uefi, p1",
    "LABEL=other /boot ext2, " + XBOOTLDR + ", refused",
  })
  void mountsBootPartitionAsTheGuestWould(String fstab, String type, String part)
      throws IOException {
    Path tree = Files.createDirectories(directory.resolve("typed.tree"));
    Tool.script(tree, "mkdir -p etc boot usr/lib/systemd; echo NAME=test > etc/os-release");
    Files.writeString(tree.resolve("etc/fstab"), fstab + "\n");
    String table = "label: gpt\nstart=1MiB, size=4MiB, type=" + type + "\nstart=5MiB, size=8MiB\n";
    Path disk = Images.disk(directory.resolve("typed.raw"), "14M", table);
    Path empty = Files.createDirectories(directory.resolve("empty"));
    Path boot = Images.ext(directory.resolve("typed.boot"), "-L boot", empty, "4M");
    Images.put(boot, disk, MIB);
    Images.put(Images.ext(directory.resolve("typed.root"), "", tree, "8M"), disk, 5 * MIB);
    cli.good("checkin", disk, "typed");
    if (part.equals("refused")) {
      cli.refused("would not see the new /boot/new", "edit", "typed", "--", "touch", "boot/new");
      return;
    }
    cli.good("edit", "typed", "--", "touch", "boot/new");
    cli.good("cat", "typed:" + part + (part.equals("p1") ? ":/new" : ":/boot/new"));
  }

  private static Path extractBootPartition(Path disk) {
    return Images.cut(disk, MIB, 4 * MIB, directory.resolve("boot"));
  }

  @Test
  void createsNoVersionAfterFailureOrWithoutChanges() {
    checkInShellImage("idle");
    cli.refused("status 7", "edit", "idle", "--", "sh", "-c", "echo x > etc/x; exit 7");
    assertThat(cli.json("edit", "idle", "--", "cat", "etc/resolv.conf").isNull()).isTrue();
    String mounted = "read -r root </proc/mounts; test -z \"${root##*errors=remount-ro*}\"";
    assertThat(cli.json("edit", "idle", "--chroot", "--", "sh", "-c", mounted).isNull()).isTrue();
    assertThat(cli.json("versions", "idle")).hasSize(1);
  }

  @Test
  void anEditCanDeriveAnotherImage() {
    checkInShellImage("parent");
    cli.refused("no version of 'child'", "edit", "parent", "--as", "child", "--", "true");
    cli.good("edit", "parent", "--as", "child", "--", "sh", "-c", "echo x > etc/x");
    assertThat(cli.good("cat", "child@1:/etc/x")).isEqualTo("x\n".getBytes(UTF_8));
    assertThat(cli.json("show", "child").get("derivedFrom").asString()).isEqualTo("parent@1");
    assertThat(cli.json("versions", "parent")).hasSize(1);

    assertThat(cli.json("edit", "child", "--", "touch", "etc/y").has("warnings")).isFalse();
    cli.refused("changes of child@2", "edit", "parent", "--as", "child", "--", "touch", "etc/z");
  }

  @ParameterizedTest
  @CsvSource({
    "ext2, 16, mke2fs -q -t ext2",
    "xfs, 48, mkfs.xfs -qf --unsupported -d agcount=2",
    "btrfs, 120, mkfs.btrfs -qf",
  })
  void leavesNoByteOfNewHostKeys(String type, int megabytes, String make) throws IOException {
    String image = "keys-" + type;
    Path disk = directory.resolve(image);
    Tool.script(directory, "truncate -s " + megabytes + "M " + image + "; " + make + " " + image);
    cli.good("checkin", disk, image);
    String create =
        """
        mkdir -p etc/ssh; cd etc/ssh
        seq -f secret%g 40 >ssh_host_ed25519_key; seq -f secret%g 400 >ssh_host_rsa_key
        echo public >ssh_host_rsa_key.pub; echo setting=1 >sshd_config; sync ssh_* ../..
        """;
    assertThat(cli.run("edit", image, "--", "sh", "-ec", create).err())
        .contains("removed the new SSH host keys")
        .doesNotContain("will share");
    assertThat(sshFiles(image)).containsExactly("sshd_config");
    cli.good("checkout", image, disk);
    assertThat(Tool.run("grep", "-aoE", "secret[0-9]+|setting=1", disk).text())
        .contains("setting")
        .doesNotContain("secret");
  }

  @Test
  void keepsDeliberateHostKeysAndGeneratesTheOthersAtBoot() throws Exception {
    checkInShellImage("keyed");
    String unit =
        "keyed:/etc/systemd/system/multi-user.target.wants/generate-ssh-host-keys.service";
    String install =
        "mkdir etc/ssh lib/systemd; touch usr/sbin/sshd lib/systemd/systemd; echo 1"
            + " >etc/ssh/ssh_host_rsa_key";
    assertThat(
            cli.json("edit", "keyed", "--keep-host-keys", "--", "sh", "-c", install)
                .path("warnings"))
        .isEmpty();
    cli.good("edit", "keyed", "--", "sh", "-c", "cd etc/ssh; touch *; echo 2 >ssh_host_ecdsa_key");
    assertThat(sshFiles("keyed")).containsExactly("ssh_host_rsa_key");
    assertThat(cli.good("cat", "keyed:/etc/ssh/ssh_host_rsa_key")).asString().isEqualTo("1\n");
    assertThat(cli.run("cat", unit).status()).isNotZero();

    Path point = Files.createDirectory(directory.resolve("keyed.point"));
    Cli.Running running = mounted("keyed", point, "--rw");
    Files.writeString(point.resolve("etc/ssh/ssh_host_rsa_key"), "replaced");
    cli.good("commit", "keyed", "keyed");
    assertThat(sshFiles("keyed")).isEmpty();
    assertThat(cli.good("cat", unit)).asString().contains("ssh-keygen -A");
    Files.writeString(point.resolve("etc/ssh/ssh_host_ecdsa_key"), "added");
    cli.good("umount", point);
    assertThat(Cli.end(running).status()).isZero();
    String sha256 =
        cli.json("ls", "keyed@2:/etc/ssh/ssh_host_rsa_key").get(0).get("sha256").asString();
    cli.good("put", "keyed:/etc/ssh/ssh_host_dsa_key", sha256);
    cli.good("commit", "keyed", "keyed");
    cli.good("discard", "keyed");
    assertThat(sshFiles("keyed")).containsExactly("ssh_host_dsa_key");
  }

  private static List<String> sshFiles(String image) {
    return cli.json("ls", image + ":/etc/ssh")
        .valueStream()
        .skip(1)
        .map(file -> file.get("path").asString().substring("/etc/ssh/".length()))
        .toList();
  }

  @Test
  void ignoresTheUmaskOfTheHost() {
    checkInShellImage("strict");
    List<String> strict = List.of("sh", "-c", "umask 077; exec \"$@\"", "sh");
    assertThat(Cli.end(cli.start(strict, "edit", "strict", "--", "touch", "etc/x")).status())
        .isZero();
    assertThat(new String(cli.good("ls", "strict:/etc/x"), UTF_8)).startsWith("-rw-r--r--");
  }

  @Test
  void anEditAsksWhichVersionIsMeantWhileACandidateWaits() {
    checkInShellImage("pinned");
    assertThat(cli.run("edit", "pinned", "--keep-default", "--", "touch", "etc/a").err())
        .contains("'pinned' still refers to pinned@1, not to pinned@2");
    cli.refused("edit pinned@2 to keep its changes", "edit", "pinned", "--", "touch", "etc/b");
    assertThat(cli.run("edit", "pinned@latest", "--", "touch", "etc/b").err())
        .contains("'pinned' still refers to pinned@1, not to pinned@3");
  }

  /** Checks in an image with a shell copied from the host. */
  private static void checkInShellImage(String name) {
    Path tree = directory.resolve(name + ".tree");
    Tool.script(
        directory,
        """
        mkdir -p TREE/etc TREE/proc TREE/sys TREE/dev TREE/run TREE/usr/sbin TREE/var/lib/dpkg
        mkdir TREE/bin TREE/lib TREE/lib64 TREE/etc/rpm
        cp -L /bin/sh /bin/ln /bin/mv TREE/bin/
        ldd /bin/sh /bin/ln /bin/mv | grep -o '/[^ ]* ' | while read -r file; do cp -L --parents "$file" TREE; done
        echo NAME=test > TREE/etc/os-release
        touch TREE/etc/resolv.conf TREE/etc/machine-id
        """
            .replace("TREE", tree.toString()));
    cli.good("checkin", Images.ext(directory.resolve(name + ".raw"), "-t ext4", tree, "8M"), name);
  }

  @Test
  void isolatesChrootCommandFromHost() {
    checkInShellImage("inside");
    String script =
        "test -x /usr/sbin/policy-rc.d && test -c /dev/null && test -d /proc/1"
            + " && ! test -e /dev/sda && ! test -e /dev/vda && ! test -r /proc/1/root/etc"
            + " && ! test -w /dev && test -w /dev/shm"
            + " && test -s /etc/resolv.conf && test -s /etc/rpm/macros.zz-intarsia"
            + " && echo 0123456789abcdef0123456789abcdef > /etc/machine-id"
            + " && echo yes > /proof";
    cli.good("edit", "inside", "--chroot", "--message", "proof", "--", "/bin/sh", "-c", script);
    assertThat(cli.good("cat", "inside:/proof")).isEqualTo("yes\n".getBytes(UTF_8));
    String changed = new String(cli.good("compare", "inside@1", "inside@2"), UTF_8);
    assertThat(changed).contains("/proof").doesNotContain("/usr/sbin", "/etc/rpm");
    assertThat(cli.good("cat", "inside:/etc/machine-id"))
        .as("empty, so that each clone generates its own")
        .isEmpty();
  }

  @Test
  void leavesNoDbusMachineIdAndReportsAnExplicitId() {
    checkInShellImage("dbus");
    String write = "echo 0123456789abcdef0123456789abcdef > ";
    cli.good(
        "edit",
        "dbus",
        "--",
        "sh",
        "-c",
        "mkdir var/lib/dbus; " + write + "var/lib/dbus/machine-id");
    cli.good("edit", "dbus", "--chroot", "--", "/bin/sh", "-c", write + "/var/lib/dbus/machine-id");
    assertThat(cli.good("ls", "dbus:/var/lib/dbus")).asString(UTF_8).doesNotContain("machine-id");
    cli.good("edit", "dbus", "--", "ln", "-s", "/etc/machine-id", "var/lib/dbus");
    cli.good("edit", "dbus", "--", "sh", "-c", "cd var/lib/dbus; rm *; " + write + "machine-id");
    assertThat(cli.json("ls", "dbus:/var/lib/dbus").toString()).contains("/etc/machine-id");
    assertThat(cli.run("edit", "dbus", "--", "sh", "-c", write + "etc/machine-id").err())
        .contains("has created a machine ID");
  }

  @Test
  void namesThePrivilegesThatMountingNeeds() {
    checkInShellImage("confined");
    List<String> confined =
        List.of("setpriv", "--bounding-set=-sys_admin", "--inh-caps=-sys_admin");
    assertThat(
            Cli.end(cli.withBackend("host").start(confined, "edit", "confined", "--", "true"))
                .err())
        .contains("needs to mount", "CAP_SYS_ADMIN");
  }

  @Test
  void reportsForeignArchitecture() {
    Path tree = directory.resolve("arm64.tree");
    // The shell is a relocatable object, not an executable, so no emulator on the host accepts it.
    Tool.script(
        directory,
        """
        mkdir -p TREE/etc TREE/proc TREE/sys TREE/dev TREE/run TREE/bin
        echo NAME=test > TREE/etc/os-release
        { printf '\\177ELF\\2\\1\\1\\0\\0\\0\\0\\0\\0\\0\\0\\0\\1\\0\\267'; head -c 99 /dev/zero; } > TREE/bin/sh
        chmod 755 TREE/bin/sh
        """
            .replace("TREE", tree.toString()));
    cli.good("checkin", Images.ext(directory.resolve("arm64.raw"), "", tree, "8M"), "arm64");
    cli.refused(
        "cannot run the image's arm64 programs",
        "edit",
        "arm64",
        "--chroot",
        "--",
        "/bin/sh",
        "-c",
        "true");
  }

  @Test
  void cleanupDoesNotFollowSymlinkToHost() throws IOException {
    checkInShellImage("linked");
    Path host = Files.createDirectory(directory.resolve("host"));
    Files.writeString(host.resolve("policy-rc.d"), "the host's");
    String script = "mv /usr/sbin /usr/old && ln -s " + host + " /usr/sbin";
    cli.good("edit", "linked", "--chroot", "--", "/bin/sh", "-c", script);
    assertThat(host.resolve("policy-rc.d")).hasContent("the host's");
    assertThat(new String(cli.good("ls", "linked:/usr/old"), UTF_8)).doesNotContain("policy-rc.d");
  }

  @Test
  void keepsTheHostReadOnlyForRoot() throws IOException {
    checkInShellImage("links");
    // Not in the source tree: that may lie in /tmp, where commands may write.
    Path host = Files.createTempFile(Path.of("/run"), "host", "");
    String script = "echo changed > " + host;
    cli.refused("status", "edit", "links", "--", "sh", "-c", script);
    assertThat(host).isEmptyFile();
    Files.delete(host);
  }

  @Test
  void editsNtfsThroughItsFuseDriver() throws IOException {
    cli.good("checkin", Ntfs.make(directory.resolve("ntfs.raw"), "", "16M"), "ntfs");
    cli.good("edit", "ntfs", "--", "sh", "-c", "printf edited > note.txt");
    assertThat(cli.good("cat", "ntfs@2:/note.txt")).asString(UTF_8).isEqualTo("edited");
  }

  @Test
  void explainsWhyAnImageCannotBeMounted() throws IOException {
    Path windows = Ntfs.make(directory.resolve("windows.raw"), "", "16M");
    Ntfs.work(windows, "", "{ printf hibr; head -c 4092 /dev/zero; } > hiberfil.sys");
    cli.good("checkin", windows, "windows");
    cli.refused("Windows is hibernated", "edit", "windows", "--", "true");

    Path encrypted = directory.resolve("encrypted.raw");
    Images.put("LUKS\u00ba\u00be".getBytes(ISO_8859_1), encrypted, 0);
    Images.resize(encrypted, MIB);
    cli.good("checkin", encrypted, "encrypted");
    String reason = "crypto_LUKS is not supported";
    cli.refused(reason, "edit", "encrypted", "--", "true");
    Path unused = Files.createDirectory(directory.resolve("unused"));
    cli.refused(reason, "mount", "encrypted", unused, "--rw");
    cli.good("checkin", encrypted, "derived", "--derived-from", "encrypted");
    cli.good("checkin", Images.random(encrypted, 1, 4096), "encrypted", "--replace");
    cli.refused(reason, "rebase", "derived", "--onto", "encrypted");
  }

  @Test
  void batchEditContinuesAfterFailure() {
    checkInShellImage("many-a");
    checkInShellImage("many-b");
    cli.good("edit", "many-a", "--", "touch", "etc/ready");
    cli.good("checkin", directory.resolve("many-b.raw"), "many-c", "--derived-from", "many-a@1");
    cli.good("checkin", directory.resolve("many-b.raw"), "many-d", "--derived-from", "many-a@2");
    cli.good(
        "checkin",
        directory.resolve("many-b.raw"),
        "many-backup",
        "--derived-from",
        "many-a@1",
        "--message",
        "backup of the VM web");
    List<Object> words = List.of("edit", "--derived-from", "many-a", "--message", "all", "--");
    assertThat(outcomes(words, "sh", "-c", "test -e etc/ready || test $PPID = 0"))
        .containsExactly("many-c false", "many-d false");
    assertThat(outcomes(words, "touch", "etc/ready")).containsExactly("many-c true", "many-d true");
    assertThat(outcomes(List.of("edit", "many-c", "many-a@1", "--"), "true"))
        .containsExactly("many-c true", "many-a true");
    List<Object> retry = List.of("edit", "many-c", "many-d", "--retry", "--message", "all", "--");
    assertThat(outcomes(retry, "touch", "etc/ready")).isEmpty();
    assertThat(outcomes(retry, "false")).containsExactly("many-c false", "many-d false");
  }

  private static List<String> outcomes(List<Object> words, Object... command) {
    List<Object> all = new ArrayList<>(List.of("--json"));
    all.addAll(words);
    all.addAll(List.of(command));
    String out = new String(cli.run(all.toArray()).out(), UTF_8);
    return JsonMapper.builder()
        .build()
        .readTree(out)
        .valueStream()
        .map(each -> each.get("image").asString() + " " + each.get("problem").isNull())
        .toList();
  }

  @Test
  void cleansUpAfterKilledEdit() throws IOException, InterruptedException {
    checkInShellImage("killed");
    Path marker = directory.resolve("sign");
    Cli.Running running =
        cli.start("edit", "killed", "--", "sh", "-c", "touch " + marker + "; sleep 1000");
    while (!Files.exists(marker) && running.process().isAlive()) {
      Thread.sleep(20);
    }
    running.process().destroyForcibly();
    Cli.end(running);
    assertThat(cli.json("live")).hasSize(1);
    cli.good("edit", "killed", "--", "touch", "etc/after");
    assertThat(cli.json("versions", "killed")).hasSize(2);
  }

  @Test
  void labelsNewFilesOrSchedulesSelinuxRelabel() throws IOException, InterruptedException {
    checkInShellImage("labels");
    Path tree = directory.resolve("labels.tree");
    Tool.script(
        tree,
        """
        mkdir etc/selinux; echo SELINUX=enforcing > etc/selinux/config; echo one > etc/shadow
        find . -exec setfattr -h -n security.selinux -v system_u:object_r:etc_t:s0 {} +
        """);
    Path disk = Images.ext(directory.resolve("labels.raw"), "-t ext4", tree, "8M");
    cli.good("checkin", disk, "labels");
    cli.good("edit", "labels", "--", "sh", "-c", "echo two >> etc/shadow");
    assertThat(files("labels").contains("/.autorelabel"))
        .as("the file has its label, but a host with SELinux may have given it another")
        .isEqualTo(Files.exists(Path.of("/sys/fs/selinux/enforce")));

    assertThat(cli.run("edit", "labels", "--", "sed", "-i", "s/one/1/", "etc/shadow").err())
        .contains("SELinux");
    assertThat(files("labels")).contains("/.autorelabel");

    Path point = Files.createDirectory(directory.resolve("labels.point"));
    Cli.Running running = mounted("labels@2", point, "--rw");
    Files.writeString(point.resolve("etc/new"), "by hand");
    cli.good("umount", point);
    assertThat(Cli.end(running).status()).isZero();
    cli.good("commit", "labels", "labels-by-hand");
    cli.good("discard", "labels");
    assertThat(files("labels-by-hand")).contains("/.autorelabel");

    Tool.script(
        tree,
        """
        mkdir -p etc/selinux/targeted/contexts/files
        printf '%s system_u:object_r:%s:s0\\n' '/.*' etc_t /etc/shadow shadow_t \
          >etc/selinux/targeted/contexts/files/file_contexts
        """);
    cli.good("checkin", Images.ext(disk, "-t ext4", tree, "8M"), "labels");
    cli.good("edit", "labels", "--", "sed", "-i", "s/one/1/", "etc/shadow");
    cli.good("edit", "labels", "--", "sh", "-c", "stat -c %C etc/shadow | grep -q :shadow_t:");
    assertThat(files("labels").contains("/.autorelabel"))
        .isEqualTo(Files.exists(Path.of("/sys/fs/selinux/enforce")));

    Tool.script(tree, "echo SELINUX=disabled > etc/selinux/config");
    cli.good("checkin", Images.ext(disk, "-t ext4", tree, "8M"), "labels");
    cli.good("edit", "labels", "--", "sed", "-i", "s/one/1/", "etc/shadow");
    assertThat(files("labels")).doesNotContain("/.autorelabel");
  }

  private static List<String> files(String image) {
    return new String(cli.good("ls", image + ":/"), UTF_8)
        .lines()
        .map(line -> line.replaceFirst(".*\\s", ""))
        .toList();
  }

  private static Cli.Running mounted(Object... words) throws IOException, InterruptedException {
    Cli.Running running = cli.start(Stream.concat(Stream.of("mount"), Stream.of(words)).toArray());
    while (Files.size(running.out()) == 0 && running.process().isAlive()) {
      Thread.sleep(20);
    }
    return running;
  }

  @Test
  void commitsChangesFromWritableMount() throws IOException, InterruptedException {
    checkInShellImage("rw");
    Path point = Files.createDirectory(directory.resolve("point"));
    Cli.Running running = mounted("rw", point, "--rw");
    Files.writeString(point.resolve("etc/written"), "by hand");
    assertThat(cli.run("umount", point).err()).contains("intarsia commit rw");
    assertThat(Cli.end(running).status()).isZero();
    cli.good("commit", "rw", "rw");
    cli.good("discard", "rw");
    assertThat(cli.json("show", "rw").path("trusted").asBoolean()).isTrue();
    assertThat(cli.good("cat", "rw:/etc/written")).isEqualTo("by hand".getBytes(UTF_8));
  }

  @Test
  void putReplacesFileWithStoredContent() {
    checkInShellImage("put");
    Path other = directory.resolve("other.tree");
    Tool.script(directory, "mkdir TREE; seq 5000 > TREE/list".replace("TREE", other + ""));
    cli.good("checkin", Images.ext(directory.resolve("other.raw"), "-t ext4", other, "8M"), "list");
    byte[] list = cli.good("cat", "list:/list");
    String sha256 = Tool.run("sha256sum", other.resolve("list")).text().substring(0, 64);
    cli.good("clone", "put", "put-live");
    cli.good("put", "put-live:/etc/copy", sha256); // a second one keeps the trust too
    cli.good("put", "put-live:/etc/os-release", sha256);
    cli.refused("no stored file was found", "put", "put-live:/etc/x", "0".repeat(64));
    cli.good("commit", "put-live", "put");
    cli.good("discard", "put-live");
    assertThat(cli.json("show", "put").path("trusted").asBoolean()).isTrue();
    assertThat(cli.good("cat", "put:/etc/os-release")).isEqualTo(list);
  }

  @Test
  void flushAttributeCommitsCleanSnapshotWhileMounted() throws IOException, InterruptedException {
    checkInShellImage("flushed");
    Tool.script(
        directory,
        "mksquashfs flushed.tree/etc other -quiet; cat flushed.raw other > with-other.raw");
    cli.good("checkin", directory.resolve("with-other.raw"), "flushed");
    String behind = "loop,offset=" + Files.size(directory.resolve("flushed.raw"));
    cli.good("clone", "flushed", "vm");
    Path library = Files.createDirectory(directory.resolve("library"));
    Path point = Files.createDirectory(directory.resolve("loop"));
    Cli.Running running = mounted(library);
    try {
      Path disk = library.resolve("live/vm.raw");
      Tool.run("mount", "-o", behind.replace("offset", "sizelimit"), disk, point);
      try {
        Path unfrozen =
            Files.createDirectory(
                point.resolve("squashfs")); // stands in for FAT, which the kernel may lack
        Tool.run("mount", "-o", behind + ",ro", disk, unfrozen);
        Files.writeString(point.resolve("etc/first"), "1");
        String version =
            Tool.run(
                    "getfattr",
                    "--absolute-names",
                    "--only-values",
                    "-n",
                    "user.intarsia.flush",
                    disk)
                .text();
        assertThat(version).isEqualTo("vm@1");
        Files.writeString(point.resolve("etc/second"), "2");
      } finally {
        Tool.run("umount", "-R", point);
      }
    } finally {
      cli.good("umount", library);
      Cli.end(running);
    }
    cli.good("discard", "vm");
    Path flushed = directory.resolve("flushed.out");
    cli.good("checkout", "vm@1", flushed);
    Tool.run("e2fsck", "-fn", flushed);
    assertThat(Tool.run("dumpe2fs", "-h", flushed).text()).doesNotContain("needs_recovery");
    assertThat(cli.good("cat", "vm@1:/etc/first")).isEqualTo("1".getBytes(UTF_8));
  }

  /** The process that keeps the loop device open stands in for udev. */
  @Test
  void unmountsDespiteAnotherEditAndABrieflyOpenLoopDevice() throws Exception {
    Path work = Files.createDirectory(directory.resolve("busy"));
    assumeFalse(
        Tool.run("findmnt", "-no", "PROPAGATION", "-T", work).text().strip().endsWith("private"),
        "needs shared mounts, which ./check provides");
    checkInShellImage("busy");
    cli.good("clone", "busy", "held");
    Tool.script(work, "mkdir library loop; mkfifo started done");
    Cli.Running running = mounted(work.resolve("library"));
    Tool.script(work, "mount -o loop library/live/held.raw loop");
    Cli.Running edit =
        cli.start("edit", "busy", "--", "sh", "-c", ": >$0/started; cat $0/done", work);
    try {
      Tool.script(
          work,
          """
          timeout 300 cat started
          exec 3<"$(findmnt -no SOURCE loop)"
          umount loop
          sleep 1 >/dev/null 2>&1 &
          """);
      cli.good("umount", work.resolve("library"));
    } finally {
      Tool.script(work, "timeout 300 sh -c ': >done'");
      Cli.end(edit);
    }
    Cli.end(running);
    cli.good("discard", "held");
  }

  @Test
  void refusesToGuessBetweenTwoSystems() {
    Tool.script(
        directory,
        """
        mkdir -p slot/etc slot/var; echo NAME=test >slot/etc/os-release
        truncate -s 7M slots.raw; printf ',2M\\n,2M\\n,2M\\n' | sfdisk -q slots.raw
        for n in 1 2; do
          printf '%s\\n' "LABEL=slot$n / ext2" '/dev/disk/by-id/ata-X-part3 /var ext2' >slot/etc/fstab
          mke2fs -qF -L slot$n -d slot -E offset=$(((2 * n - 1) << 20)) slots.raw 2M
        done
        mke2fs -qF -E offset=$((5 << 20)) slots.raw 2M
        """);
    cli.good("checkin", directory.resolve("slots.raw"), "slots");
    assertThat(cli.run("edit", "slots", "--", "touch", "new").err()).contains("p1 or p2", "--part");
    assertThat(cli.json("versions", "slots")).hasSize(1);
    cli.good("edit", "slots", "--part", "p2", "--", "touch", "new", "var/new");
    assertThat(cli.good("cat", "slots:p2:/new")).isEmpty();
    assertThat(cli.good("cat", "slots:p3:/new")).isEmpty();
  }
}
