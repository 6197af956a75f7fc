package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import io.intarsia.interop.images.MultiDiskTest;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code edit --no-mount}. The same commands, run on plain files, give the expected disks. */
@Tag("root")
@Needs(Privilege.MOUNT)
class EditWithoutMountTest {
  private static final String WRITE = "qemu-io -f raw -c 'write -q -P 1 0 4k' \"$1\"";

  @TempDir Path directory = Path.of("");
  private Path disk = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void createStore() {
    Tool.script(
        directory,
        "mkdir tree; seq 300000 >tree/numbers; echo new >new; mke2fs -q -t ext4 -d tree d0.raw 8M");
    disk = directory.resolve("d0.raw");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "web");
  }

  @AfterEach
  void leavesNoCloneOrMount() {
    Clones.assertNoneRemainsOrIsMounted(cli);
  }

  private static Object[] edit(String image, String script) {
    return new Object[] {"edit", image, "--no-mount", "--", "sh", "-euc", script, "sh", "{}"};
  }

  @Test
  void storesAndIndexesWhatTheCommandWrote() {
    String write = "write " + directory.resolve("new") + " {}";
    cli.json("edit", "web", "--as", "child", "--no-mount", "--", "debugfs", "-wR", write, "{}");
    assertThat(cli.good("cat", "child:/{}")).isEqualTo("new\n".getBytes(UTF_8));
    assertThat(cli.json("show", "child").get("derivedFrom").asString()).isEqualTo("web@1");
    assertThat(cli.json("versions", "web")).hasSize(1);
  }

  @Test
  void refusesNewHostKeysUnlessTheyAreWanted() throws IOException {
    String write = "write " + directory.resolve("new") + " ssh_host_rsa_key";
    Path steps =
        Files.write(
            directory.resolve("steps"), List.of("mkdir etc", "mkdir etc/ssh", "cd etc/ssh", write));
    cli.refused(
        "would share: /etc/ssh/ssh_host_rsa_key.", edit("web", "debugfs -wf " + steps + " $1"));
    cli.good("edit", "web", "--no-mount", "--keep-host-keys", "--", "debugfs", "-wf", steps, "{}");
    cli.good(edit("web", "debugfs -wR 'mkdir srv' $1"));
    assertThat(cli.good("cat", "web@3:/etc/ssh/ssh_host_rsa_key")).asString().isEqualTo("new\n");
  }

  @Test
  void editsAllDisksOfAnImageAsOneVersion() throws IOException {
    Files.writeString(directory.resolve("pair.ovf"), MultiDiskTest.OVF);
    Tool.script(
        directory,
        """
        cp d0.raw first; truncate -s 16M first; seq 900000 >second; truncate -s 24M second
        for each in first second; do
          qemu-img convert -f raw -O vmdk -o subformat=streamOptimized $each $each.vmdk
        done
        tar --format=ustar -cf pair.ova pair.ovf first.vmdk second.vmdk
        """);
    cli.good("checkin", directory.resolve("pair.ova"), "pair");
    String script =
        """
        for each; do
          pattern=$((${pattern:-0} + 1))
          qemu-io -f raw -c "write -q -P $pattern 5000001 70000" -c 'write -q -zu 2M 300k' \\
            -c 'write -q -P 9 4999000 2000' "${each#--add=}"
        done
        """;
    JsonNode outcomes =
        cli.json("edit", "--all", "--no-mount", "--", "sh", "-euc", script, "sh", "--add={}");
    assertThat(outcomes).hasSize(2).allMatch(each -> each.get("version").intValue() == 2);
    Path first = directory.resolve("first");
    Path second = directory.resolve("second");
    Tool.run("sh", "-euc", script, "sh", first, second);
    cli.good("checkout", "pair", directory.resolve("out"));
    assertThat(Files.mismatch(first, directory.resolve("out.0"))).isEqualTo(-1);
    assertThat(Files.mismatch(second, directory.resolve("out.1"))).isEqualTo(-1);

    cli.good(edit("pair", "dd status=none if=/dev/zero of=\"$2\" count=1 conv=notrunc"));
    Tool.run("dd", "if=/dev/zero", "of=" + second, "count=1", "conv=notrunc");
    cli.good("checkout", "pair", directory.resolve("out"));
    assertThat(Files.mismatch(first, directory.resolve("out.0"))).isEqualTo(-1);
    assertThat(Files.mismatch(second, directory.resolve("out.1"))).isEqualTo(-1);
    assertThat(cli.json("show", "pair").get("derivedFrom").asString()).isEqualTo("pair@2");
  }

  @Test
  void createsNoVersionIfNothingWasWritten() {
    assertThat(cli.json("edit", "web", "--no-mount", "--", "cmp", disk, "{}").isNull()).isTrue();
    cli.refused(
        "no version of 'child'", "edit", "web", "--as", "child", "--no-mount", "--", "true", "{}");
  }

  @Test
  void discardsTheWritesOfAFailedOrUnfinishedCommand() {
    cli.refused("status 7", edit("web", WRITE + "; exit 7"));
    assertThat(Cli.end(cli.start(edit("web", WRITE + "; kill $PPID; exec sleep 600"))).status())
        .isEqualTo(143);
    Path pid = directory.resolve("pid");
    try {
      String background = "; exec 3<\"$1\"; sleep 600 >&- 2>&- & echo $! >" + pid;
      cli.refused("still has a disk open", edit("web", WRITE + background));
    } finally {
      Tool.script(directory, "kill $(cat pid)");
    }
    assertThat(cli.json("versions", "web")).hasSize(1);
  }

  /** Otherwise the old data would show through the holes of the copy. */
  @Test
  void refusesToTruncateADisk() {
    cli.refused("status 1", edit("web", "cp " + disk + " \"$1\" 2>/dev/null"));
    cli.refused("status 1", edit("web", "truncate -s 0 \"$1\" 2>/dev/null"));
  }

  @Test
  void rejectsCommandsThatCannotWork() {
    cli.misused("needs an argument {}", "edit", "web", "--no-mount", "--", "sh", "-c", "wc {}");
    cli.misused("cannot be combined", "edit", "web", "--no-mount", "--chroot", "--", "wc", "{}");
    cli.misused("cannot be combined", "edit", "web", "--no-mount", "--grow", "1G");
  }
}
