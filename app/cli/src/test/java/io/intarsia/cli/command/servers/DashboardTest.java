package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.PageVisitor;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.overview.UsageSample;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard, the activity and store pages, and the usage history behind them. */
class DashboardTest {
  private static final Principal ADMINISTRATOR = new Principal("boss.test", Set.of(), true);
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);

  @TempDir Path home;
  private Library library;

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(home.resolve("store"), 1 << 16);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void checkIn(Principal user, String image) throws IOException {
    byte[] bytes = new byte[1 << 16];
    new Random(image.hashCode()).nextBytes(bytes);
    try (Library own = Libraries.forUser(library, user)) {
      own.checkIn(
          CheckInRequest.of(Files.write(home.resolve("disk"), bytes), image), Progress.none());
    }
  }

  private List<UsageSample> history() throws IOException {
    return Objects.requireNonNull(LocalServices.of(library).overview().use()).history();
  }

  private static String dashboard(PageVisitor visitor) throws Exception {
    String text = visitor.text("/");
    return text.contains("being computed") ? dashboard(visitor) : text;
  }

  @Test
  void checkInAddsAUsageSampleAndDropsTheOldest() throws IOException {
    List<UsageSample> old =
        IntStream.range(0, 400)
            .mapToObj(day -> new UsageSample(LocalDate.ofEpochDay(day), 1, 1))
            .toList();
    LocalServices.of(library)
        .serviceFiles()
        .change(UsageHistory.FILE, _ -> UsageHistory.FORMAT.encode(old));
    checkIn(ANNA, "web");
    assertThat(history().subList(0, 399)).isEqualTo(old.subList(1, 400));
    assertThat(history()).hasSize(400);
    assertThat(history().getLast().storedBytes()).isGreaterThan(1 << 16);
  }

  @Test
  void resetsACorruptUsageHistory() throws IOException {
    checkIn(ANNA, "web");
    Path file = home.resolve("store/service/usage.json");
    Files.delete(file);
    Files.writeString(file, "damaged");
    assertThat(history()).isEmpty();
    library.gc(false, Progress.none());
    assertThat(history()).hasSize(1);
  }

  @Test
  void usersSeeTheirOwnActivityAndNoTotals() throws Exception {
    checkIn(ANNA, "web");
    checkIn(ADMINISTRATOR, "secret");
    library.describe("web", "<b>bold</b>");
    try (PageVisitor anna = new PageVisitor(library, ANNA);
        PageVisitor admin = new PageVisitor(library, ADMINISTRATOR)) {
      assertThat(dashboard(admin)).contains("128 KiB of data in 2 versions", "secret@1");
      assertThat(dashboard(anna)).contains("web@1").doesNotContain("protected", "free", "secret");
      assertThat(anna.page("/activity"))
          .containsSubsequence("&lt;b&gt;bold", "web@1")
          .doesNotContain("secret");
      assertThat(admin.page("/activity")).contains("href=\"/store\"").doesNotContain("/nodes");
    }
  }

  @Test
  void aNewDashboardHasNoEmptyPanelsAndListsACommitOnce() throws Exception {
    checkIn(ADMINISTRATOR, "base");
    try (LiveImages images = new LiveImages(library);
        PageVisitor admin = new PageVisitor(library, ADMINISTRATOR)) {
      images.create("vm", ImageReference.parse("base"), null, null);
      try (WritableDisk disk = images.open("vm")) {
        disk.write(0, new byte[] {1}, 0, 1);
      }
      images.commit("vm", "web", "tuned", Progress.none());
      assertThat(dashboard(admin))
          .contains("commit web@1", "from vm: tuned", "checkin base@1")
          .containsOnlyOnce("web@1")
          .doesNotContain("Nightly backups", "Running jobs", "Stored size", "Space savings");
      assertThat(admin.text("/activity")).containsOnlyOnce("web@1");
      assertThat(admin.text("/store")).contains("Space savings").doesNotContain("of data in");
    }
  }

  @Test
  void doesNotSuggestALoopbackAddressForOtherHosts() throws Exception {
    try (PageVisitor admin = new PageVisitor(library, ADMINISTRATOR)) {
      assertThat(admin.text("/backups"))
          .contains("Other hosts cannot use the loopback address")
          .doesNotContain("127.0.0.1");
      assertThat(admin.get("/backups", "X-Forwarded-Host", "images.test").body())
          .contains("any libvirt host", "intarsia login http://images.test");
    }
  }

  @Test
  void pagesOfferOnlyWhatTheUserMayDo() throws Exception {
    checkIn(ANNA, "web");
    library.remove(ImageReference.parse("web@1"), false);
    var readOnly =
        new Principal(ANNA.name(), Set.of(), false, new AtMost(AccessRight.READ, Set.of()));
    try (PageVisitor anna = new PageVisitor(library, ANNA);
        PageVisitor token = new PageVisitor(library, readOnly)) {
      assertThat(anna.page("/removed")).contains("/web/1/undelete");
      assertThat(token.page("/removed")).contains("web@1").doesNotContain("/web/1/undelete");
      assertThat(token.page("/upload")).contains("read-only").doesNotContain("\"/upload\"");
    }
  }

  @Test
  void servesOnlyMarkdownFilesInsideTheManual() throws Exception {
    Path docs = Files.createDirectories(home.resolve("share/doc/intarsia/docs"));
    Files.writeString(
        docs.resolve("README.md"), "## The `gc` command\n<script>\n\n![A picture](a.png)\n");
    Files.writeString(docs.resolve("notes.txt"), "text");
    Files.writeString(home.resolve("share/doc/other.md"), "text");
    System.setProperty("intarsia.launcher", home.resolve("bin/intarsia").toString());
    try (PageVisitor anna = new PageVisitor(library, ANNA)) {
      assertThat(anna.page("/manual/docs/README.md"))
          .contains("id=\"the-gc-command\"", "&lt;script")
          .doesNotContain("a.png");
      for (String path :
          List.of("docs/notes.txt", "docs/none.md", "..%2Fother.md", "%2E%2E/other.md")) {
        assertThat(anna.get("/manual/" + path).statusCode()).as(path).isIn(400, 404);
      }
    } finally {
      System.clearProperty("intarsia.launcher");
    }
  }

  @Test
  void theStorePageAccountsForEveryImage() throws Exception {
    for (int i = 0; i < 14; i++) {
      checkIn(ANNA, "image" + i);
    }
    try (PageVisitor admin = new PageVisitor(library, ADMINISTRATOR)) {
      String table = admin.text("/store").replaceAll(".*Shared Total|Removing an image.*", "");
      assertThat(table).contains("2 smaller images");
      List<Double> totals =
          Pattern.compile("([\\d.]+) (B|KiB|MiB) (?=image|2 smaller|Metadata|Stored|$)")
              .matcher(table)
              .results()
              .map(size ->
                  Double.parseDouble(size.group(1))
                      * Math.pow(1024, List.of("B", "KiB", "MiB").indexOf(size.group(2))))
              .toList();
      assertThat(totals).hasSize(15);
      assertThat(totals.stream().limit(14).mapToDouble(each -> each).sum())
          .isCloseTo(totals.getLast(), withinPercentage(5));
    }
  }
}
