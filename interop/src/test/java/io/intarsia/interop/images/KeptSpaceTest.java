package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Data that is not proven to be unused is kept, and the check-in says why. */
@Tag("slow")
class KeptSpaceTest {
  /** Each case builds {@code disk}. {@code both} makes one with the partitions a and b. */
  private static final String FUNCTIONS =
      """
      fill() { yes | head -c 4M > $1; }
      ext() { fill $1; mke2fs -q -F -t ext4 -b 1024 -E nodiscard -d tree "$@"; }
      swap() { fill $1; mkswap -q $1; }
      ntfs() { fill $1; mkntfs -q -F -Q $1; }
      btr() { truncate -s 70M disk; mkfs.btrfs -q -M "$@" disk; }
      put() { printf "$3" | dd of=$1 bs=1 seek=$(($2)) conv=notrunc; }
      debug() { printf '%s\\n' "$@" | debugfs -w -f - disk; }
      verity() { truncate -s +$1 disk; printf 'verity\\0\\0%504s' >> disk; }
      stale() { dd if=old of=disk skip=$1 seek=$1 count=$2 conv=notrunc; }
      xfs() {
        { echo 'none 0 0 d--755 0 0'; seq -f '%030g p--644 0 0' ${1-0}; echo '$'; } > proto
        truncate -s 32M disk
        mkfs.xfs -q --unsupported -m uuid=11111111-1111-4111-8111-111111111111 -p proto disk
      }
      both() {
        head -c 1M /dev/zero | cat - a b > disk
        printf '2048,8192,%s\\n10240,8192,%s\\n' $1 $1 | sfdisk -q --no-tell-kernel -W never disk
      }
      mkdir tree
      """;

  @TempDir Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          with compat bit 20 | ext disk; debug 'feature FEATURE_C20'
          with snapshot | ext disk; debug 'feature FEATURE_R7'
          with state bit 5 | ext disk; debug 'ssv state 33'
          needs_recovery | ext disk; debug jo 'jw -b 3000 /dev/zero' jc; debug 'feature -needs_recovery'
          hashes in p0 | ext disk; verity 0
          hashes in p0 | ext disk; verity 1049088
          hashes in p0 | xfs; verity 0
          hashes in p0 | btr; verity 0
          hashes in p0 | ntfs disk; verity 0
          hashes in p0 | fill disk; mkfs.fat disk; verity 0
          hashes in p0 | fill disk; mkfs.exfat disk; verity 0
          hashes in unpartitioned | ext a; swap b; both 83; verity 4096
          hashes in p2 | ext a; fill b; put b 8192 'verity\\0\\0'; both 83
          may be its dm-verity | ext disk 3M
          in use but marked free | ext disk -O metadata_csum; cp disk old; debug 'mkdir d'; \
            stale 4 2; stale $(dumpe2fs old >info; awk '/Block bitmap at/ { print 2 * $4 }' info) 2
          uses a block that is marked free | xfs; mv disk old; xfs 30; stale 1 1; stale 8 16
          in use but marked free | xfs; mv disk old; xfs 3; stale 1 39
          with compat bit 0 | xfs; xfs_db -x -c 'sb 0' -c 'write -d features_compat 1' disk
          with seeding | btr; btrfstune -S 1 disk
          older than its mirror | btr; head -c 68K disk > old; btrfs filesystem label ./disk new; \
            dd if=old of=disk conv=notrunc
          with state bit 2 | fill disk; mkfs.fat disk; put disk 37 '\\4'
          directory is in a free | fill disk; mkfs.fat -a -f 1 -R 1 disk; mmd -i disk d; put disk 515 '\\0\\0'
          with flags bit 4 | fill disk; mkfs.exfat disk; put disk 106 '\\20'
          GRUB boots | ext disk; put disk 0x180 'GRUB '; put disk 0x5d '\\37'
          type 0xa5 | ext a; swap b; both a5
          whole disk also | ext a; swap b; both 83; put disk 32768 JFS1
          signatures of jfs and swap | swap disk; put disk 32768 JFS1
          dm-verity hashes in p2 | ext a; fill b; put b 0 'verity\\0\\0'; both 83
          hibernated in p2 | ext a; swap b; put b 4086 ULSUSPEND; both 83
          hibernated in p1:/swap | swap b; head -c 64K b > tree/swap; put tree/swap 4086 S1SUSPEND; \
            ext a; both 83
          hibernated in p2:/hiberfil.sys | ntfs a; ntfs b; seq 9999 > f; put f 0 HIBR; \
            ntfscp a f pagefile.sys; ntfscp b f hiberfil.sys; both 7
          """)
  void keepsEverything(String reason, String script) throws IOException {
    assertKept(reason, checkIn(script, "drop", "swap,pagefile"));
  }

  @Test
  void keepsASwapFileWithChecksums() throws IOException {
    assertKept("with data checksums", checkIn("swap tree/swap; btr -r tree", "keep", "swap"));
  }

  @Test
  void keepsWhatFollowsTheSwapAreaInAFile() {
    JsonNode result =
        checkIn("yes | head -c 1M > tree/swap; mkswap tree/swap 64; ext disk", "keep", "swap");
    assertThat(result.get("droppedBytes").longValue()).isEqualTo(60 << 10);
  }

  @Test
  void ignoresOldDataInAnUninitializedInodeTable() {
    JsonNode result =
        checkIn(
            """
            fill() { head -c 4M /dev/zero | tr '\\0' '\\201' > $1; } # looks like regular files
            touch tree/a tree/b
            ext disk -I 256 -O metadata_csum -E nodiscard,lazy_itable_init=1
            """,
            "drop",
            "swap");
    assertThat(result.get("dropped").findValuesAsString("what")).containsExactly("free space");
  }

  @Test
  void droppingTheHibernationImageReleasesTheRest() {
    JsonNode result =
        checkIn("ext a; swap b; put b 4086 S1SUSPEND; both 83", "drop", "hibernation");
    assertThat(result.get("dropped").findValuesAsString("what"))
        .containsExactly("hibernation", "free space");
  }

  private JsonNode checkIn(String script, String freeSpace, String junk) {
    Tool.script(directory, FUNCTIONS + script);
    return Cli.create(directory.resolve("store"))
        .json(
            "checkin",
            directory.resolve("disk"),
            "disk",
            "--free-space",
            freeSpace,
            "--drop",
            junk);
  }

  private void assertKept(String reason, JsonNode result) throws IOException {
    assertThat(result.get("understood").toString()).contains(" kept: ", reason);
    Stored.assertContentEquals(directory.resolve("store"), "disk", directory.resolve("disk"));
  }
}
