package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.PatchOption;
import io.intarsia.interop.Cli;
import io.intarsia.interop.GapChannels;
import io.intarsia.interop.Kernel;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.status.ImageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code patch} on small systems, with their real package manager. */
@Tag("root")
@Tag("slow")
class PatchCommandTest {
  private static final String ADVISORY =
      """
      {"id": "TEST-%2$s", "affected": [{"package": {"ecosystem": "%1$s", "name": "%2$s"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "%3$s"}]}]}]}
      """;

  private final Path store;
  private final Cli cli;
  private final AptMirror mirror;
  private final Path advisories;

  PatchCommandTest(@TempDir Path directory) throws IOException {
    store = directory.resolve("store");
    cli = Cli.create(store);
    mirror = new AptMirror(directory);
    advisories = Files.createDirectory(directory.resolve("osv"));
    Files.writeString(advisories.resolve("1.json"), ADVISORY.formatted("Debian:12", "linux", "10"));
    Files.writeString(advisories.resolve("2.json"), ADVISORY.formatted("npm", "demo", "2.0.0"));
  }

  @BeforeEach
  void requireRoot() {
    Kernel.required();
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  private Cli.Outcome run(Cli store, String options) {
    String words =
        "--json patch --advisories %s --allow-address %s %s"
            .formatted(advisories, mirror.address(), options);
    return store.run((Object[]) words.split(" ", -1));
  }

  private JsonNode patch(int status, String options, String... results) {
    Cli.Outcome outcome = run(cli, options);
    JsonNode outcomes = JsonMapper.shared().readTree(outcome.out());
    assertThat(outcomes.valueStream().map(each -> each.get("result").asString()))
        .as("%s%n%s", outcomes, outcome.err())
        .containsExactly(results);
    assertThat(outcome.status()).isEqualTo(status);
    return outcomes;
  }

  @Test
  void aFileThatTheBaseDeletedStaysDeletedWhenTheImageIsUpdatedAlone() {
    mirror.publishWith("echo 1 >opt/setuid", "app", "1");
    cli.good("checkin", mirror.disk("base", "rm opt/setuid", "app_1"), "base");
    cli.good("edit", "base", "--as", "web", "--", "touch", "etc/web");
    mirror.publishWith("echo 2 >opt/setuid", "app", "2");
    patch(0, "--derived-from base --no-boot", "released", "released");
    String list = ":/var/lib/dpkg/info/app.list";
    assertThat(new String(cli.good("cat", "web" + list), UTF_8).lines())
        .containsExactlyInAnyOrderElementsOf(
            new String(cli.good("cat", "base" + list), UTF_8).lines().toList());

    mirror.publishWith("echo 3 >opt/setuid", "app", "3");
    patch(0, "web --no-boot", "released");
    assertThat(cli.good("ls", "web:/opt")).asString().contains("app").doesNotContain("setuid");
    assertThat(AptMirror.installed(cli, "web")).contains("app 3");
  }

  @Test
  void runReappliesASettingThatAnUpdateUndoes() {
    String reset = "printf '#!/bin/sh\\necho open >/etc/mode\\n' >DEBIAN/postinst";
    mirror.publish("app", "1");
    cli.good("checkin", mirror.disk("base", "echo open >etc/mode", "app_1"), "base");
    cli.good("edit", "base", "--", "sh", "-c", "echo closed >etc/mode");
    cli.good("edit", "base", "--as", "web", "--", "touch", "etc/web");
    mirror.publishWith(reset + "; chmod +x DEBIAN/postinst", "app", "2");
    String options = "--derived-from base --no-boot --run ";

    assertThat(patch(1, options + "false", "rejected", "blocked").at("/0/reason").asString())
        .contains("--run failed with exit status 1");
    assertThat(patch(1, options + "true", "rejected", "blocked").at("/0/reason").asString())
        .contains("conflicts in /etc/mode");
    String harden = options + "echo\tclosed>/etc/mode;cat\t/proc/sys/kernel/random/uuid>/etc/seal";
    patch(0, harden, "released", "released");
    patch(0, harden, "current", "current");

    mirror.publish("app", "3");
    patch(0, harden, "released", "released");
    assertThat(cli.good("cat", "web:/etc/mode")).asString().isEqualTo("closed\n");
    assertThat(cli.good("cat", "web:/etc/seal")).isNotEqualTo(cli.good("cat", "base:/etc/seal"));
  }

  @Test
  void savedOptionsServeAllImagesAndKeepAnotherUsersCommandOffTheHost() throws IOException {
    mirror.publish("app", "1");
    String finding =
        "mkdir -p srv/node_modules/demo; echo '{\"name\": \"demo\", \"version\": \"1.0.0\"}'"
            + " >srv/node_modules/demo/package.json";
    cli.good("checkin", mirror.disk("base", finding, "app_1"), "base");
    cli.good("checkin", Files.write(store.resolveSibling("data"), new byte[4096]), "data");
    cli.good("patch", "base", "--save", "--no-boot", "--reject-findings", "unknown");
    mirror.publish("app", "2");
    patch(1, "--all", "rejected", "unsupported");

    Path accepted = Files.writeString(store.resolveSibling("accepted"), "TEST-demo");
    cli.good("patch", "base", "--save", "--ignorefile", accepted);
    Files.delete(accepted);
    cli.good("patch", "data", "--save", "--exclude");
    patch(0, "--all", "released");

    cli.good("access", "base", "--grant", "anna.test:write");
    try (LocalServices library = LocalServices.of(Libraries.open(store));
        LocalServices anna = library.forUser(new Principal("anna.test", Set.of(), false))) {
      var run = PatchOption.of(PatchOption.Kind.RUN, "touch /etc/anna");
      anna.releases().saveOptions("base", new ImageOptions.Change(List.of(run), List.of(), null));
    }
    mirror.publish("app", "3");
    assertThat(patch(1, "--all --backend host", "failed").at("/0/reason").asString())
        .contains("the host's kernel must not open", "the user anna.test");
  }

  @Test
  void takesAFamilyThroughAKernelUpdateAndPairedPackages() {
    for (int version = 1; version <= 2; version++) {
      mirror.publishKernel(8 + version);
      mirror.publish("ssl", "" + version);
      mirror.publish("ssl-dev", "" + version, "Depends: ssl (= " + version + ")");
    }
    String packages = "ssl_1 linux-image-amd64_9 linux-image-6.1.0-9-amd64_9";
    String application =
        "mkdir -p srv/node_modules/demo; echo '{\"name\": \"demo\", \"version\": \"1.0.0\"}'"
            + " >srv/node_modules/demo/package.json";
    cli.good("checkin", mirror.disk("base", "", packages), "base");
    cli.good(
        "checkin",
        mirror.disk("web", application, packages, "ssl-dev_1"),
        "web",
        "--derived-from",
        "base");

    JsonNode strict =
        patch(1, "--derived-from base --no-boot --reject-findings unknown", "released", "rejected");
    assertThat(strict.at("/0/scanBefore/fixable").asInt()).isPositive();
    assertThat(strict.at("/0/scanAfter/fixable").asInt()).isZero();
    assertThat(strict.at("/1/reason").asString()).contains("TEST-demo");
    JsonNode evidence = cli.json("show", "base@2", "--attempt", "latest").get("evidence");
    assertThat(evidence.get("packages").toString())
        .contains("{\"name\":\"ssl\",\"from\":\"1\",\"to\":\"2\"}");
    assertThat(evidence.get("fixed")).isNotEmpty();
    assertThat(cli.json("show", "web", "--attempt", "latest").at("/evidence/output").asString())
        .as("of the rebase")
        .contains("Setting up ssl (2)");

    assertThat(patch(0, "web --no-boot --retry", "released").at("/0/scanAfter/fixable").asInt())
        .isEqualTo(1);
    assertThat(AptMirror.installed(cli, "web"))
        .contains("ssl 2", "ssl-dev 2", "linux-image-amd64 10")
        .noneMatch(each -> each.contains("6.1.0-9"));
    assertThat(cli.json("versions", "web")).hasSize(2);

    assertThat(cli.run("default", "base@1").err()).contains("--retry");
    assertThat(
            cli.run(
                    "patch",
                    "base",
                    "--advisories",
                    advisories,
                    "--allow-address",
                    mirror.address())
                .out())
        .asString()
        .contains("--retry")
        .doesNotContain("->");
  }

  @Test
  void theReasonNamesThePackageTheCauseAndTheRemedy() {
    String fails =
        "printf '#!/bin/sh\\necho no licence; exit 1' >DEBIAN/postinst; chmod +x DEBIAN/postinst";
    mirror.publish("agent", "1");
    mirror.publishWith(fails, "agent", "2");
    for (int i = 1; i <= 4; i++) { // their errors follow the real one
      mirror.publish("plugin" + i, "1");
      mirror.publish("plugin" + i, "2", "Depends: agent (= 2)");
    }
    cli.good(
        "checkin",
        mirror.disk("app", "", "agent_1 plugin1_1 plugin2_1 plugin3_1 plugin4_1"),
        "app");
    assertThat(patch(1, "app --no-boot", "rejected").at("/0/reason").asString())
        .startsWith(
            "the update of agent failed: no licence; to leave it out, run 'intarsia edit app"
                + " --test-boot --chroot -- apt-mark hold agent'; an outage may be the cause")
        .endsWith("; for the log, run 'intarsia show app --attempt latest'");
    assertThat(cli.good("show", "app", "--attempt", "latest"))
        .asString()
        .contains("Unpacking plugin1", "no licence");

    mirror.publish("big", "1");
    mirror.publishWith("yes | head -c 20M >opt/data", "big", "2");
    String fills = "yes | head -c $((42 - $(du -sm . | cut -f1)))M >filler";
    cli.good("checkin", mirror.disk("base", "", "big_1"), "base");
    cli.good("checkin", mirror.disk("web", fills, "big_1"), "web", "--derived-from", "base");
    assertThat(patch(1, "base web --no-boot", "released", "rejected").at("/1/reason").asString())
        .isEqualTo(
            "the update of big failed: the image's file system / is full; make room with 'intarsia"
                + " edit web --grow +1G'; for the log, run 'intarsia show web --attempt latest'");
  }

  @Test
  void anotherValueOfAVariableOrBindIsANewAttempt() throws IOException {
    String script = "printf '#!/bin/sh\\ntest $A$(cat /run/b) = YY' >DEBIAN/postinst";
    mirror.publish("app", "1");
    mirror.publishWith(script + "; chmod +x DEBIAN/postinst", "app", "2");
    cli.good("checkin", mirror.disk("app", "", "app_1"), "app");
    Path bound = Files.writeString(store.resolveSibling("bound"), "N");
    String options = "app --no-boot --bind " + bound + ":/run/b --env A=";
    String repeat = "an earlier run";
    patch(1, options + "N", "rejected");
    assertThat(patch(1, options + "N", "rejected").at("/0/reason").asString()).contains(repeat);
    assertThat(patch(1, options + "Y", "rejected").at("/0/reason").asString())
        .doesNotContain(repeat);
    Files.writeString(bound, "Y");
    patch(0, options + "Y", "released");
  }

  @Test
  void theEvidenceListsANewDefaultConfiguration() {
    String conffile = "mkdir -p etc; echo /etc/app.conf >DEBIAN/conffiles; echo >etc/app.conf ";
    mirror.publishWith(conffile + "1", "app", "1");
    mirror.publishWith(conffile + "2", "app", "2");
    cli.good("checkin", mirror.disk("app", "", "app_1"), "app");
    cli.good("edit", "app", "--", "sh", "-c", "echo mine >etc/app.conf");
    patch(0, "app --no-boot", "released");
    assertThat(cli.json("show", "app", "--attempt", "latest").at("/evidence/newDefaults"))
        .map(JsonNode::asString)
        .containsExactly("/etc/app.conf.dpkg-dist");
  }

  @Test
  void aDistributionWithoutAFeedIsReleasedWithAGap() {
    mirror.publish("app", "1");
    mirror.publish("app", "2");
    String mint = "printf 'ID=linuxmint\\nNAME=Mint\\nVERSION_ID=22\\n' >etc/os-release";
    cli.good("checkin", mirror.disk("mint", mint, "app_1"), "mint");
    String words =
        "patch mint --no-boot --reject-findings unknown --advisories %s --allow-address %s"
            .formatted(advisories, mirror.address());
    Cli.Outcome outcome = cli.run((Object[]) words.split(" ", -1));
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(5);
    assertThat(outcome.err()).contains("no feed exists", "the line linuxmint:22");
    assertThat(AptMirror.installed(cli, "mint")).containsExactly("app 2");
    assertThat(
            patch(0, "mint --no-boot --allow-incomplete=linuxmint:22", "current")
                .at("/0/gaps/0/kind")
                .asString())
        .isEqualTo("no-feed");
  }

  @Test
  void updatesThatAreLeftOutAreGapsUntilTheyAreAccepted() throws IOException {
    for (String name : List.of("app", "lib", "tool")) {
      mirror.publish(name, "1");
      mirror.publish(name, "2", name.equals("tool") ? "Depends: absent" : "Section: misc");
    }
    cli.good("checkin", mirror.disk("base", "", "app_1 lib_1 tool_1"), "base");
    cli.good("checkin", mirror.disk("by-hand", "", "app_1 lib_2 tool_1"), "base");
    cli.good("default", "base@1");
    String withdrawn = "--allow-incomplete='lib 2'";
    String keptBack = "--allow-incomplete=tool";

    try (GapChannels channels = new GapChannels(cli)) {
      for (Cli each : channels.commandLines()) {
        Cli.Outcome outcome = run(each, "base --no-boot");
        GapChannels.assertOpen(outcome, GapKind.WITHDRAWN, "lib 2", withdrawn);
        GapChannels.assertOpen(outcome, GapKind.KEPT_BACK, "tool", keptBack);
        assertThat(channels.alerts()).contains(withdrawn, keptBack);
        mirror.publish("app", each == cli ? "3" : "4");
      }
      cli.good(
          "patch",
          "base",
          "--no-boot",
          "--advisories",
          advisories,
          "--allow-address",
          mirror.address(),
          "--allow-incomplete=lib 2",
          keptBack);
      assertThat(channels.alerts()).doesNotContain("--allow-incomplete");
    }
    assertThat(AptMirror.installed(cli, "base")).containsExactly("app 4", "lib 1", "tool 1");
  }

  @Test
  void releasesNothingThatDoesNotBootOrWasWithdrawn() throws IOException {
    mirror.publish("app", "1");
    mirror.publish("app", "2");
    cli.good("checkin", mirror.disk("base", "", "app_1"), "base");
    cli.good("checkin", mirror.disk("by-hand", "", "app_2"), "base");
    cli.good("default", "base@1");
    patch(1, "base", "withdrawn");

    mirror.publish("app", "3");
    assertThat(patch(1, "base", "rejected").at("/0/boot/result").asString()).isEqualTo("failed");
    mirror.close();
    assertThat(patch(5, "base", "incomplete").at("/0/notUpdated/0/cause").asString())
        .isEqualTo("unreachable");
    String name = cli.json("show", "base").at("/status/notUpdated/0/name").asString();
    assertThat(name).contains(mirror.address());
    String acceptance = "--allow-incomplete=" + name;
    try (GapChannels channels = new GapChannels(cli)) {
      GapChannels.assertOpen(run(channels.remote(), "base"), GapKind.UNREACHABLE, name, acceptance);
      assertThat(channels.alerts()).contains(acceptance);
      patch(0, "base " + acceptance, "current");
      assertThat(channels.alerts()).doesNotContain(acceptance);
    }
    assertThat(cli.json("show", "base").get("version").asInt()).isEqualTo(1);
  }
}
