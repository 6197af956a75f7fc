package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Queries across images: inventory tables, read with SQLite, and similarity. */
@Tag("slow")
class InventoryTest {
  private static final String TREES =
      """
      mkdir -p a/etc a/var/lib/dpkg b/etc
      printf 'ID=debian\\nVERSION_ID=12\\n' >a/etc/os-release
      printf 'Package: dash\\nStatus: install ok installed\\nVersion: 0.5.12-2\\n' >a/var/lib/dpkg/status
      head -c 300000 /dev/urandom >a/both
      cp a/both b/other-name
      ln -s '=1+1;@A1' a/link
      echo 1 >'a/=1+1, "quoted"'
      echo 1 >"$(printf 'a/two\\nlines')"
      echo 1 >"$(printf 'a/latin\\351')"
      for tree in a b; do mke2fs -q -F -t ext4 -d $tree $tree.raw 4m; done
      """;

  @TempDir Path directory;
  private Cli cli;

  @BeforeEach
  void checkInTwoImages() {
    Tool.script(directory, TREES);
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", directory.resolve("a.raw"), "a");
    cli.good("checkin", directory.resolve("b.raw"), "b");
  }

  private String query(String sql) {
    String tables = directory.resolve("tables").toString();
    return Tool.run(
            "sqlite3",
            "-cmd",
            ".import --csv " + tables + "/versions.csv versions",
            "-cmd",
            ".import --csv " + tables + "/packages.csv packages",
            "-cmd",
            ".import --csv " + tables + "/files.csv files",
            ":memory:",
            sql)
        .text();
  }

  @Test
  void sqliteReadsTheTables() {
    JsonNode rows = cli.json("inventory", directory.resolve("tables"));
    assertThat(query("SELECT count(*) FROM files")).isEqualTo(rows.get("files").asInt() + "\n");
    assertThat(
            query(
                "SELECT system, release, name, package_version FROM versions"
                    + " JOIN packages USING (image, version)"))
        .isEqualTo("debian|12|dash|0.5.12-2\n");
    assertThat(query("SELECT path FROM files WHERE path LIKE '/=%' OR path LIKE '/two%'"))
        .isEqualTo("/=1+1, \"quoted\"\n/two\nlines\n");
    assertThat(query("SELECT path_bytes FROM files WHERE path_bytes <> ''"))
        .isEqualTo("L2xhdGlu6Q==\n");
  }

  /** Brings the tables up to date; they must equal new ones. Returns what was added and removed. */
  private String update(String... options) throws IOException {
    Path tables = directory.resolve("tables");
    Path fresh = Files.createTempDirectory(directory, "fresh");
    JsonNode done = inventory(tables, options);
    JsonNode all = inventory(fresh, options);
    Tool.run("diff", "-r", "-x", ".inventory", "-x", "mine*", tables, fresh);
    for (String rows : List.of("versions", "packages", "files")) {
      assertThat(done.get(rows)).isEqualTo(all.get(rows));
    }
    return "+" + done.get("added") + " -" + done.get("removed");
  }

  private JsonNode inventory(Path into, String... options) {
    return cli.json(Stream.concat(Stream.of("inventory", into), Stream.of(options)).toArray());
  }

  @Test
  void updatesOnlyChangedVersions() throws IOException {
    assertThat(update()).isEqualTo("+2 -0");
    Tool.script(directory, "stat -c '%i %y' tables/files.csv tables/files/a@1* >before");
    assertThat(update()).isEqualTo("+0 -0");
    Tool.script(directory, "stat -c '%i %y' tables/files.csv tables/files/a@1* | cmp - before");
    cli.good("checkin", directory.resolve("b.raw"), "a");
    assertThat(update()).isEqualTo("+1 -0");
    cli.good("default", "a@1");
    assertThat(update()).isEqualTo("+0 -0");
    cli.good("rename", "b", "c");
    cli.good("checkin", directory.resolve("a.raw"), "b");
    assertThat(update()).isEqualTo("+2 -1");
    assertThat(update("--default-only")).isEqualTo("+0 -1");
    cli.good("remove", "c@1");
    assertThat(update("--parts-only")).isEqualTo("+1 -1");
    assertThat(directory.resolve("tables/files.csv")).doesNotExist();
    assertThat(update("--spreadsheet")).isEqualTo("+3 -3");
  }

  @Test
  void recoversFromInterruptionAndKeepsUnrelatedFiles() throws IOException {
    update();
    Tool.script(
        directory.resolve("tables"),
        """
        truncate -s 200 files/a@1* files.csv
        printf 'b@1-half a line' >>.inventory
        touch .intarsia-1.tmp files/.intarsia-2.tmp mine.csv files/mine@1.csv
        """);
    assertThat(update()).isEqualTo("+1 -0");
    Tool.script(directory.resolve("tables"), "rm mine.csv files/mine@1.csv");
  }

  @Test
  void omitsDamagedVersionAndExportsTheRest() {
    Tool.script(
        directory,
        "find store/packs -type f >old; mkdir c; echo c >c/c; mke2fs -q -t ext4 -d c c.raw 4m");
    cli.good("checkin", directory.resolve("c.raw"), "a-lost");
    Tool.script(directory, "find store/packs -type f | grep -vFf old | xargs rm");
    Cli.Outcome outcome = cli.run("inventory", directory.resolve("tables"));
    assertThat(outcome.status()).isEqualTo(3);
    assertThat(outcome.err()).contains("a-lost@1 was omitted");
    assertThat(query("SELECT image FROM versions UNION ALL SELECT DISTINCT image FROM files"))
        .isEqualTo("a\nb\na\nb\n");
  }

  @Test
  void similarityCountsIdenticalContentAsShared() {
    JsonNode all = cli.json("similarity");
    assertThat(all.get(0).get("sharedBytes").asInt()).isEqualTo(300_000);
    assertThat(all.get(1).get("others").get(0).get("name").asString()).isEqualTo("a@1");
    assertThat(new String(cli.good("similarity", "b"), StandardCharsets.UTF_8))
        .contains("b@1", "293 KiB  100%  a@1");
    JsonNode systems = cli.json("similarity", "--by", "system");
    assertThat(systems.findValuesAsString("name")).contains("debian 12", "");
  }

  @Test
  void escapesFormulasOnlyInSpreadsheetMode() {
    String target = "SELECT target FROM files WHERE path = '/link' AND image = 'a'";
    cli.good("inventory", directory.resolve("tables"));
    assertThat(query(target)).isEqualTo("=1+1;@A1\n");
    cli.good("inventory", "--spreadsheet", directory.resolve("tables"));
    assertThat(query(target)).isEqualTo("'=1+1;'@A1\n");
  }
}
