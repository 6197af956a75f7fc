package io.intarsia.cli.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.transfer.PushVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code patch --save}: what applies to an image, who can change that, and how it travels. */
class SavedOptionsTest {
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);
  private static final Principal ADDER =
      new Principal("anna.test", Set.of(), true, new AtMost(AccessRight.WRITE, Set.of()));

  @TempDir Path home;

  @BeforeEach
  void createFamily() throws IOException {
    Files.write(home.resolve("disk"), new byte[4096]);
    run(
        "init",
        "--store ~/copy init",
        "add base",
        "add web --derived-from base",
        "add shop --derived-from web",
        "patch base --save --reject-findings high --test base-test");
  }

  private String[] words(String command) {
    return command.replace("add ", "checkin ~/disk ").replace("~", home.toString()).split(" ", -1);
  }

  private void run(String... commands) {
    Stream.of(commands).forEach(command -> Run.good(home, words(command)));
  }

  private Run attempt(String command) {
    return Run.at(home, words(command));
  }

  private String options(String arguments) {
    return Run.good(home, words("show " + arguments))
        .text()
        .lines()
        .filter(line -> line.contains("patch with"))
        .map(line -> line.replace("patch with", "").strip())
        .collect(Collectors.joining("; "));
  }

  private LocalServices open(String store) throws IOException {
    return LocalServices.of(Libraries.open(home.resolve(store)));
  }

  private static ImageOptions.Change set(Kind kind, String... values) {
    return new ImageOptions.Change(List.of(PatchOption.of(kind, values)), List.of(), null);
  }

  @Test
  void eachOptionComesFromTheNearestImageThatHasIt() {
    run("patch web --save --no-boot --exclude --firmware uefi", "rename base debian");
    assertThat(options("shop"))
        .isEqualTo(
            "--no-boot (from web); --firmware uefi (from web); --reject-findings HIGH (from debian)");
    run(
        "patch shop --save --test shop-test --reset reject-findings",
        "patch web --save --unset firmware");
    assertThat(options("shop")).isEqualTo("--test 'shop-test'; --reset reject-findings");
    assertThat(options("web"))
        .isEqualTo("--no-boot; --reject-findings HIGH (from debian); --exclude");

    run("patch web shop --save --unset all", "rebuild catalog", "verify");
    assertThat(options("shop"))
        .isEqualTo("--test 'base-test' (from debian); --reject-findings HIGH (from debian)");
    assertThat(attempt("log").text()).contains("test reject-findings");

    run("add other", "patch other --save --security", "patch web --save --inherit-from other");
    assertThat(options("shop")).isEqualTo("--security (from other)");
    assertThat(attempt("patch other --save --inherit-from shop").err()).contains("from itself");
  }

  @Test
  void savesTheContentsOfFilesAndRefusesWhatCannotBeSaved() throws IOException {
    Path file = Files.writeString(home.resolve("accepted"), "CVE-2030-1 # harmless\n");
    run("patch base --save --ignorefile ~/accepted");
    var shown = Run.json(home, "show", "web").get("patchOptions");
    assertThat(shown.at("/2/values/0").asString()).isEqualTo(Files.readString(file));
    assertThat(shown.at("/2/inheritedFrom").asString()).isEqualTo("base");
    assertThat(shown.toString()).doesNotContain("accepted");

    String before = options("base");
    assertThat(attempt("patch base --save --vex ~/accepted").err()).contains(file + ", line 1");
    Files.writeString(file, "CVE-2030-1\n".repeat(12_000));
    assertThat(attempt("patch base --save --ignorefile ~/accepted").err()).contains("128 KiB");
    assertThat(attempt("patch base --save --no-boot --advisories ~").err())
        .contains("--advisories cannot be combined with --save");
    assertThat(attempt("patch --all --save --no-boot").err()).contains("--all cannot");
    assertThat(attempt("patch base --exclude").err()).contains("require --save");
    assertThat(attempt("patch base --save").err()).contains("needs an option");
    assertThat(attempt("patch base typo --save --no-boot").err()).contains("typo");
    assertThat(options("base")).isEqualTo(before);
  }

  @Test
  void anAccountThatMayOnlyAddVersionsCannotWeakenTheGate() throws IOException {
    run("push web ~/copy", "--store ~/copy patch web --save --no-boot --reset reject-findings");
    run("--store ~/copy add web", "add lax", "patch lax --save --no-boot");
    String gate = options("web");
    try (LocalServices store = open(".intarsia");
        LocalServices copy = open("copy");
        LocalServices adder = store.forUser(ADDER)) {
      var unset = new ImageOptions.Change(List.of(), List.of(Kind.TEST), "lax");
      assertThatThrownBy(() -> adder.releases().saveOptions("web", unset))
          .isInstanceOf(NotAllowedException.class);
      assertThatThrownBy(() -> adder.rename("base", "old")).isInstanceOf(NotAllowedException.class);
      assertThatThrownBy(() -> adder.label("web", List.of(new ImageLabel("no-boot", "yes"))))
          .isInstanceOf(NotAllowedException.class);
      new PushVersion(copy.transfer(), adder.transfer(), Progress.none())
          .run(new ImageReference("web", 2), null);
      assertThat(store.versions("web")).hasSize(2);
      assertThat(options("web")).isEqualTo(gate);

      CheckInRequest fromLax =
          CheckInRequest.builder("web")
              .file(home.resolve("disk"))
              .derivedFrom(new ImageReference("lax", 1))
              .build();
      adder.checkIn(fromLax, Progress.none());
      assertThat(options("web")).isEqualTo(gate);

      run("remove web@1", "remove web@2", "remove web@3", "gc");
      adder.checkIn(fromLax, Progress.none());
      assertThat(options("web")).as("removed and added again").isEqualTo(gate);
    }
  }

  @Test
  void aHiddenBaseStillPassesItsOptionsOn() throws IOException {
    run("access base --revoke @everybody", "access web --grant anna.test:read");
    try (LocalServices store = open(".intarsia");
        LocalServices anna = store.forUser(ANNA)) {
      assertThat(anna.releases().options("web").entries())
          .hasSize(2)
          .allMatch(each -> each.isInherited() && each.from() == null);
      assertThatThrownBy(() -> anna.releases().options("base")).hasMessageContaining("no image");
      assertThatThrownBy(() -> anna.releases().saveOptions("web", set(Kind.TEST)))
          .isInstanceOf(NotAllowedException.class);
    }
  }

  @Test
  void aCommandKeepsTheTrustOfWhoeverSavedIt() throws IOException {
    run("access web --grant anna.test:write");
    try (LocalServices store = open(".intarsia");
        LocalServices copy = open("copy");
        LocalServices anna = store.forUser(ANNA)) {
      anna.releases().saveOptions("web", set(Kind.RUN, "harden"));
      run("patch web --save --security", "push shop ~/copy");
      ImageOptions inherited = store.releases().options("shop");
      assertThat(inherited.runTrust()).isEqualTo(VersionTrust.ofUser(ANNA.name()));
      assertThat(copy.releases().options("shop").runTrust().isUntrustedByAll()).isTrue();
      assertThat(inherited.overriddenBy(List.of(PatchOption.of(Kind.RUN, "mine"))).runTrust())
          .isEqualTo(VersionTrust.ADMINISTRATOR);
    }
  }

  @Test
  void aPushCarriesTheOptionsButKeepsThoseSavedAtTheDestination() {
    run("patch web --save --exclude", "push web ~/copy");
    assertThat(options("web --store ~/copy"))
        .isEqualTo("--test 'base-test'; --reject-findings HIGH; --exclude");

    run("--store ~/all init", "push --all ~/all", "patch base --save --unset test");
    assertThat(options("shop --store ~/all")).startsWith("--test 'base-test' (from base)");
    run("push --all ~/all");
    assertThat(options("web --store ~/all")).isEqualTo(options("web"));

    run("push web ~/copy");
    assertThat(options("web --store ~/copy")).isEqualTo("--reject-findings HIGH; --exclude");
    run("patch base --save --firmware bios", "push web ~/copy");
    assertThat(attempt("--store ~/all push web ~/copy").err()).contains("are newer");

    run("--store ~/copy patch web --save --test stricter", "patch web --save --no-boot");
    assertThat(attempt("push web ~/copy").err()).contains("were saved there");
    assertThat(options("web --store ~/copy")).startsWith("--test 'stricter'; --firmware bios");
  }
}
