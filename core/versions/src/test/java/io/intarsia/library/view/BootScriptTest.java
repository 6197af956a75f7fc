package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootScriptTest {
  private static final String GRUB =
      """
      if [ "${next_entry}" ] ; then
        set default="${next_entry}"
      else
        set default="%s"
      fi
      function savedefault {
        saved_entry="${chosen}"
      }
      menuentry 'First one' --class os $menuentry_id_option 'first' {
        set root='hd0,gpt2'
        linux /vmlinuz root=ignored ro root=a
      }
      submenu 'Advanced' $menuentry_id_option 'more' {
        menuentry 'Old' {
          linux /vmlinuz root="b"
        }
        menuentry 'Older' --id=older {
          linux /vmlinuz $kernelopts
        }
      }
      # menuentry 'Removed' {
      menuentry 'Windows Boot Manager' {
        chainloader /EFI/Microsoft/Boot/bootmgfw.efi
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "0,'',a",
    "1>0,'',b",
    "2,'',windows",
    "First one,'',a",
    "${saved_entry},'',a",
    "${saved_entry},saved_entry=more>older,c",
    "0,next_entry=1>Old,b a",
    "$slot,'',a b c windows"
  })
  void findsTheDefaultOfGrub(String setting, String grubenv, String roots) {
    BootScript script =
        new BootScript(GRUB.replace("%s", setting), grubenv + "\nkernelopts=root=c ro", List.of());
    assertThat(String.join(" ", script.defaultRoots())).isEqualTo(roots);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "default=1|title A|root (hd0,0)|kernel /k root=a|title B|kernel /k root=b",
        "DEFAULT two|LABEL one|APPEND root=a|LABEL two|KERNEL k|APPEND root=b",
        "DEFAULT menu.c32|LABEL one|APPEND root=a|LABEL two|MENU DEFAULT|APPEND root=b",
        "blscfg|menuentry A {|linux /k root=a|}",
        "menuentry B { linux /k root=b; }|menuentry A { linux /k root=a; }",
        "linux /k root=b|boot"
      })
  void readsOtherMenus(String script) {
    List<BootMenu.Entry> entries = List.of(new BootMenu.Entry("new", false, "options root=b"));
    assertThat(new BootScript(script.replace('|', '\n'), "", entries).defaultRoots())
        .containsExactly("b");
  }
}
