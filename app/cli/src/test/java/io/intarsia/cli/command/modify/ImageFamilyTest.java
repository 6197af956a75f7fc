package io.intarsia.cli.command.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Warnings that protect base images and the images derived from them. */
@Tag("slow")
class ImageFamilyTest {
  private static final String NEEDED = "base@1 is needed to rebase web;";
  private static final String SPARED = "base@1 is kept because it is needed to rebase web";

  @TempDir Path home;
  private final Random random = new Random(1);

  @BeforeEach
  void deriveAnImageAndUpdateItsBase() throws IOException {
    checkIn("base");
    checkIn("web --derived-from base@1");
    checkIn("base");
  }

  private void checkIn(String words) throws IOException {
    byte[] disk = new byte[1 << 16];
    random.nextBytes(disk);
    assertThat(warnings("checkin " + Files.write(home.resolve("disk"), disk) + " " + words))
        .isEmpty();
  }

  /** Runs a command, and returns the warnings in its JSON document. */
  private String warnings(String words) {
    return Run.json(home, words.split(" ", -1)).path("warnings").toString();
  }

  private Library open() throws IOException {
    return Libraries.open(home.resolve(".intarsia"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "remove base --keep-last 1",
        "remove base --keep-last 1 --by-arrival",
        "expire --keep-last 1"
      })
  void retentionSparesABaseWhileItIsNeeded(String words) throws IOException {
    assertThat(warnings(words + " --dry-run")).contains(SPARED);
    assertThat(warnings(words)).containsOnlyOnce(SPARED);
    assertThat(Run.json(home, "versions", "base")).hasSize(2);

    checkIn("web --derived-from base@2");
    assertThat(warnings(words)).isEmpty();
    assertThat(Run.json(home, "versions", "base")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"remove base@1", "remove base@1 --purge", "remove base --all"})
  void removalWarnsOfANeededBaseAndCanBeUndone(String words) {
    Run.good(home, "config", "gc.auto", "1");
    assertThat(warnings(words + " --dry-run")).contains(NEEDED, "rebase first");
    assertThat(warnings(words)).containsOnlyOnce("is needed").contains(NEEDED, "undelete base@1");
    Run.good(home, "undelete", "base@1");
  }

  @Test
  void onlyTheNearestBaseOfACurrentVersionIsNeeded() throws IOException {
    checkIn("web");
    checkIn("shop --derived-from web@2");
    assertThat(warnings("remove base@1 --dry-run")).contains(NEEDED);
    assertThat(warnings("remove base@2 --dry-run")).isEmpty();
    assertThat(warnings("remove web@1")).isEmpty();
    assertThat(warnings("remove base@1 --dry-run")).contains(NEEDED);

    checkIn("web --derived-from base@2");
    assertThat(warnings("remove base@1 --dry-run")).isEmpty();
    Run.good(home, "default", "web@2");
    assertThat(warnings("remove base --all --dry-run")).contains(NEEDED, "base@2 is needed");

    assertThat(warnings("remove web --all")).contains("web@2 is needed to rebase shop;");
    assertThat(warnings("remove base@1 --dry-run")).contains("to rebase shop;");
  }

  @Test
  void warningsReachTheClientOfAServer() {
    String socket = home.resolve("socket").toString();
    List<String> received = new ArrayList<>();
    Runnable client =
        () -> {
          received.add(warnings("--store unix:" + socket + " expire --keep-last 1 --dry-run"));
          received.add(warnings("--store unix:" + socket + " remove base --keep-last 1"));
        };
    Run.serving(home, client, "serve", "--socket", socket);
    assertThat(received).hasSize(2).allMatch(text -> text.contains(SPARED));
  }

  @Test
  void theRemovalPageNamesOnlyReadableImages() throws Exception {
    checkIn("secret --derived-from base@1");
    Principal anna = new Principal("anna.test", Set.of(), false);
    try (Library library = open();
        PageVisitor visitor = new PageVisitor(library, anna)) {
      library.changeAccess("base", List.of(new AccessGrant(anna.name(), AccessRight.ADMIN)));
      library.changeAccess("web", List.of(new AccessGrant(anna.name(), AccessRight.READ)));
      assertThat(visitor.text("/images/base/1/remove"))
          .contains("cannot be rebased", " web ", "an image that you cannot read")
          .doesNotContain("secret");
      assertThat(visitor.text("/images/base/2/remove")).doesNotContain("cannot be rebased");
    }
  }

  @Test
  void anImageWaitsForItsParentAndLearnsOfAWithdrawnBase() throws IOException {
    checkIn("shop --derived-from web");
    assertThat(Run.good(home, "outdated", "shop").text())
        .contains("waits for web")
        .doesNotContain("base@");
    assertThat(Run.at(home, "outdated", "shop", "--exit-code", "4").status()).isEqualTo(4);
    assertThat(Run.at(home, "outdated", "shpo", "--exit-code", "4").status()).isEqualTo(1);
    Run.good(home, "outdated", "base", "--exit-code", "4");

    checkIn("web --derived-from base@2");
    assertThat(Run.good(home, "outdated").text())
        .containsPattern("shop@1 +web@1 +web@2")
        .doesNotContain("waits");
    checkIn("shop --derived-from web@2");
    Run.good(home, "default", "base@1");
    assertThat(Run.json(home, "outdated").findValuesAsString("withdrawn"))
        .containsExactly("base@2", "base@2");
  }

  @Test
  void aBaseVersionWithTheSameBytesMakesNothingOutdated() throws IOException {
    Path same = Files.copy(home.resolve("disk"), home.resolve("same"));
    checkIn("web --derived-from base@2");
    checkIn("shop --derived-from web");
    DiskScript.run(home, "qemu-img convert -O qcow2 same same.qcow2");
    for (String source : List.of(same.toString(), same + ".qcow2 --keep-file")) {
      warnings("checkin " + source + " base");
      assertThat(Run.json(home, "outdated")).isEmpty();
    }
    checkIn("base");
    assertThat(Run.json(home, "outdated")).hasSize(2);
  }

  @Test
  void nobodyIsToldToRebasePastAHiddenParent() throws Exception {
    checkIn("secret --derived-from base@1");
    checkIn("shop --derived-from secret");
    checkIn("shop");
    Run.good(home, "access", "base", "--grant", "anna.test:read");
    Run.good(home, "access", "shop", "--owner", "anna.test");
    try (Library library = open();
        PageVisitor visitor =
            new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      for (String page : List.of("/", "/outdated", "/feed")) {
        assertThat(visitor.text(page))
            .containsIgnoringCase("through an image that you cannot read")
            .doesNotContain("secret", "intarsia rebase");
      }
      String store = "--store=" + visitor.url();
      assertThat(Run.good(home, store, "outdated").text())
          .contains("waits for an image that you cannot read");
      Run rebase = Run.at(home, store, "rebase", "--derived-from", "base");
      assertThat(rebase.status()).isEqualTo(1);
      assertThat(rebase.err()).contains("shop@2 was not rebased: you cannot read");

      Run.good(home, "remove", "secret", "--all");
      assertThat(visitor.text("/outdated")).contains("rebase shop --onto base@2");
    }
  }

  @Test
  void aHiddenBaseDoesNotPassAsUpToDate() throws Exception {
    checkIn("shop --derived-from web");
    Run.good(home, "access", "web", "--owner", "anna.test");
    Run.good(home, "access", "shop", "--owner", "anna.test");
    try (Library library = open();
        PageVisitor visitor =
            new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      String store = "--store=" + visitor.url();
      Run direct = Run.at(home, store, "outdated", "web", "--exit-code", "4");
      assertThat(direct.status()).as(direct.err()).isEqualTo(5);
      assertThat(Run.expecting(5, home, store, "outdated", "web").err())
          .contains("--allow-incomplete=base");
      Run.good(home, store, "outdated", "web", "--allow-incomplete=base");
      assertThat(Run.good(home, store, "outdated", "shop", "--exit-code", "4").err())
          .contains("'shop' is derived from an image that you cannot read");
      Run rebase = Run.at(home, store, "rebase", "--derived-from", "base");
      assertThat(rebase.status()).isEqualTo(1);
      assertThat(rebase.err()).contains("there is no image 'base'");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop web base base@1",
        "base@1 shop base web",
        "shop base@1 web base",
        "web shop base@1 base"
      })
  void provenanceDoesNotDependOnTheOrderOfPulls(String order) throws IOException {
    checkIn("shop --derived-from web");
    String job = home.resolve("job").toString();
    Run.good(home, "--store", job, "init");
    for (String version : order.split(" ", -1)) {
      Run.good(home, "--store", job, "pull", version, home.resolve(".intarsia").toString());
    }
    assertThat(Run.json(home, "--store", job, "outdated")).isEqualTo(Run.json(home, "outdated"));
    assertThat(Run.good(home, "--store", job, "provenance", "shop").text())
        .containsSubsequence("base@1", "web@1", "shop@1");
    assertThat(Run.json(home, "--store", job, "show", "shop").findValuesAsString("derivedFrom"))
        .containsExactly("web@1");
    try (Library library = Libraries.open(Path.of(job))) {
      assertThat(library.ancestors(ImageReference.parse("shop")))
          .map(String::valueOf)
          .containsExactly("web@1", "base@1");
    }
  }
}
