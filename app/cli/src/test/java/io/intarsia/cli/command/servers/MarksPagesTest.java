package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.Boot;
import io.intarsia.catalog.VersionStatus.Fixable;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The marks in the image list, on an image's page and in the family tree. */
@Tag("slow")
@Timeout(300)
class MarksPagesTest {
  private static final Principal ADMINISTRATOR = new Principal("boss.test", Set.of(), true);
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);
  private static final Pattern MARK =
      Pattern.compile("<a class=\"mark [^>]*href=\"([^\"]*)\">([^<]*)");

  @TempDir Path home;
  private LocalServices library;
  private PageVisitor admin;

  /** base has a new release, web's update was rejected, and shop was never scanned. */
  @BeforeEach
  void createFamily() throws IOException {
    DiskScript.run(
        home,
        """
        mkdir -p t/var/lib/dpkg
        for v in 1 2; do
          for p in a b $([ $v = 1 ] || echo c); do
            printf 'Package: %s\\nStatus: install ok installed\\nVersion: %s\\nArchitecture: all\\n\\n' $p $v
          done >t/var/lib/dpkg/status
          mke2fs -q -t ext4 -d t $v.raw 2M >/dev/null
        done
        """);
    run(
        "init",
        "checkin ~/1.raw base",
        "checkin ~/1.raw web --derived-from base",
        "checkin ~/1.raw shop --derived-from web",
        "checkin ~/2.raw base --message " + "x".repeat(300),
        "checkin ~/2.raw web --derived-from base --keep-default");
    library = LocalServices.of(Libraries.open(home.resolve(".intarsia")));
    record("base@2", scan(new Fixable(0, 0, 0, 0, 0)));
    record(
        "base@2",
        VersionStatus.of(new Boot(Boot.Result.PASSED, "login prompt", true, List.of(), null)));
    record("web@1", scan(new Fixable(1, 2, 3, 4, 0)));
    record("web@2", VersionStatus.of(ReleaseState.REJECTED, "<nginx> failed to start"));
    admin = new PageVisitor(library, ADMINISTRATOR);
  }

  @AfterEach
  void close() throws IOException {
    admin.close();
    library.close();
  }

  private void run(String... commands) {
    Stream.of(commands)
        .forEach(command -> Run.good(home, command.replace("~", home.toString()).split(" ", -1)));
  }

  private static VersionStatus scan(Fixable fixable) {
    return VersionStatus.of(new VersionStatus.Scan(true, 50, fixable, null));
  }

  private void record(String version, VersionStatus change) throws IOException {
    library.releases().record(ImageReference.parse(version), change);
  }

  private static List<String> marks(PageVisitor visitor, String address) throws Exception {
    return MARK.matcher(visitor.page(address))
        .results()
        .map(each -> each.group(1) + " " + each.group(2))
        .toList();
  }

  private static List<String> listed(PageVisitor visitor, String query) throws Exception {
    return Pattern.compile("class=\"name\"><a href=\"/images/(\\w+)\"")
        .matcher(visitor.page("/images?" + query))
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  @Test
  void anImagesPageListsItsSavedOptionsAndTheirOrigin() throws Exception {
    Files.writeString(home.resolve("accepted"), "CVE-2030-1 # <harmless>");
    run("patch base --save --ignorefile ~/accepted", "patch web --save --test <check>");
    assertThat(admin.page("/images/web"))
        .containsSubsequence(
            "id=\"patch-options\"",
            "&lt;check&gt;",
            "--ignorefile",
            "\"/images/base\"",
            "CVE-2030-1 # &lt;harmless&gt;");
  }

  @Test
  void theListAndTheTreeLinkTheSameMarksToTheirDetails() throws Exception {
    List<String> marks = marks(admin, "/images");
    assertThat(marks)
        .containsExactly(
            "/images/base#boot boots",
            "/images/shop#outdated outdated",
            "/images/shop#scan not scanned",
            "/images/web#state-2 update rejected",
            "/images/web#outdated outdated",
            "/images/web#scan 10 fixable: 1 critical, 2 high",
            "/images/web#pin pinned");
    List<String> tree = marks(admin, "/provenance/base/default");
    assertThat(tree).containsAll(marks).contains("/images/web/2#state-2 rejected");
    for (String mark : tree) {
      String[] link = mark.split("[# ]", 3);
      assertThat(admin.page(link[0])).containsSubsequence("id=\"" + link[1] + "\"", link[2]);
    }
    assertThat(admin.text("/images/web"))
        .containsSubsequence(
            "web@2 was rejected, because &lt;nginx&gt; failed to start",
            "run web@2",
            "base@2 is newer",
            "Fixable: 1 critical, 2 high, 3 medium, 4 low.",
            "scan web@1 --ignore-unfixed",
            "Download");
  }

  @Test
  void theDashboardCountsTheMarksAndTheListFiltersByThem() throws Exception {
    assertThat(admin.text("/"))
        .contains(
            "fixable findings 1 critical 1 high 1 outdated 2 rejected 1 pinned 1 not scanned 1 boots 1");
    assertThat(admin.page("/metrics"))
        .contains(
            "intarsia_marked_images{mark=\"critical\"} 1.0",
            "intarsia_marked_images{mark=\"outdated\"} 2.0");
    assertThat(listed(admin, "mark=outdated")).containsExactly("shop", "web");
    assertThat(listed(admin, "mark=outdated&sort=state")).containsExactly("web", "shop");
    assertThat(listed(admin, "mark=rejected")).containsExactly("web");
    assertThat(admin.get("/images?mark=none").statusCode()).isEqualTo(400);
    assertThat(listed(admin, "mark=not-scanned")).containsExactly("shop");
    record("shop@1", scan(new Fixable(0, 0, 0, 0, 0)));
    assertThat(listed(admin, "mark=not-scanned")).isEmpty();
  }

  @Test
  void aVersionsRowSaysWhatChanged() throws Exception {
    while (admin.get("/images/base").headers().firstValue("Refresh").isPresent()) {
      assertThat(admin.page("/images/base")).contains("Version");
    }
    assertThat(admin.text("/images/base"))
        .contains("2 packages upgraded, 1 added since base@1", " " + "x".repeat(80) + "… ");
    assertThat(admin.text("/images/base/2")).contains("x".repeat(300));
  }

  @Test
  void afterARollbackOnlyARetryIsOfferedToInstallTheUpdate() throws Exception {
    record("base@1", scan(new Fixable(1, 0, 0, 0, 0)));
    record(
        "base@1",
        VersionStatus.of(new Boot(Boot.Result.PASSED, "login prompt", false, List.of(), null)));
    run("default base@1");
    record(
        "base@1",
        VersionStatus.of(new VersionStatus.PatchProblem("it was withdrawn", List.of(), null)));
    assertThat(admin.text("/images/base"))
        .contains("patch base --retry", "the state of its services is unknown")
        .doesNotContain("To install the updates");
  }

  @Test
  void marksRevealNothingOfUnreadableImages() throws Exception {
    record(
        "web@1",
        VersionStatus.of(new VersionStatus.PatchProblem("cannot read base@2", List.of(), null)));
    try (PageVisitor anna = new PageVisitor(library, ANNA)) {
      assertThat(marks(anna, "/images")).isEmpty();
      run("access web --grant anna.test:read");
      assertThat(marks(anna, "/images"))
          .noneMatch(mark -> mark.contains("outdated"))
          .anyMatch(mark -> mark.endsWith("not patched"));
      for (String page : List.of("/", "/images", "/images/web", "/provenance/web/1")) {
        assertThat(anna.text(page)).as(page).doesNotContain("web@2", "update rejected", "nginx");
      }
      run("access web --grant anna.test:write");
      for (String page :
          List.of("/", "/images", "/images/web", "/images/web/2", "/provenance/web/1")) {
        assertThat(anna.text(page))
            .as(page)
            .doesNotContain("base@", "shop", "outdated", "other image");
      }
    }
    assertThat(admin.text("/images/web")).contains("cannot read base@2");
  }

  @Test
  void theCloudsMarkAndItsPermissionsFollowChangesWithoutARecord() throws Exception {
    library.cloudImages().start();
    run("access base --grant @everybody:read");
    String id = library.inspection().cloudVersions("base").getLast().id();
    try (PageVisitor anna = new PageVisitor(library, ANNA)) {
      assertThat(marks(anna, "/images")).contains("/images/base#cloud cloud: public");
      assertThat(listed(admin, "mark=cloud")).containsExactly("base");
      library.cloudImages().amend(id, image -> image.showing(Map.of("status", "deactivated")));
      assertThat(listed(admin, "mark=cloud")).isEmpty();
      assertThat(marks(anna, "/images")).noneMatch(mark -> mark.matches(".*(cloud|boots).*"));
    }
  }
}
