package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A base and an image change files at random, and a package's new version and its script touch the
 * same files. Each change must be in the result, or its file must be a conflict, whether it was
 * made before the check-in or later, and whether the versions before it still exist.
 */
@Tag("root")
@Tag("slow")
class ChangeAccountTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final String TEXT = "printf '%s\\n' first a b c last";

  private final Path directory;
  private final Cli cli;
  private final AptMirror mirror;
  private final RandomGenerator random = new Random(SEED);

  private enum Kind {
    EDIT,
    MODE,
    OWNER,
    LOCK,
    DELETE
  }

  private record Change(String path, Kind kind, boolean isOurs) {
    String command() {
      String file = path.substring(1);
      return switch (kind) {
        case EDIT -> "sed -i '%s %s' %s".formatted(isOurs ? "1i" : "3a", line(), file);
        case MODE -> "chmod %s %s".formatted(isOurs ? "600" : "640", file);
        case OWNER -> "chown %d %s".formatted(owner(), file);
        case LOCK -> ":";
        case DELETE -> "rm " + file;
      };
    }

    String line() {
      return isOurs ? "ours" : "theirs";
    }

    int owner() {
      return isOurs ? 7 : 8;
    }

    /** A file that is gone has no attributes that could be wrong. */
    boolean isIn(Path root) throws IOException {
      Path file = root.resolve(path.substring(1));
      if (Files.notExists(file)) {
        return kind != Kind.EDIT;
      }
      return switch (kind) {
        case EDIT -> Files.readAllLines(file).contains(line());
        case MODE ->
            PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                .equals(isOurs ? "rw-------" : "rw-r-----");
        case OWNER -> Files.getAttribute(file, "unix:uid").equals(owner());
        case LOCK -> Tool.run("lsattr", file).text().split(" ", 2)[0].contains("i");
        case DELETE -> false;
      };
    }
  }

  ChangeAccountTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    cli = Cli.create(directory.resolve("store"));
    mirror = new AptMirror(directory);
  }

  @BeforeEach
  void requireRoot() {
    Kernel.required();
    System.out.println("seed " + SEED);
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  @Test
  void aRebaseLosesNoChangeWithoutAConflict() {
    List<String> paths = publish(25);
    List<Change> ours = changes(paths, true);
    List<Change> theirs = changes(paths, false);
    List<Change> early =
        ours.stream()
            .filter(each -> each.kind == Kind.EDIT && each.path.startsWith("/etc/conffile"))
            .filter(_ -> random.nextBoolean())
            .toList();
    cli.good("checkin", disk("common", "", early), "base");
    cli.good("checkin", disk("ours", "", ours), "web", "--derived-from", "base");
    String upgrade = "dpkg --root=$PWD --log=/dev/null -i ../mirror/app_2.deb";
    cli.good(
        "checkin",
        disk("theirs", upgrade, Stream.concat(early.stream(), theirs.stream()).toList()),
        "base");
    List<Change> all = new ArrayList<>(ours);
    all.removeIf(
        each -> early.contains(each) && theirs.contains(new Change(each.path, Kind.DELETE, false)));
    theirs.stream()
        .filter(each -> !ours.contains(new Change(each.path, Kind.DELETE, true)))
        .forEach(all::add);

    Cli.Outcome outcome = cli.run("--json", "rebase", "web", "--onto", "base");
    List<String> conflicts = json(outcome).get("conflicts").findValuesAsString("path");
    assertAccounted("web@2", all, conflicts);
    assertThat(outcome.status()).isEqualTo(conflicts.isEmpty() ? 0 : 1);
    assertThat(cli.json("show", "web").get("version").asInt())
        .isEqualTo(conflicts.isEmpty() ? 2 : 1);

    outcome = cli.run("--json", "rebase", "web@1", "--onto", "base", "--ours");
    assertThat(outcome.status()).as("%s", json(outcome)).isZero();
    assertAccounted(
        "web@3", all.stream().filter(it -> it.kind == Kind.EDIT && it.isOurs).toList(), List.of());
  }

  @Test
  void anUpdateLosesNoChangeWithoutAConflict() throws IOException {
    List<Change> changes = changes(publish(15), true);
    Path installed = disk("installed", "", List.of());
    Path edited = disk("edited", "", changes);
    for (String image : List.of("kept", "expired")) {
      cli.good("checkin", installed, image);
      cli.good("checkin", edited, image, "--derived-from", image + "@1");
    }
    cli.good("remove", "expired", "--keep-last", "1");
    cli.good("checkin", edited, "built");

    patch(cli, "kept", "expired", "built");

    List<String> conflicts = conflicts(cli, "kept@3");
    assertAccounted("kept@3", changes, conflicts);
    assertThat(changes)
        .filteredOn(each -> each.path.startsWith("/opt/") && each.kind != Kind.EDIT)
        .noneMatch(each -> conflicts.contains(each.path));
    assertThat(conflicts(cli, "expired@3")).isEqualTo(conflicts);
    // No checksum shows who has changed a script's file before the check-in.
    List<String> listed = scriptChanges(cli, "built");
    List<String> built = conflicts(cli, "built@2");
    assertAccounted(
        "built@2",
        changes.stream()
            .filter(each ->
                built.contains(each.path)
                    || !(each.path.startsWith("/etc/site") && listed.contains(each.path)))
            .toList(),
        built);
  }

  @Test
  void onlyWhatIsTheOwnersIsAConflict() throws IOException {
    String conffiles =
        """
        for name in lost regained overridden managed extended migrated pristine; do
          printf '%s\\n' 'Root yes' 'Old 1' 'Debug 1' >etc/$name; echo /etc/$name >>DEBIAN/conffiles
        done
        """;
    mirror.publishWith(conffiles, "app", "1");
    mirror.publishWith(
        conffiles
            + postinst(
                """
                cd /etc
                sed -i 's/Root no/Root yes/' lost managed ucf
                echo 'Debug 1' >>regained
                echo 'Root yes' >>overridden
                echo 'New 1' >>extended
                sed -i s/Old/New/ migrated pristine
                sed -i '/^shell:/s,/bin/false,/bin/sh,' passwd
                sed -i '/^locked:/s/!//' shadow
                sed -i '/^sudo:/s/$/shell/' group
                sed -i '/^mail:/s/$/shell/' gshadow
                """),
        "app",
        "2");
    String edits =
        """
        cd etc
        sed -i 's/Root yes/Root no/' lost overridden managed extended migrated
        sed -i '/Debug/d; $a Port 1' regained
        echo 'Port 2' >>regained
        sed -i '1i # Managed by Ansible. Do not edit.' managed
        mkdir -p ../var/lib/ucf
        echo 'Root yes' | md5sum | sed 's,-,/etc/ucf,' >../var/lib/ucf/hashfile
        echo 'Root no' >ucf
        printf '%s\\n' root:x:0:0::/:/bin/sh shell:x:7:7::/:/bin/false locked:x:8:8::/:/bin/sh >passwd
        echo 'locked:!secret:1::::::' >shadow
        echo sudo:x:27: >group
        echo 'mail:!::' >gshadow
        """;
    cli.good("checkin", mirror.disk("built", edits, "app_1"), "built");

    patch(cli, "built");

    assertThat(conflicts(cli, "built@2"))
        .containsExactly(
            "/etc/group",
            "/etc/lost",
            "/etc/managed",
            "/etc/overridden",
            "/etc/passwd",
            "/etc/regained",
            "/etc/shadow",
            "/etc/ucf");
    assertThat(scriptChanges(cli, "built"))
        .contains("/etc/extended", "/etc/gshadow", "/etc/migrated", "/etc/pristine")
        .doesNotContain("/opt/app");
  }

  @Test
  void editsOutliveARebaseAnUpdateAndAPush() throws IOException {
    mirror.publishWith(
        postinst(
            "for name in a b c d; do printf '%s\\n' 'Root yes' 'Debug 1' 'Version 1' >/etc/$name;"
                + " done\n"),
        "app",
        "1");
    cli.good("checkin", mirror.disk("base", "cp ../mirror/app_1.deb opt"), "base");
    String install = "dpkg -i /opt/app_1.deb && dpkg --audit && sed -i s/yes/no/ /etc/a";
    cli.good("edit", "base", "--as", "web", "--chroot", "--", "sh", "-c", install);
    cli.good("edit", "web", "--", "sh", "-c", "sed -i /Debug/d etc/b; sed -i s/yes/no/ etc/c");
    cli.good("edit", "base", "--", "sh", "-c", "echo >etc/motd");
    cli.good("rebase", "web", "--onto", "base");
    mirror.publish("app", "2");
    patch(cli, "web");
    Cli other = Cli.create(directory.resolve("other"));
    cli.good("push", "web@4", directory.resolve("other"));
    mirror.publishWith(
        postinst(
            """
            cd /etc
            sed -i s/no/yes/ a
            echo 'Debug 1' >>b
            sed -i 's/Version 1/Version 3/' c d
            """),
        "app",
        "3");

    patch(other, "web");

    assertThat(conflicts(other, "web@5")).containsExactly("/etc/a", "/etc/b");
  }

  /** Each image must be released, unless it has conflicts. */
  private void patch(Cli store, String... images) throws IOException {
    Path advisories = Files.createDirectories(directory.resolve("advisories"));
    Files.writeString(
        advisories.resolve("other.json"),
        """
        {"id": "TEST-1", "modified": "%s", "affected": [{"versions": ["1"],
          "package": {"ecosystem": "Debian:12", "name": "other"}}]}
        """
            .formatted(Instant.now()));
    List<Object> words =
        new ArrayList<>(List.of("--json", "patch", "--no-boot", "--advisories", advisories));
    words.addAll(List.of("--allow-address", mirror.address()));
    words.addAll(List.of(images));
    for (JsonNode each : json(store.run(words.toArray()))) {
      String version = each.get("image").asString() + "@" + each.get("to").asInt();
      assertThat(each.get("result").asString())
          .as("%s", each)
          .isEqualTo(conflicts(store, version).isEmpty() ? "released" : "rejected");
    }
  }

  private static List<String> conflicts(Cli store, String version) {
    return texts(store.json("show", version).at("/status/conflicts/paths"));
  }

  private static List<String> scriptChanges(Cli store, String image) {
    return texts(store.json("show", image, "--attempt", "latest").at("/evidence/scriptChanges"));
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
  }

  private static String postinst(CharSequence script) {
    return "cat >DEBIAN/postinst <<'END'\n#!/bin/sh\n%sEND\nchmod +x DEBIAN/postinst"
        .formatted(script);
  }

  /** Publishes two versions with programs, configuration files and the files of a script. */
  private List<String> publish(int count) {
    List<String> paths = new ArrayList<>();
    StringBuilder files = new StringBuilder();
    StringBuilder install = new StringBuilder();
    StringBuilder upgrade = new StringBuilder();
    for (int i = 0; i < count; i++) {
      String site = "/etc/site" + i;
      paths.addAll(List.of("/opt/program" + i, "/etc/conffile" + i, site));
      for (String file : List.of("opt/program" + i, "etc/conffile" + i)) {
        files.append("%s %s >%s\n".formatted(TEXT, random.nextBoolean() ? "$version" : "", file));
      }
      files.append("echo /etc/conffile" + i + " >>DEBIAN/conffiles\n");
      upgrade.append(random.nextBoolean() ? "sed -i /ours/d /etc/conffile" + i + " || :\n" : "");
      install.append(TEXT + " >" + site + "\n");
      List<String> actions = List.of("echo script >>", TEXT + " new >", "chmod 644 ", ": ");
      upgrade.append(actions.get(random.nextInt(actions.size())) + site + " || :\n");
    }
    mirror.publishWith(files + postinst(install), "app", "1");
    mirror.publishWith(files + postinst(upgrade), "app", "2");
    return paths;
  }

  private List<Change> changes(List<String> paths, boolean isOurs) {
    return paths.stream()
        .filter(_ -> random.nextInt(3) > 0)
        .map(path -> new Change(path, Kind.values()[random.nextInt(Kind.values().length)], isOurs))
        .toList();
  }

  private Path disk(String name, String first, List<Change> changes) {
    String script = changes.stream().map(Change::command).collect(Collectors.joining("\n"));
    Path disk = mirror.disk(name, "cp /usr/bin/chmod usr/bin\n" + first + "\n" + script, "app_1");
    for (Change each : changes) {
      if (each.kind == Kind.LOCK) {
        Tool.run("debugfs", "-w", "-R", "set_inode_field " + each.path + " flags 0x80010", disk);
      }
    }
    return disk;
  }

  private void assertAccounted(String version, List<Change> changes, List<String> conflicts) {
    Path disk = directory.resolve(version + ".raw");
    cli.good("checkout", version, disk);
    List<Change> lost = new ArrayList<>();
    Kernel.mounted(
        disk,
        "loop",
        root -> {
          assertThat(root.resolve("opt/app")).hasContent("2");
          changes.stream().filter(each -> isLost(each, root)).forEach(lost::add);
        });
    assertThat(lost).filteredOn(each -> !conflicts.contains(each.path)).isEmpty();
    assertThat(changes.stream().map(Change::path)).containsAll(conflicts);
  }

  private static boolean isLost(Change change, Path root) {
    try {
      return !change.isIn(root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode json(Cli.Outcome outcome) {
    assertThat(outcome.out()).as(outcome.err()).isNotEmpty();
    return JsonMapper.builder().build().readTree(outcome.out());
  }
}
