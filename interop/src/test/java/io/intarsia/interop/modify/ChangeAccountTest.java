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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A base and an image change files at random, and a package's new version and its script touch the
 * same files. Each change must be in the result, or its file must be a conflict.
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
    cli.good("checkin", disk("common", "", List.of()), "base");
    cli.good("checkin", disk("ours", "", ours), "web", "--derived-from", "base");
    String upgrade = "dpkg --root=$PWD --log=/dev/null -i ../mirror/app_2.deb";
    cli.good("checkin", disk("theirs", upgrade, theirs), "base");
    List<Change> all = new ArrayList<>(ours);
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
    assertAccounted("web@3", ours.stream().filter(it -> it.kind == Kind.EDIT).toList(), List.of());
  }

  @Test
  void anUpdateLosesNoChangeWithoutAConflict() throws IOException {
    List<Change> changes = changes(publish(10), true);
    cli.good("checkin", disk("installed", "", List.of()), "base");
    cli.good("checkin", disk("edited", "", changes), "base", "--derived-from", "base@1");

    Path advisories = Files.createDirectory(directory.resolve("advisories"));
    Files.writeString(
        advisories.resolve("other.json"),
        """
        {"id": "TEST-1", "modified": "%s", "affected": [{"versions": ["1"],
          "package": {"ecosystem": "Debian:12", "name": "other"}}]}
        """
            .formatted(Instant.now()));
    Cli.Outcome outcome =
        cli.run(
            "patch",
            "base",
            "--no-boot",
            "--advisories",
            advisories,
            "--allow-address",
            mirror.address());

    List<String> conflicts =
        cli.json("show", "base@3")
            .at("/status/conflicts/paths")
            .valueStream()
            .map(JsonNode::asString)
            .toList();
    assertAccounted("base@3", changes, conflicts);
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(conflicts.isEmpty() ? 0 : 1);
    assertThat(changes)
        .filteredOn(each -> each.path.startsWith("/opt/") && each.kind != Kind.EDIT)
        .noneMatch(each -> conflicts.contains(each.path));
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
      install.append(TEXT + " >" + site + "\n");
      List<String> actions = List.of("echo script >>", TEXT + " new >", "chmod 644 ", ": ");
      upgrade.append(actions.get(random.nextInt(actions.size())) + site + " || :\n");
    }
    String postinst = "cat >DEBIAN/postinst <<'END'\n#!/bin/sh\n%sEND\nchmod +x DEBIAN/postinst";
    mirror.publishWith(files + postinst.formatted(install), "app", "1");
    mirror.publishWith(files + postinst.formatted(upgrade), "app", "2");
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
