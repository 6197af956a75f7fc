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
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares full-text search with grep on the kernel's mount. */
@Tag("slow")
class TextSearchTest {
  private static final String[] WORDS = {
    "needle", "NEEDLE", "straße", "ÄPFEL", "яблоко", "foo_bar", "foo", "bar", "x86", "42", "naïve",
    "caf", "café", "日本語", "absent", "kelvin", "long", "border", "late", "end"
  };

  @TempDir Path tmp;

  /** Found files, as paths below the root. */
  private static Set<String> found(Cli cli, String words) {
    Set<String> paths = new TreeSet<>();
    cli.json("search", "--text", words)
        .forEach(hit -> paths.add(hit.get("path").asString().substring(1)));
    return paths;
  }

  /** After a long line, grep reads more of the next file before it decides whether it is text. */
  private static Set<String> grep(Path root, String word) {
    String all =
        """
        cd "$0"
        grep -rlwiI --exclude=long-line -- "$1" .
        grep -lwiI -- "$1" ./odd/long-line || true
        """;
    Set<String> paths = new TreeSet<>();
    new String(
            Tool.output("env", "LC_ALL=C.UTF-8", "sh", "-c", all, root, word),
            StandardCharsets.UTF_8)
        .lines()
        .forEach(line -> paths.add(line.substring(2)));
    return paths;
  }

  /** Chunks end every 64 KiB, and grep detects binary files from the first 96 KiB. */
  private static Path oddFiles(Path tree) throws IOException {
    Images.tree(tree, 26);
    Tool.script(
        tree,
        """
        mkdir odd; cd odd
        printf 'a needle, and foo_bar.\\n' > plain
        printf 'foo-bar (x86) 42,NeeDLe' > no-newline
        printf 'needles xneedle needle1 _needle foo_bars\\n' > longer-words
        printf 'Straße äpfel ЯБЛОКО naïve 日本語 CAFÉ\\n' > utf-8
        printf 'STRASSE \\342\\204\\252elvin caf\\303\\251s\\n' > folded
        printf 'caf\\351 needle\\351 na\\357ve\\n' > latin-1
        printf 'a needle, caf\\303' > cut-off
        iconv -f UTF-8 -t UTF-16 utf-8 > utf-16
        printf 'needle\\0needle\\n' > binary
        yes 'a text that goes on' | head -c 150000 > late-binary
        { printf 'needle '; cat late-binary; printf ' late\\0end'; } > early-needle
        { cat late-binary; printf ' needle \\0late'; } > needle-beside-zero
        { yes long | tr '\\n' ' ' | head -c 3000000; printf needle; } > long-line
        for i in 1 2 3 4 5 6; do
          { yes . | tr '\\n' ' ' | head -c $((65536 - i)); printf 'border needle'; } > border-$i
        done
        { yes . | head -c 65533; printf 'яблоко'; } > border-in-character
        : > empty; ln -s plain link; ln plain hard-link; mkfifo fifo
        """);
    return tree;
  }

  @Test
  @Tag("root")
  void matchesSameFilesAsGrep() throws IOException {
    Kernel.required();
    Path image = Images.ext(tmp.resolve("image"), "-t ext4", oddFiles(tmp.resolve("tree")), "32M");
    Cli cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", image, "image");
    cli.refused("there is no full-text index", "search", "--text", "needle");
    cli.good("reindex", "--text");
    Kernel.mounted(
        image,
        "ro,loop",
        root -> {
          for (String word : WORDS) {
            assertThat(found(cli, word)).as(word).isEqualTo(grep(root, word));
          }
          Set<String> both = grep(root, "needle");
          both.retainAll(grep(root, "border"));
          assertThat(found(cli, "border, needle")).hasSize(6).isEqualTo(both);
        });
  }

  @Test
  void ignoresTextBeyondSizeLimit() throws IOException {
    Path tree = Files.createDirectory(tmp.resolve("tree"));
    Tool.script(tree, "{ yes 'before it' | head -c $((16 << 20)); printf ' behind\\n'; } > large");
    Cli cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", Images.ext(tmp.resolve("image"), "-t ext4", tree, "24M"), "image");
    cli.good("reindex", "--text");
    assertThat(found(cli, "before")).containsExactly("large");
    assertThat(found(cli, "behind")).isEmpty();
  }
}
