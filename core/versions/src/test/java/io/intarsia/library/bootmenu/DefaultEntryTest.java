package io.intarsia.library.bootmenu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code grub-emu} cannot check: other boot loaders, distributions' patches, and limits. */
class DefaultEntryTest {
  private static final String ENTRIES =
      "|menuentry A { linux /k root=a; }|menuentry B { linux /k root=b; }";

  private final MemoryDisk disk = new MemoryDisk();

  private static String roots(BootMenu menu) {
    return menu.unknown() != null
        ? "unknown"
        : menu.defaults().stream()
            .map(each ->
                each.kind() == BootEntry.Kind.LINUX ? each.argument("root") : each.kind().name())
            .collect(Collectors.joining(" "));
  }

  private String grub(String script) throws IOException {
    disk.put("/grub/grub.cfg", script);
    return roots(Grub.read(disk, disk, "/grub", Grub.Selection.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource({
    "linux /k root=c|boot, c",
    "menuentry W { chainloader /EFI/Microsoft/Boot/bootmgfw.efi; }, WINDOWS",
    "menuentry X { chainloader +1; }, OTHER",
    "menuentry X { multiboot2 /xen; module2 /k root=c; module2 --nounzip /i; }, c",
    "if [ $grub_platform = pc ]; then default=1; fi, a b",
    "if [ -e (md/boot) ]; then root=md/boot; else search -l boot --set root; fi|load_env, a",
    "default=$slot, unknown",
    "default=1>0, unknown",
    "fallback=1, unknown",
    "blscfg, unknown",
    "search -u 1234 --set|source /more.cfg, unknown",
    "menuentry X { linux /k root=c $more; }, unknown",
    "source $prefix/grub.cfg, unknown",
    "function f { f; f; }|f, unknown",
    "function f { x=$x$x$x; f; }|x=x|f, unknown"
  })
  void runsScripts(String start, String roots) throws IOException {
    assertThat(grub(start + ENTRIES)).isEqualTo(roots);
  }

  @ParameterizedTest
  @ValueSource(strings = {"if ", "a { ", "! ", "if keystatus; then true; fi|"})
  void boundsItsWork(String piece) throws IOException {
    assertThat(grub(piece.repeat(10_000) + ENTRIES)).isEqualTo("unknown");
  }

  @Test
  void countsVariablesThatCommandsUseImplicitly() throws IOException {
    assertThat(grub("prefix=" + "x".repeat(50_000) + "|save_env".repeat(500) + ENTRIES))
        .isEqualTo("unknown");
  }

  @Test
  void countsVariablesThatSubmenusDrop() throws IOException {
    StringBuilder script = new StringBuilder("function f0 { linux /k root=a; }");
    for (int i = 1; i <= 2000; i++) {
      script.append("|v%1$d=1|function f%1$d { submenu s { f%2$d; }; }".formatted(i, i - 1));
    }
    assertThat(grub(script + "|f2")).isEqualTo("a");
    assertThat(grub(script + "|f2000")).isEqualTo("unknown");
  }

  @Test
  void doesNotCopyAHugeCommandLineForEachLabel() {
    String menu = "default saved\nappend " + "x".repeat(900_000) + "\nlabel a".repeat(20);
    assertThat(roots(LegacyMenu.read(menu))).isEqualTo("unknown");
  }

  @Test
  void survivesTruncationAnywhere() throws IOException {
    String script = "for i in \"a\\\"${b}\" '' \\x; do if ! [ $i ]; then set; fi; done" + ENTRIES;
    for (int length = 0; length < script.length(); length++) {
      assertThat(grub(script.substring(0, length))).isIn("unknown", "a");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', m-5.14.0-70.el9, m-5.14.0-162.el9, b",
    "'', m-0-rescue, m-5.14.0-1, b",
    "'', m-6.1-1, m-6.1~rc1-1, a",
    "'', a-6.1-1, b-5.14-1, b a",
    "m-1.conf, m-1, m-2, a b",
    "1f-6.1-1, 1f-6.1-1, 1f-6.0-1, a"
  })
  void sortsTheEntriesOfBlscfg(String saved, String a, String b, String roots) throws IOException {
    Map.of("a", a, "b", b)
        .forEach((root, name) ->
            disk.put(
                "/boot/loader/entries/" + name + ".conf",
                "linux /k|options root=" + root + "|version " + name.split("-", 2)[1]));
    assertThat(grub("default=" + saved + "|blscfg")).isEqualTo(roots);
  }

  @ParameterizedTest
  @CsvSource({"'', b", "default a.conf, a", "default a*, a", "default @saved, b a c OTHER"})
  void readsSystemdBoot(String settings, String roots) throws IOException {
    for (String name : List.of("a", "b", "c+0-3")) {
      disk.put("/loader/entries/" + name + ".conf", "linux /k|options root=" + name.charAt(0));
    }
    disk.put("/loader/loader.conf", settings);
    assertThat(roots(SystemdBoot.read(List.of(disk), ""))).isEqualTo(roots);
  }

  @ParameterizedTest
  @CsvSource({
    "default=1|title A|root (hd0)|kernel /k root=a|title B|kernel /k root=b, b",
    "default saved|title A|kernel /k root=a|title B|kernel /k root=b, a b",
    "DEFAULT two|LABEL one|APPEND root=a|LABEL two|KERNEL k|APPEND root=b, b",
    "DEFAULT menu.c32|LABEL one|APPEND root=a|LABEL two|MENU DEFAULT|APPEND root=b, b",
    "INCLUDE more.cfg|LABEL one|APPEND root=a, unknown"
  })
  void readsGrubLegacyAndSyslinux(String lines, String roots) {
    assertThat(roots(LegacyMenu.read(lines.replace('|', '\n')))).isEqualTo(roots);
  }
}
