package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.GapRuns;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Gaps;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.SearchQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every command that reads guests' files says which partitions it could not read. */
@Tag("slow")
class UnexaminedPartsTest {
  private static final String DISKS =
      """
      put boot/vmlinuz kernel; ext4 boot; system root 13; put root/home/mark here; ext4 root
      printf 'LUKS\\272\\276' >luks; seq 9999 >code; touch blank
      disk locked boot.fs,83 luks,83
      disk home root.fs,83 luks,83
      disk unknown boot.fs,83 code,83
      mkdir -p root/var/www; put root/etc/fstab '/dev/mapper/home /home ext4' '/home/www /var/www none bind'; rm root/home/mark; ext4 root
      disk mapped root.fs,83 luks,83; seq 999 >>luks; disk changed root.fs,83 luks,83
      truncate -s 6M ntfs; mkntfs -qFQ ntfs; seq 700000 >vendor; truncate -s 25M windows.raw
      printf '%s\\n' 'label: gpt' ,6M,C12A7328-F81F-11D2-BA4B-00A0C93EC93B ,6M,E3C9E316-0B5C-4DB8-817D-F92DF00215AE \\
        ,6M,EBD0A0A2-B9E5-4433-87C0-68B6B72699C7 ,5M,DE94BBA4-06D1-4D40-A16A-BFD50179D6AC | sfdisk -q windows.raw
      for part in vendor:7 ntfs:13 vendor:19; do dd if=${part%:*} of=windows.raw bs=1M seek=${part#*:} conv=notrunc status=none; done
      system root 13; put root/home/mark here; rm -r root/etc/fstab root/var/www; ext4 root
      disk plain root.fs,83 code,41 code,82 blank,83
      put osv/a.json '{"id":"DSA-1","affected":[{"package":{"ecosystem":"Debian:13","name":"openssl"},"versions":["1"]}]}'
      """;
  private static final String WARNING = "locked@1: p2 was not examined: crypto_LUKS";

  @TempDir static Path home = Path.of("");
  private static Library library;
  private static PageVisitor visitor;

  @BeforeAll
  static void checkIn() throws Exception {
    DiskScript.run(home, DISKS);
    library = Libraries.create(home.resolve(".intarsia"), 1 << 16);
    for (String name : List.of("locked", "home", "unknown", "mapped", "changed", "windows")) {
      Run.good(home, "checkin", home.resolve(name + ".raw").toString(), name);
    }
    Run.good(
        home,
        "checkin",
        home.resolve("plain.raw").toString(),
        "plain",
        "--free-space",
        "drop",
        "--drop",
        "swap");
    visitor = new PageVisitor(library, Principal.ofProcess());
  }

  @AfterAll
  static void stop() throws IOException {
    visitor.close();
    library.close();
  }

  private static Run run(String command) {
    return Run.at(home, command.replace("~", home.toString()).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "cat locked:/vmlinuz, 1",
    "ls locked, 1",
    "ls locked:p2:/, 1",
    "extract locked:/ ~/all, 1",
    "compare plain locked, 5",
    "compare plain locked --patch, 5",
    "compare plain locked --packages, 5",
    "search thesis.txt, 5",
    "search --package openssl<3, 5",
    "packages locked, 5",
    "packages --all, 5",
    "sbom locked, 5",
    "similarity, 5",
    "inventory ~/tables, 5"
  })
  void warnsLocallyAndThroughAServer(String command, int status) {
    for (String store : List.of("", "--store " + visitor.url() + " ")) {
      Run run = run(store + command);
      assertThat(run.status()).as(run.err()).isEqualTo(status);
      assertThat(run.err())
          .contains(
              "locked@1", "p2 was not examined: crypto_LUKS", "run: intarsia " + store + "nbd ");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ls home:/, /0/notExamined/0",
    "extract home:/home ~/home, /warnings/0",
    "compare plain home, /warnings/0",
    "compare plain home --packages, /warnings/0",
    "compare home home --stat, /0/notExamined/0",
    "search thesis.txt --image home, /0/notExamined/0",
    "search --package openssl<3 --image home, /0/notExamined/0",
    "packages home, /1/notExamined/0",
    "similarity home plain, /0/notExamined/0",
    "scan home --with true, /0/notExamined/0",
    "scan home --advisories ~/osv, /0/summary",
    "sbom home, /properties/0/value",
    "sbom home --format spdx, /comment"
  })
  void reportsInJson(String command, String pointer) {
    JsonNode document = JsonMapper.shared().readTree(run("--json " + command).out());
    assertThat(document.at(pointer).asString(""))
        .as(document.toString())
        .contains("p2 was not examined: crypto_LUKS");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--with true", "--advisories ~/osv"})
  void scanExitsAsIncomplete(String scanner) {
    assertThat(run("scan home " + scanner).status()).isEqualTo(5);
    assertThat(run("scan plain " + scanner).status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ls -R plain",
        "packages plain",
        "search mark --image plain",
        "show plain",
        "cat home:/home/mark",
        "ls locked:p1:/"
      })
  void isSilentAboutHarmlessAndUnrelatedPartitions(String command) {
    Run run = run(command);
    assertThat(run.status()).isZero();
    assertThat(run.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "extract mapped:/ ~/whole, 5",
    "extract mapped:/etc ~/etc, 0",
    "extract mapped:/etc/os-* ~/pattern, 0",
    "ls mapped:/, 0",
    "ls mapped:/home, 5",
    "ls mapped:/var/www, 5",
    "extract mapped:/var ~/var, 5",
    "ls -R mapped:/, 5",
    "ls -R mapped:/etc, 0",
    "search /etc/* --image mapped, 0",
    "search /srv/* --image mapped, 0",
    "search /home/* --image mapped, 5",
    "search /h* --image mapped, 5",
    "compare mapped mapped, 0",
    "compare mapped home, 0",
    "compare mapped changed, 5",
    "compare mapped:/etc changed:/etc, 0",
    "compare mapped:/home mapped:/home, 0",
    "compare mapped:/home changed:/home, 5",
    "search thesis.txt --image windows, 0",
    "ls -R windows, 0",
    "packages windows, 0"
  })
  void aPartitionIsAGapOnlyIfItCanChangeTheAnswer(String command, int status) {
    Run run = run(command);
    assertThat(run.status()).as(run.err()).isEqualTo(status);
  }

  @Test
  void compareListsAnUnreadPartitionWhoseBytesDiffer() {
    assertThat(run("compare mapped changed").text()).contains("~ p2:  (content)");
    assertThat(run("compare mapped home").text()).doesNotContain("p2");
  }

  @Test
  void searchIndexesTheTextOfNewVersionsWhereItMay(@TempDir Path own) throws IOException {
    Run.good(own, "checkin", home.resolve("boot.fs").toString(), "old");
    Run.good(own, "reindex", "--text");
    Run.good(own, "checkin", home.resolve("plain.raw").toString(), "new");
    Run.good(own, "access", "new", "--grant", "anna.test:read");
    try (Library store = Libraries.open(own.resolve(".intarsia"));
        PageVisitor anna = new PageVisitor(store, new Principal("anna.test", Set.of(), false))) {
      Run refused = Run.at(own, "--store", anna.url(), "search", "--text", "here");
      assertThat(refused.status()).as(refused.err()).isEqualTo(5);
      assertThat(refused.err())
          .contains("new@1: the full-text index is incomplete", "--allow-incomplete=text-index")
          .doesNotContain("old");

      var query = new SearchQuery(null, null, null, false, false, FileConditions.NONE, "here");
      List<Gap> gaps = Gaps.of(store).ofSearch(query);
      assertThat(gaps).extracting(Gap::kind).containsExactly(GapKind.TEXT_INDEX);
      GapRuns.assertOpenUntilAccepted(gaps, own, "--store", anna.url(), "search", "--text", "here");
    }
    assertThat(Run.good(own, "search", "--text", "here").text()).contains("/home/mark");
  }

  @Test
  void warnsThatUnrecognizedDataMayBeTheRootFileSystem() {
    assertThat(run("ls unknown").err())
        .contains(
            "p2 was not examined: it holds unrecognized data", "root file system may be in p2");
  }

  @Test
  void quotesTheGuestfishCommand() throws IOException {
    Path store = Files.createSymbolicLink(home.resolve("anna's store"), library.directory());
    assertThat(Run.at(home, "--store", store.toString(), "cat", "locked:/etc/hostname").err())
        .contains(
            "run: intarsia --store '"
                + home
                + "/anna'\\''s store' nbd locked@1 --run"
                + " 'guestfish --ro --format=raw -a \"nbd:///locked@1?socket=$unixsocket\" -i'\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/images/locked/1",
        "/images/locked/1/packages",
        "/compare/plain/1/locked/1",
        "/compare/plain/1/locked/1/packages",
        "/search?q=thesis"
      })
  void pagesWarnOfUnexaminedPartitions(String address) throws Exception {
    assertThat(visitor.text(address)).contains(WARNING);
  }

  @Test
  void theFileBrowserWarns() throws Exception {
    assertThat(visitor.text("/images/home/1/files")).contains("home@1: p2 was not examined");
    assertThat(visitor.get("/images/locked/1/files").body())
        .contains("root file system may be in p2");
  }
}
