package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.PageVisitor;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding an older or deleted file in the web UI. The image {@code payroll} is not readable. */
@Tag("slow")
class FileHistoryTest {
  /** Both reports have the same size and time. {@code partial} has an unreadable partition. */
  private static final String DISKS =
      """
      disk() { mke2fs -q -t ext2 -d tree $1 256k; }
      report() { echo $1 >tree/srv/report.txt; touch -d @1000 tree/srv/report.txt; disk $1; }
      mkdir -p tree/{etc,srv}; touch tree/etc/os-release; ln -s srv/report.txt tree/link
      disk none; report one; report two
      printf XFSB >unreadable; truncate -s 256k unreadable
      truncate -s 1M partial; cat none unreadable >>partial
      printf '2048,512\\n2560,512\\n' | sfdisk -q partial
      """;

  @TempDir static Path home = Path.of("");
  private static Library library;
  private static PageVisitor anna;

  @BeforeAll
  static void serve() throws Exception {
    ProcessBuilder script = new ProcessBuilder("bash", "-ec", DISKS).directory(home.toFile());
    script.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(script.inheritIO().start().waitFor()).isZero();
    library = Libraries.create(home.resolve("store"), 1 << 16);
    library.checkIn(CheckInRequest.of(home.resolve("one"), "payroll"), Progress.none());
    library.checkIn(CheckInRequest.of(home.resolve("partial"), "payroll"), Progress.none());
    share("web", List.of("none", "one", "one", "two", "none"));
    share("worn", List.of("one", "unreadable", "one", "partial", "none"));
    anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false));
  }

  private static void share(String image, List<String> disks) throws IOException {
    for (String disk : disks) {
      library.checkIn(CheckInRequest.of(home.resolve(disk), image), Progress.none());
    }
    library.changeAccess(image, List.of(new AccessGrant("anna.test", AccessRight.READ)));
  }

  @AfterAll
  static void stop() throws IOException {
    anna.close();
    library.close();
  }

  private static List<String> rows(String address) throws Exception {
    return Pattern.compile(">Versions? ([^<]+)</th>\\s*<td[^>]*><span[^>]*>([^<]+)")
        .matcher(anna.finishedPage(address))
        .results()
        .map(row -> row.group(1) + " " + row.group(2))
        .toList();
  }

  @Test
  void listsEachStateOfAFileWithItsDownload() throws Exception {
    String history = "/images/web/history/srv/report.txt";
    assertThat(rows(history)).containsExactly("5 deleted", "4 changed", "2 to 3 added", "1 absent");
    assertThat(anna.finishedPage(history))
        .contains("/web/4/raw/srv/report.txt", "/web/3/raw/srv/report.txt")
        .doesNotContain("/web/5/raw/");
  }

  @Test
  void aDirectoryChangesWithItsFilesButALinkDoesNot() throws Exception {
    assertThat(rows("/images/web/history/srv"))
        .containsExactly("5 changed", "4 changed", "2 to 3 changed", "1 present");
    assertThat(rows("/images/web/history/link")).containsExactly("1 to 5 present");
  }

  @Test
  void claimsNoChangeWhereAVersionWasNotExamined() throws Exception {
    assertThat(rows("/images/worn/history/srv/report.txt"))
        .containsExactly("5 absent", "4 not examined", "3 present", "2 not examined", "1 present");
    assertThat(anna.get("/images/worn/4/files/srv/report.txt").body()).contains("may be in p2");
  }

  @Test
  void aMissingFileLeadsToOtherVersions() throws Exception {
    String file = "/images/web/latest/files/srv/report.txt?part=p0";
    var missing = anna.get(file);
    assertThat(missing.statusCode()).isEqualTo(404);
    assertThat(missing.body())
        .contains("no such file", "/web/history/srv/report.txt?part=p0", "value=\"5\" selected")
        .contains("name=\"part\" value=\"p0\"");
    assertThat(anna.get(file + "&version=4").headers().firstValue("Location"))
        .contains("/images/web/4/files/srv/report.txt?part=p0");
  }

  @Test
  void searchesOlderVersionsOnRequest() throws Exception {
    String search = "/search?q=report&in=files";
    assertThat(anna.finishedPage(search)).contains("versions=all").doesNotContain("report.txt");
    assertThat(anna.finishedPage(search + "&versions=all"))
        .contains("/web/history/srv/report.txt", "4 more versions", "worn@2: ", "worn@4: ")
        .doesNotContain("payroll");
    assertThat(anna.finishedPage(search + "&versions=all&of=/srv/report.txt"))
        .contains("/web/4/files/srv/report.txt", "/worn/3/files/srv/report.txt")
        .doesNotContain("payroll");
  }

  @Test
  void hidesTheHistoryOfAnUnreadableImage() throws Exception {
    assertThat(anna.get("/images/payroll/history/srv/report.txt").statusCode()).isEqualTo(404);
  }

  @Test
  void limitsTheVersionsOnAPage() throws Exception {
    share("many", Collections.nCopies(102, "none"));
    assertThat(rows("/images/many/history/link")).containsExactly("3 to 102 present");
    assertThat(rows("/images/many/history/link?from=100")).containsExactly("1 to 2 present");
    assertThat(anna.text("/images/many/102/files"))
        .contains("Version 52 ·", "Version 1 ·")
        .doesNotContain("Version 51 ·");
  }
}
