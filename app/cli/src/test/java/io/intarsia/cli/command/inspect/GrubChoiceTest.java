package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.cli.command.inspect.GeneratedMenu.Style;
import io.intarsia.cli.command.inspect.GeneratedMenu.Variant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the chosen system with the one that GRUB starts in {@code grub-emu}.
 *
 * <p>In GRUB's copy of the files, two commands are replaced by functions. {@code linux} prints its
 * arguments. {@code blscfg}, which Debian's GRUB lacks, defines the entries in the generator's
 * order, so GRUB does not check how entry files are found and sorted.
 */
@Tag("slow")
@EnabledOnOs(architectures = "amd64")
class GrubChoiceTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int ROUNDS = LONG ? 16 : 2;

  private static final String SYSTEMS =
      """
      installed() { system $1 $2; put $1/etc/hostname $2; put $1/etc/fstab "$3" 'LABEL=boot /boot ext4'; mkdir $1/boot; }
      pool() { truncate -s 16M $1; mkfs.btrfs -q --mixed -L pool -r pool $1; }
      for each in @.before-upgrade @snapshots/1/snapshot timeshift-btrfs/snapshots/daily/@; do
        installed pool/$each snapshot 'LABEL=pool / btrfs subvol=@'
      done
      system pool/container 11
      installed pool/@ main 'LABEL=pool / btrfs subvol=@'; pool one.fs
      installed pool/root00 second 'LABEL=pool / btrfs subvol=root00'; pool two.fs
      installed old old 'LABEL=old / ext4'; ext4 old; e2label old.fs old
      printf 'LUKS\\272\\276\\0\\1' >luks
      table() { # DISK POOL OTHER
        truncate -s $((8 * 2**20 + $(stat -c %s $2))) $1
        printf '%s\\n' 1M,2M,ef 3M,2M 5M,3M 8M, | sfdisk -q $1
        dd if=$3 of=$1 bs=1M seek=5 conv=notrunc; dd if=$2 of=$1 bs=1M seek=8 conv=notrunc,sparse
      }
      table single.raw one.fs luks; table several.raw two.fs old.fs
      """;

  private static final String BOOT =
      """
      format() {
        rm -f esp.fs boot.fs; mkfs.fat -C esp.fs 2048; mcopy -s -i esp.fs esp/* ::
        mke2fs -q -t ext2 -L boot -U $uuid -d boot boot.fs 2m
      }
      format; cat esp.fs boot.fs | dd of=$disk bs=1M seek=1 conv=notrunc
      put esp/start/grub.cfg 'function show { echo "KERNEL $* END"; halt; }' \\
        "function entries { true; $(<entries)" '}' 'prefix=(hd0)/EFI/os' 'source $prefix/grub.cfg'
      find esp boot -name '*.cfg' -exec sed -i 's/\\blinux /show /g; s/^blscfg/entries/' {} +
      format; put map "(hd0) $PWD/esp.fs" "(hd1) $PWD/boot.fs"
      timeout 120 grub-emu -m map -r hd0 -d /start </dev/null >output; rm -r esp boot
      """;

  @TempDir static Path home = Path.of("");

  @BeforeAll
  static void makeSystems() throws IOException {
    System.out.println("seed " + SEED);
    DiskScript.run(home, SYSTEMS);
  }

  /** Checks in the disk with this menu, and returns the system that GRUB starts. */
  private static String boot(GeneratedMenu menu, String disk) throws IOException {
    for (Map.Entry<String, String> file : menu.files.entrySet()) {
      Path path = home.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    Files.writeString(home.resolve("entries"), menu.loaderEntries);
    DiskScript.run(home, "uuid=" + GeneratedMenu.BOOT_UUID + " disk=" + disk + "\n" + BOOT);
    Run.good(home, "checkin", home.resolve(disk).toString(), "vm");
    String output = Files.readString(home.resolve("output"), StandardCharsets.ISO_8859_1);
    Matcher kernel = Pattern.compile("(?s)KERNEL.*is=(\\w+).*END").matcher(output);
    assertThat(kernel.find()).as(output).isTrue();
    return kernel.group(1);
  }

  private static Run hostName() {
    Run cat = Run.at(home, "cat", "vm:/etc/hostname");
    assertThat(cat.status()).as(cat.err()).isEqualTo(cat.err().isEmpty() ? 0 : 5);
    return cat;
  }

  /** The encrypted partition could be the root if the menu were not understood. */
  @ParameterizedTest
  @EnumSource
  void isSilentAboutOneSystemWithSnapshots(Style style) throws IOException {
    assertThat(boot(new GeneratedMenu(style, Variant.SINGLE, new Random(SEED)), "single.raw"))
        .isEqualTo("main");
    Run cat = hostName();
    assertThat(cat.text() + cat.err()).isEqualTo("main\n");
    assertThat(Run.json(home, "packages", "vm", "--allow-incomplete=p3").findValues("otherSystem"))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void choosesWhatGrubStarts(Style style) throws IOException {
    Random random = new Random(31 * SEED + style.name().hashCode());
    for (int i = 0; i < ROUNDS / 2 + ROUNDS; i++) {
      Variant variant = i < ROUNDS ? Variant.CUSTOMIZED : Variant.SEVERAL;
      GeneratedMenu menu = new GeneratedMenu(style, variant, random);
      String started = boot(menu, "several.raw");
      Run cat = hostName();
      assertThat(cat.text() + cat.err()).as("%s", menu.files).isEqualTo(started + "\n");
    }
    assertThat(Run.json(home, "packages", "vm").findValues("otherSystem")).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource
  void choosesWhatGrubStartsOrNamesItAsACandidate(Style style) throws IOException {
    Random random = new Random(31 * SEED - style.name().hashCode());
    Map<String, String> places = Map.of("main", "p4:/@", "second", "p4:/root00", "old", "p3");
    for (int i = 0; i < ROUNDS; i++) {
      GeneratedMenu menu = new GeneratedMenu(style, Variant.DOUBTFUL, random);
      String started = boot(menu, "several.raw");
      Run cat = hostName();
      if (cat.err().isEmpty()) {
        assertThat(cat.text()).as("%s", menu.files).isEqualTo(started + "\n");
      } else {
        assertThat(cat.err())
            .as("%s", menu.files)
            .containsPattern("(could be|or) " + places.get(started) + "[\\s;]");
      }
    }
  }
}
