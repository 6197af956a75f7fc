package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A patch between two versions transforms the files of the first into those of the second. */
class PatchTest {
  private static final String FIRST =
      """
      mkdir -p a/etc
      seq 400 >a/etc/numbers
      printf 'x\\ny' >a/etc/no-newline
      echo gone >a/etc/gone
      touch a/etc/empty
      echo same >a/etc/same
      echo mode >a/etc/mode
      ln -s old a/etc/link
      echo file >a/etc/becomes-link
      echo more >'a/etc/with space'
      echo quoted >"$(printf 'a/etc/quo"te\\t\\303\\274\\351')"
      printf 'a\\0b' >a/etc/binary
      """;

  private static final String SECOND =
      """
      cp -a a b
      sed -i '5d;200s/.*/changed/;399a new' b/etc/numbers
      printf 'x\\ny\\nz' >b/etc/no-newline
      rm b/etc/gone b/etc/empty b/etc/becomes-link
      touch b/etc/new-empty
      chmod 755 b/etc/mode
      ln -sfn new b/etc/link
      ln -s there b/etc/becomes-link
      echo more >>'b/etc/with space'
      printf 'q\\n\\033[31m\\r\\n' >"$(printf 'b/etc/quo"te\\t\\303\\274\\351')"
      mkdir b/new
      echo '-- no header' >b/new/file
      chmod 700 b/new/file
      """;

  @TempDir Path directory;
  private Cli cli;

  @BeforeEach
  void storeBoth() {
    Tool.script(directory, FIRST + SECOND);
    cli = Cli.create(directory.resolve("store"));
    store("a");
  }

  private void store(String name) {
    Tool.script(directory, "mke2fs -q -F -t ext4 -d " + name + " " + name + ".raw 8m");
    cli.good("checkin", directory.resolve(name + ".raw"), name);
  }

  private Path patch(Object... sides) throws Exception {
    return Files.write(
        directory.resolve("patch"), cli.good("compare", "--patch", sides[0], sides[1]));
  }

  @Test
  void outputAppliesWithPatchAndGit() throws Exception {
    store("b");
    patch("a", "b");
    for (String program : new String[] {"patch -p1 -i", "git apply"}) {
      Tool.script(
          directory,
          "rm -rf c; cp -a a c; cd c; "
              + program
              + " ../patch; cd ..; diff -r --no-dereference b c;"
              + " test $(stat -c %a c/etc/mode c/new/file | tr -d '\\n') -ge 755700");
    }
  }

  @Test
  void reportsBinaryFilesAsDifferent() throws Exception {
    Tool.script(directory, "printf 'a\\0c' >b/etc/binary; truncate -s 9M b/etc/same");
    store("b");
    assertThat(Files.readString(patch("a:/etc", "b:/etc")))
        .contains("Binary files a/etc/binary and b/etc/binary differ\n")
        .contains("Binary files a/etc/same and b/etc/same differ\n");
  }
}
