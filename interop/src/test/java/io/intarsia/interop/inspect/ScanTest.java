package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** External scanners inspect the files of a version as if they were in a directory. */
class ScanTest {
  private static final String MARK = "a mark that is rare";

  @TempDir Path tmp;
  private Cli cli;

  @BeforeEach
  void checkInImage() throws IOException {
    Path tree = Files.createDirectories(tmp.resolve("tree/deep/deeper"));
    Files.writeString(tree.resolve("marked"), "with " + MARK);
    Files.writeString(tree.resolve("a copy\nof it: OK"), "with " + MARK);
    Files.writeString(tree.resolve("-rf"), MARK);
    Files.writeString(tree.resolve("clean"), "without");
    Files.createFile(tree.resolve("empty"));
    Images.ext(tmp.resolve("disk.raw"), "-t ext4", tmp.resolve("tree"), "8M");
    cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", tmp.resolve("disk.raw"), "disk");
  }

  private List<String> scan(String command) {
    return cli.json("scan", "disk", "--with", command)
        .valueStream()
        .map(each -> each.get("path").asString())
        .sorted()
        .toList();
  }

  @Test
  void matchesGrepOnSourceTree() {
    byte[] names = Tool.output("grep", "-rlZ", MARK, tmp.resolve("tree"));
    List<String> expected =
        List.of(new String(names, StandardCharsets.UTF_8).split("\0")).stream()
            .map(name -> name.substring(tmp.resolve("tree").toString().length()))
            .sorted()
            .toList();
    assertThat(scan("grep -l '" + MARK + "'")).hasSize(3).isEqualTo(expected);
    assertThat(cli.run("scan", "disk", "--with", "grep -l rare", "--exit-code", "7").status())
        .isEqualTo(7);
  }

  @Test
  void storesFindings() throws IOException {
    scan("grep -l rare");
    try (Library library = Libraries.open(cli.store())) {
      assertThat(LocalServices.of(library).findings().list())
          .map(found -> found.image() + " " + found.scanner() + " " + found.count())
          .containsExactly("disk grep 3");
    }
  }

  @Test
  void reportsClamAvFindings() throws IOException {
    String mark = HexFormat.of().formatHex(MARK.getBytes(StandardCharsets.UTF_8));
    Path signatures = Files.writeString(tmp.resolve("test.ndb"), "Test.Mark:0:*:" + mark + "\n");
    assertThat(scan("clamscan -d " + signatures))
        .containsExactly(
            "/deep/deeper/-rf", "/deep/deeper/a copy\nof it: OK", "/deep/deeper/marked");
    cli.refused("exited with status 2", "scan", "disk", "--with", "clamscan -d /none");
  }

  /** Mimics ClamAV's output when one file fails and another has a finding. */
  @Test
  void reportsFilesThatScannerCannotRead() {
    String command =
        "f() { for i; do case $i in *-rf) echo $i: Bad FOUND;; *clean) echo $i: Too deep ERROR;;"
            + " esac; done; return 1; }; f";
    Cli.Outcome run = cli.run("scan", "disk", "--with", command);
    assertThat(run.status()).isEqualTo(5);
    assertThat(new String(run.out(), StandardCharsets.UTF_8))
        .contains("/-rf: Bad FOUND")
        .doesNotContain("ERROR");
    assertThat(run.err()).contains("/clean: the scanner says: Too deep ERROR");
    assertThat(cli.run("scan", "disk", "--with", command, "--exit-code", "7").status())
        .isEqualTo(7);
  }

  /** A scanner's silence does not mean that the files are clean. */
  @Test
  void treatsScannerFailureAsError() {
    cli.refused("did not print the name of any affected file", "scan", "disk", "--with", "false");
    cli.refused(
        "status 9: out of order", "scan", "disk", "--with", "echo out of order >&2; exit 9;");
    cli.refused("status 127", "scan", "disk", "--with", "no-such-program");
  }
}
