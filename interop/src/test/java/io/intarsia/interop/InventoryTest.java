package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What is asked about many images at once: tables that SQLite reads, and what images share. */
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
  void storeTwo() {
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

  @Test
  void equalContentsAreShared() {
    JsonNode all = cli.json("similarity");
    assertThat(all.get(0).get("sharedBytes").asInt()).isEqualTo(300_000);
    assertThat(all.get(1).get("others").get(0).get("name").asString()).isEqualTo("a@1");
    assertThat(new String(cli.good("similarity", "b"), StandardCharsets.UTF_8))
        .contains("b@1", "293 KiB  100%  a@1");
    JsonNode systems = cli.json("similarity", "--by", "system");
    assertThat(systems.findValuesAsString("name")).contains("debian 12", "");
  }

  @Test
  void onlySpreadsheetsGetMarksBeforeFormulas() {
    String target = "SELECT target FROM files WHERE path = '/link' AND image = 'a'";
    cli.good("inventory", directory.resolve("tables"));
    assertThat(query(target)).isEqualTo("=1+1;@A1\n");
    cli.good("inventory", "--spreadsheet", directory.resolve("tables"));
    assertThat(query(target)).isEqualTo("'=1+1;'@A1\n");
  }
}
