package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Lvm;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The packages of a version are those that the package managers themselves list. */
class PackagesTest {
  @TempDir Path tmp;

  /** The packages of an image with a tree in it, as {@code name version architecture}. */
  private List<String> packages(Path tree, String manager) {
    return packagesOfDisk(Images.ext(tmp.resolve("disk.raw"), "-t ext4", tree, "64M"), manager);
  }

  private List<String> packagesOfDisk(Path disk, String manager, String... options) {
    Cli cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", disk, "disk");
    List<String> words = new ArrayList<>(List.of("packages", "disk", "--manager", manager));
    words.addAll(List.of(options));
    return StreamSupport.stream(cli.json(words.toArray()).spliterator(), false)
        .filter(each -> !each.has("notExamined"))
        .map(each ->
            String.join(
                " ",
                each.get("name").asString(),
                each.get("version").asString(),
                each.get("architecture").asString()))
        .sorted()
        .toList();
  }

  private static List<String> lines(Object... command) {
    return new String(Tool.output(command), StandardCharsets.UTF_8).lines().sorted().toList();
  }

  /** The database of the machine that runs the tests. */
  @Test
  void listsSamePackagesAsDpkgQuery() throws IOException {
    Path tree = tmp.resolve("tree");
    Path database = Files.createDirectories(tree.resolve("var/lib/dpkg"));
    Files.createDirectories(tree.resolve("etc"));
    Files.writeString(tree.resolve("etc/os-release"), "ID=debian\n");
    Files.copy(Path.of("/var/lib/dpkg/status"), database.resolve("status"));
    assertThat(packages(tree, "dpkg"))
        .hasSizeGreaterThan(100)
        .isEqualTo(
            lines(
                "sh",
                "-c",
                "dpkg-query --admindir=$0 -W"
                    + " -f '${db:Status-Status} ${Package} ${Version} ${Architecture}\\n'"
                    + " | sed -n '/^config-files /d; s/^[a-z-]* //p'",
                database));
  }

  /** Two systems on logical volumes of one disk. */
  @Test
  void listsPackagesOfEverySystemOnADisk() throws IOException {
    Path disk = Lvm.disk(tmp.resolve("lvm.raw"));
    Lvm.putLinear(
        system("a", "/var/lib/dpkg/status", "Package: a\nVersion: 1\nSection: contrib/database\n"),
        disk);
    Lvm.putStriped(system("b", "/usr/lib/apk/db/installed", "P:b\nV:2-r0\nA:noarch\n"), disk);
    assertThat(packagesOfDisk(disk, "dpkg", "--allow-incomplete=vg/linear"))
        .containsExactly("a 1 ");
    Cli cli = Cli.at(tmp.resolve("store"));
    JsonNode all = cli.json("packages", "disk", "--allow-incomplete=vg/linear");
    assertThat(all).hasSize(3);
    assertThat(all.get(1).has("otherSystem")).isTrue();
    assertThat(all.at("/2/notExamined/0").asString()).contains("the root file system could be");
    assertThat(
            cli.json("packages", "--all", "--section", "database", "--allow-incomplete=vg/linear"))
        .hasSize(2)
        .first()
        .satisfies(each -> {
          assertThat(each.get("name").asString()).isEqualTo("a");
          assertThat(each.get("images")).singleElement().hasToString("\"disk@1\"");
        });
  }

  private Path system(String name, String database, String text) throws IOException {
    Path tree = tmp.resolve(name);
    Path file = tree.resolve(database.substring(1));
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, text);
    Files.createDirectories(tree.resolve("etc"));
    Files.writeString(tree.resolve("etc/os-release"), "ID=" + name);
    return Images.ext(tmp.resolve(name + ".ext"), "-t ext4", tree, "8M");
  }

  /** The version is still stored, with a note that its package list is incomplete. */
  @Test
  void reportsCorruptDatabaseAsIncomplete() throws IOException {
    Path disk = system("a", "/var/lib/rpm/rpmdb.sqlite", "SQLite format 3\0 and no more");
    assertThat(packagesOfDisk(disk, "rpm", "--allow-incomplete=package-database")).isEmpty();
    Cli cli = Cli.at(tmp.resolve("store"));
    assertThat(
            cli.json("packages", "disk", "--allow-incomplete=package-database")
                .at("/0/notExamined"))
        .hasSize(1);
    assertThat(cli.run("packages", "disk").err()).contains("/var/lib/rpm/rpmdb.sqlite: ");
    assertThat(new String(cli.good("show", "disk"), StandardCharsets.UTF_8))
        .containsPattern("incomplete +/var/lib/rpm/rpmdb.sqlite: ");
    assertThat(cli.json("show", "disk").get("packageNotes")).hasSize(1);
  }
}
