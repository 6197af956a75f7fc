package io.intarsia.maintain.rebase.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsMergeTest {
  /** A semicolon separates lines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /etc/fstab | a / ext4 ro,x | a / ext4 x | b / ext4 ro,x,y | b / ext4 x,y
          /etc/fstab | a / ext4 commit=1 | a / ext4 commit=2 | a / ext4 commit=3 | conflict
          /etc/fstab | a / ext4 | a / ext4;b /b xfs | a / ext4;c /c xfs | a / ext4;b /b xfs;c /c xfs
          /etc/fstab | a / ext4 | b /b xfs;a / ext4 | a / ext4;c /b xfs | conflict
          /etc/fstab | a / ext4;b /b xfs | a / ext4 | a / ext4;b /b xfs ro | conflict
          /etc/hosts | ::1 a | ::1 a #mine | ::1 a b | conflict
          /etc/hosts | ::1 a | ::1 a;::2 b | ::1 a;::2 c | ::1 a;::2 b;::2 c
          /etc/hosts | ::1 a | ::2 a | ::3 a | conflict
          /boot/firmware/cmdline.txt | ro | ro a | ro b | ro a b
          /etc/default/grub | A=1;B=1 | A=2;B=1 | A=1;B=2 | A=2;B=2
          /etc/default/grub | A=1 | A=2 | A=3 | conflict
          /etc/kernel/cmdline | ro quiet | ro quiet a | ro b a | ro b a
          /etc/kernel/cmdline | ro | ro a=1 | ro a=2 | conflict
          /etc/kernel/cmdline | console=b | console=a console=b | console=b x | console=a console=b x
          /etc/kernel/cmdline | console=b | console=a console=b | console=c | console=a console=c
          /boot/grub/grub.cfg | linux /1 ro | linux /1 ro a | linux /2 ro | linux /2 ro a
          """)
  void mergesByKeyAndOption(String path, String common, String ours, String theirs, String result) {
    assertThat(SettingsMerge.merge(path, lines(common), lines(ours), lines(theirs)))
        .isEqualTo(result.equals("conflict") ? null : lines(result));
  }

  private static String lines(String text) {
    return text.replace(';', '\n') + "\n";
  }

  @Test
  void keepsTheSizeOfGrubsEnvironmentBlock() {
    UnaryOperator<String> block =
        text -> ("# GRUB Environment Block\n" + lines(text) + "#".repeat(1024)).substring(0, 1024);

    assertThat(
            SettingsMerge.merge(
                "/boot/grub2/grubenv",
                block.apply("kernelopts=ro"),
                block.apply("kernelopts=ro a;boot_success=1"),
                block.apply("kernelopts=ro b")))
        .isEqualTo(block.apply("kernelopts=ro a b;boot_success=1"));
  }
}
