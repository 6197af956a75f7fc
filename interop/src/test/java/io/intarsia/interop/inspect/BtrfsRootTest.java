package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Systems on btrfs keep their root in a subvolume; a path without a partition still resolves. */
@Tag("root")
class BtrfsRootTest {
  private static final long BTRFS_OFFSET = 34816 * 512L;

  @TempDir Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"@", "root", "@rootfs", "@/.snapshots/1/snapshot"})
  void detectsRootInSystemSubvolume(String subvolume) throws IOException {
    JsonNode partitions = show(disk(subvolume));
    assertThat(partitions.get(0).get("root").booleanValue()).isFalse();
    assertThat(partitions.get(1).get("root").booleanValue()).isTrue();
    assertThat(partitions.get(1).get("rootDirectory").asString()).isEqualTo("/" + subvolume);
    for (String start : new String[] {"", "/" + subvolume}) {
      byte[] release =
          Cli.at(directory.resolve("store")).good("cat", "disk:" + start + "/etc/os-release");
      assertThat(new String(release, StandardCharsets.US_ASCII)).isEqualTo("ID=test\n");
    }
  }

  /** The layout after an openSUSE rollback. */
  @Test
  void detectsRootInDefaultSubvolume() throws IOException {
    String subvolume = "@/.snapshots/7/snapshot";
    JsonNode partitions = show(disk(subvolume));
    assertThat(partitions.get(1).get("rootDirectory").asString()).isEqualTo("/" + subvolume);
  }

  @Test
  void ignoresSystemInOtherSubvolume() throws IOException {
    JsonNode partitions = show(disk("backup"));
    assertThat(partitions.get(1).get("root").booleanValue()).isFalse();
  }

  /** openSUSE after a rollback, beside a second system. GRUB keeps settings in sector 512. */
  @Test
  void followsTheMenuInTheDefaultSubvolume() throws IOException {
    Kernel.required();
    Tool.script(directory, "truncate -s 112M btrfs; mkfs.btrfs -q -L pool -m single btrfs");
    Path btrfs = directory.resolve("btrfs");
    String fill =
        """
        system() {
          mkdir -p $(dirname $1); btrfs -q subvolume create $1; mkdir -p $1/etc $1/usr/lib
          echo ID=$2 > $1/etc/os-release; echo "LABEL=pool / btrfs $3" > $1/etc/fstab
          printf 'Name: %s\\nVersion: 1\\n' $2 > $1/usr/lib/$2.egg-info
        }
        current=@/.snapshots/7/snapshot
        system @/.snapshots/1/snapshot first rw; system $current current rw; system b second subvol=b
        btrfs subvolume set-default $current; mkdir -p $current/boot/grub2; cd $current/boot/grub2
        printf '%s\\n' '# GRUB Environment Block' env_block=512+1 > grubenv
        echo 'menuentry a { linux /k root=LABEL=pool; }' > own.cfg
        printf '%s\\n' btrfs_relative_path=y load_env 'load_env -f ($root)$env_block' 'default=$next_entry' \\
          'source /boot/grub2/own.cfg' 'menuentry b { linux /k root=LABEL=pool rootflags=subvol=b; }' > grub.cfg
        """;
    Kernel.mounted(btrfs, "loop", point -> Tool.script(point, fill));
    show(btrfs);
    Cli cli = Cli.at(directory.resolve("store"));
    cli.good("edit", "disk", "--", "grep", "current", "etc/os-release");
    assertThat(cli.json("packages", "disk"))
        .filteredOn(each -> each.has("otherSystem"))
        .extracting(each -> each.get("name").asString())
        .containsExactly("second");

    Tool.script(
        directory,
        "printf '# GRUB Environment Block\\nnext_entry=b\\n' | dd of=btrfs seek=512 conv=notrunc");
    cli.good("checkin", btrfs, "once");
    cli.refused("could be p0:/b or p0:/@/.snapshots/7/snapshot", "edit", "once", "--", "true");
    cli.good("edit", "once", "--part", "p0:/b", "--", "grep", "second", "etc/os-release");

    String systemdBoot =
        """
        rm -r boot/grub2; mkdir -p boot/loader/entries; touch boot/loader/loader.conf
        echo options root=LABEL=pool rootflags=subvol=@/.snapshots/1/snapshot > boot/loader/entries/a.conf
        """;
    cli.good("edit", "disk", "--", "sh", "-ec", systemdBoot);
    cli.good("edit", "disk", "--", "grep", "current", "etc/os-release");
  }

  private JsonNode show(Path disk) {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "disk");
    return cli.json("show", "disk").get("disks").get(0).get("partitions");
  }

  /** A disk with /boot on ext4 and a system on btrfs, whose release file is a link as usual. */
  private Path disk(String subvolume) throws IOException {
    Kernel.required();
    Tool.script(
        directory,
        """
        mkdir -p boot tree/usr/lib tree/etc
        echo kernel > boot/vmlinuz; echo ID=test > tree/usr/lib/os-release
        ln -s ../usr/lib/os-release tree/etc/os-release
        truncate -s 112M btrfs; mkfs.btrfs -q -m single btrfs
        """);
    Path btrfs = directory.resolve("btrfs");
    String fill =
        """
        path=; for name in $(echo '%s' | tr / ' '); do
          path=$path$name; btrfs -q subvolume create "$path"; path=$path/; done
        cp -a '%s/.' "$path"
        case $path in *7*) btrfs subvolume set-default "$path";; esac
        """
            .formatted(subvolume, directory.resolve("tree"));
    Kernel.mounted(btrfs, "loop", point -> Tool.script(point, fill));
    Path boot = Images.ext(directory.resolve("ext"), "-t ext4", directory.resolve("boot"), "16M");
    Path disk =
        Images.disk(
            directory.resolve("disk"),
            "130M",
            "label: gpt\nstart=2048,size=32768\nstart=34816,size=229376\n");
    Images.put(boot, disk, 2048 * 512);
    Images.put(btrfs, disk, BTRFS_OFFSET);
    Files.delete(btrfs);
    return disk;
  }
}
