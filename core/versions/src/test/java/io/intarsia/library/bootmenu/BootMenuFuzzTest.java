package io.intarsia.library.bootmenu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

/** No text makes the reader of a boot menu fail. Form feeds divide an input into files. */
class BootMenuFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final String FIRST_ENTRY = "/loader/entries/m-6.1-1.conf";
  private static final String SECOND_ENTRY = "/loader/entries/m-6.2-1+1-2.conf";
  private static final String ENTRIES =
      """
      \ftitle A
      version 6.1~rc1
      linux /k
      initrd /i
      options root=a $kernelopts
      \fsort-key os
      linux /k
      options root=b
      """;

  static Stream<byte[]> grubSeeds() {
    return seeds(
        """
        if [ -s $prefix/grubenv -a "${grub_cpu}" != arm64 ]; then load_env -f $prefix/grubenv
        elif ! keystatus; then save_env x; else unset x; fi # comment
        function f { set default="$1"; export default; }
        for i in 0 "\\$" $saved_entry; do f $i; done
        submenu 'S' --id s { menuentry A --class=os { linux /k root=a; initrd /i; }; }
        menuentry Windows { chainloader +1; }
        \f# GRUB Environment Block
        saved_entry=s>A
        next_entry=1
        """,
        """
        search --hint=x -l boot --set root; search.file /k x; fallback=1
        btrfs_relative_path=y; btrfs-mount-subvol ($root) /boot @; load_env -f (hd0,gpt1)512+1
        while false; do source /k; done; configfile $prefix/grubenv
        \fmenuentry X { multiboot2 /xen; module2 /k root=a; boot; }
        """,
        "default=m-6.1-1; blscfg\f" + ENTRIES,
        "echo \"${",
        "if 'a",
        "for\\");
  }

  @MethodSource("grubSeeds")
  @FuzzTest(maxDuration = "3h")
  void grub(byte[] input) throws IOException {
    MemoryDisk disk = disk(input, "/grub/grub.cfg", "/grub/grubenv", FIRST_ENTRY, SECOND_ENTRY);
    disk.defaultSubvolume = input.length % 2 == 0 ? "/@" : null;
    BootMenu menu = Grub.read(disk, disk, "/grub", Grub.Selection.DEFAULT);
    assertThat(menu).matches(it -> it.unknown() != null || !it.defaults().isEmpty());
    check(menu);
  }

  static Stream<byte[]> otherSeeds() {
    return seeds(
        "default m-*\n" + ENTRIES,
        "default=1\nfallback 0\ntitle Windows\nchainloader +1\ntitle B\nkernel /k root=b\n",
        "DEFAULT menu.c32\nAPPEND ro\nLABEL a\nMENU DEFAULT\nKERNEL k\nAPPEND root=a\n");
  }

  @MethodSource("otherSeeds")
  @FuzzTest(maxDuration = "3h")
  void otherLoaders(byte[] input) throws IOException {
    check(LegacyMenu.read(new String(input, UTF_8)));
    check(
        SystemdBoot.read(
            List.of(disk(input, "/loader/loader.conf", FIRST_ENTRY, SECOND_ENTRY)), ""));
  }

  private static Stream<byte[]> seeds(String... texts) {
    return Stream.of(texts).map(text -> text.getBytes(UTF_8));
  }

  private static MemoryDisk disk(byte[] input, String... paths) {
    MemoryDisk disk = new MemoryDisk();
    String[] texts = new String(input, UTF_8).split("\f", paths.length);
    for (int i = 0; i < texts.length; i++) {
      disk.files.put(paths[i], texts[i]);
    }
    return disk;
  }

  private static void check(BootMenu menu) {
    if (menu.unknown() != null) {
      assertThat(menu.unknown()).as("a part of a warning").matches("[ -~]{1,100}");
    }
    menu.defaults().forEach(entry -> INPUTS.parsed(!entry.argument("root").isEmpty()));
  }
}
