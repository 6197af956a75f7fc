package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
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

/** Counts what {@code patch} fetches and mounts for several images. */
@Tag("root")
@Tag("slow")
class SharedUpdatesTest {
  private static final String ADVISORY =
      """
      {"id": "TEST-1", "affected": [{"package": {"ecosystem": "Debian:12", "name": "%s"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}]}]}]}
      """;

  private final Path directory;
  private final Cli cli;
  private final AptMirror mirror;
  private final Path advisory;

  private record Run(JsonNode outcomes, long mounts, List<String> requests) {}

  SharedUpdatesTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    cli = Cli.create(directory.resolve("store"));
    mirror = new AptMirror(directory);
    advisory = Files.createDirectory(directory.resolve("osv")).resolve("1.json");
    Files.writeString(advisory, ADVISORY.formatted("absent"));
    mirror.publish("app", "1");
  }

  @BeforeEach
  void requireRoot() {
    Kernel.required();
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  private Run patch(Cli store, String options, String... results) {
    String words =
        "--json patch --no-boot --advisories %s --allow-address %s %s"
            .formatted(advisory, mirror.address(), options);
    Cli.Outcome outcome = store.run((Object[]) words.split(" ", -1));
    JsonNode outcomes = JsonMapper.shared().readTree(outcome.out());
    assertThat(outcomes.valueStream().map(each -> each.get("result").asString()))
        .as("%s%n%s", outcomes, outcome.err())
        .containsExactly(results);
    long mounts = outcome.err().lines().filter(line -> line.contains("opening ")).count();
    return new Run(outcomes, mounts, mirror.takeRequests());
  }

  @Test
  void aRunFetchesEachFileOnceAndAnIdleNightMountsNothing() throws IOException {
    mirror.publish("app-dev", "1", "Depends: app (= 1)");
    List<String> images = List.of("base", "other", "web", "shop");
    Cli alone = Cli.create(directory.resolve("alone"));
    for (String image : images) {
      boolean isDerived = images.indexOf(image) > 1;
      String name = "echo 127.0.1.1 %s >etc/hosts".formatted(image);
      Path disk = mirror.disk(image, name, isDerived ? "app_1 app-dev_1" : "app_1");
      String words = "checkin " + disk + " " + image + (isDerived ? " --derived-from base" : "");
      List.of(cli, alone).forEach(store -> store.good((Object[]) words.split(" ", -1)));
    }
    String script = "printf '#!/bin/sh\\ncat /etc/hosts >/opt/built' >DEBIAN/postinst";
    mirror.publishWith(script + "; chmod +x DEBIAN/postinst", "app", "2");
    mirror.publish("app-dev", "2", "Depends: app (= 2)");

    Run first = patch(cli, "base other --jobs 2", "released", "released");
    assertThat(first.requests).containsExactly("Packages", "app_2.deb");
    Run second = patch(cli, "web shop --jobs 1", "released", "released");
    assertThat(second.requests).containsExactly("Packages", "app-dev_2.deb");
    for (String image : images) {
      patch(alone, image + " --retry", "released");
      assertThat(files(cli, image)).isEqualTo(files(alone, image));
    }

    Files.writeString(advisory, ADVISORY.formatted("app"));
    Run idle = patch(cli, "--all", "current", "current", "current", "current");
    assertThat(idle.mounts).isZero();
    assertThat(idle.requests).containsExactly("host Packages");
    assertThat(idle.outcomes).allMatch(each -> each.at("/scanBefore/findings").asInt() == 1);

    mirror.publish("app", "3");
    mirror.publish("app-dev", "3", "Depends: app (= 3)");
    Run next = patch(cli, "--all --jobs 4", "released", "released", "released", "released");
    assertThat(next.requests).containsOnlyOnce("Packages", "app_3.deb");
    images.forEach(image -> assertThat(AptMirror.installed(cli, image)).contains("app 3"));
  }

  /** The names, types, permissions and contents, without logs. */
  private String files(Cli store, String image) throws IOException {
    Path copy = Files.createTempDirectory(directory, image);
    store.good("extract", image + ":/", copy.resolve("root"));
    Tool.script(
        copy,
        """
        find root -name log -prune -o -printf '%p %M %U %G %l\\n' -type f -exec sha256sum {} + | sort >list
        """);
    return Files.readString(copy.resolve("list"));
  }

  @Test
  void anUpdateIsFoundInASuiteThatWasEmptyOrHasNoHashes() {
    mirror.release("stable", "Version: 1");
    mirror.release("updates", "Version: 2");
    String sources =
        "printf 'deb [trusted=yes] http://%s %%s main\\n' stable updates >etc/apt/sources.list";
    cli.good("checkin", mirror.disk("base", sources.formatted(mirror.address()), "app_1"), "base");
    patch(cli, "base", "current");
    assertThat(patch(cli, "base", "current").requests)
        .containsExactly("host Release", "host Release");

    mirror.publish("app", "2");
    mirror.release("updates", "Version: 2");
    patch(cli, "base", "released");

    String updates = "apt/mirror/dists/updates/";
    Tool.script(directory, "sed -i '/^SHA256/,$d' " + updates + "Release");
    patch(cli, "base", "current");
    mirror.publish("app", "3");
    Tool.script(directory, "cp apt/mirror/Packages " + updates + "main/binary-*/");
    patch(cli, "base", "released");
  }

  @Test
  void shortenedListsGiveTheSamePlan() {
    mirror.release("stable", ".");
    String sources = "echo deb [trusted=yes] http://%s stable main >etc/apt/sources.list";
    for (String image : List.of("first", "second")) {
      String script = sources.formatted(mirror.address()) + "; touch etc/" + image;
      cli.good("checkin", mirror.disk(image, script, "app_1"), image);
    }
    mirror.publish("app", "2", "Depends: absent | mailer (>= 1),\n library:any");
    mirror.publish("library", "1", "Multi-Arch: allowed", "Pre-Depends: loader");
    mirror.publish("postman", "1", "Provides: other, mailer (= 1)", "Recommends: unrelated");
    mirror.publish("loader", "1");
    mirror.publish("unrelated", "1");
    mirror.publish("vital", "1", "Essential: yes");
    mirror.release("stable", ".");
    assertThat(patch(cli, "--all --jobs 1", "released", "released").requests)
        .containsOnlyOnce("Packages");
    assertThat(AptMirror.installed(cli, "second"))
        .containsExactly("app 2", "library 1", "loader 1", "postman 1", "vital 1")
        .isEqualTo(AptMirror.installed(cli, "first"));
  }

  @Test
  void imagesShareOnlyWhatTheirOwnPasswordsCanFetch() {
    mirror.requirePassword("right");
    for (String image : List.of("first", "second", "stranger")) {
      String login =
          "echo machine http://%s login x password %s >etc/apt/auth.conf"
              .formatted(mirror.address(), image.equals("stranger") ? "wrong" : "right");
      cli.good("checkin", mirror.disk(image, login, "app_1"), image);
    }
    mirror.publish("app", "2");
    patch(cli, "--all --jobs 1", "released", "released", "incomplete");
    assertThat(AptMirror.installed(cli, "stranger")).containsExactly("app 1");

    Run idle = patch(cli, "first second --jobs 2", "current", "current");
    assertThat(idle.mounts).as("one looks for both").isEqualTo(1);
    assertThat(idle.requests).noneMatch(request -> request.startsWith("host"));
  }

  @Test
  void imagesThatResolveANameDifferentlyShareNothing() {
    String source =
        "sed -i s/127.0.0.1/mirror.test/ etc/apt/sources.list; echo %s mirror.test >etc/hosts";
    cli.good(
        "checkin", mirror.disk("near", source.formatted("127.0.0.1 localhost"), "app_1"), "near");
    cli.good("checkin", mirror.disk("far", source.formatted("127.0.1.1"), "app_1"), "far");
    mirror.publish("app", "2");
    patch(cli, "near far --jobs 1", "released", "incomplete");
  }

  @Test
  void anUntrustedImageTakesButNeitherGivesNorMakesTheHostFetch() throws IOException {
    cli.good("checkin", mirror.disk("own", "", "app_1"), "own");
    try (LocalServices library = LocalServices.of(Libraries.open(cli.store()));
        LocalServices anna = library.forUser(new Principal("anna.test", Set.of(), false))) {
      Path disk = mirror.disk("foreign", "echo >etc/foreign", "app_1");
      anna.checkIn(CheckInRequest.of(disk, "foreign"), Progress.none());
    }
    mirror.publish("app", "2");
    assertThat(patch(cli, "foreign own --jobs 1 --dry-run", "pending", "pending").requests)
        .containsExactly("Packages", "Packages");
    assertThat(patch(cli, "own foreign --jobs 1 --retry", "released", "released").requests)
        .containsExactly("Packages", "app_2.deb");
    assertThat(patch(cli, "own foreign --jobs 1", "current", "current").mounts).isZero();
    assertThat(patch(cli, "foreign", "current").requests).containsExactly("Packages");
  }
}
