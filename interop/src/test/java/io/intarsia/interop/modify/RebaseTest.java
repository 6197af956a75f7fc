package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Rebases images with the guest's apt, and checks the results with dpkg. */
@Tag("root")
class RebaseTest {
  /** Shell functions that build and install packages. */
  private static final String PACKAGES =
      """
      # pack NAME VERSION [SETTING]: a package with a program, and a file for configuration
      pack() {
        mkdir -p $1-$2/DEBIAN $1-$2/usr/bin $1-$2/etc
        echo "$1 $2" > $1-$2/usr/bin/$1
        echo "$1 $2" > $1-$2/usr/bin/$1-only-in-$2
        echo "${3:-default}" > $1-$2/etc/$1.conf
        echo "/etc/$1.conf" > $1-$2/DEBIAN/conffiles
        printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: x\\nDescription: x\\n' \
          $1 $2 > $1-$2/DEBIAN/control
        printf '#!/bin/sh\\necho "$1 $2" > /etc/%s.$1\\n' $1 > $1-$2/DEBIAN/postinst
        chmod 755 $1-$2/DEBIAN/postinst
        test $1-$2 != renamed-2.0 || printf 'Provides: old\\nReplaces: old\\nBreaks: old\\n' \
          >> $1-$2/DEBIAN/control
        test $1-$2 != needy-1.0 || echo 'Depends: old (= 1.0)' >> $1-$2/DEBIAN/control
        dpkg-deb --build -Znone $1-$2 $1-$2.deb
      }
      # with TREE FILE...: installs packages
      with() {
        tree=$1
        shift
        # dpkg passes PATH on to the scripts in the tree
        PATH=/usr/sbin:/usr/bin:/sbin:/bin dpkg --root=$PWD/$tree --force-confold --force-unsafe-io -i "$@"
      }
      """;

  /** The versions of the bases and images, as copies of {@link PackageSystems#DPKG}. */
  private static final String TREES =
      """
      pack tool 1.0
      pack tool 2.0 changed
      pack lib 1.0
      pack lib 1.1
      pack lib 1.2
      pack web 1.0
      pack extra 1.0
      for each in held strict moved; do
        pack $each 1.0
        pack $each 2.0
      done
      pack old 1.0
      pack renamed 2.0
      pack dropped 1.0
      pack needy 1.0
      pack needy 2.0
      with system tool-1.0.deb lib-1.0.deb

      # Holds, diversions and overrides, which dpkg itself preserves.
      cp -a system chosen
      with chosen held-1.0.deb strict-1.0.deb moved-1.0.deb old-1.0.deb dropped-1.0.deb
      cp -a chosen choosing
      cp -a chosen choosing-base
      cp -a chosen needing
      with needing needy-1.0.deb
      mkdir needing/srv
      cp needy-2.0.deb needing/srv
      echo 'deb [trusted=yes] file:/srv ./' > needing/etc/apt/sources.list
      { dpkg-deb --field needy-2.0.deb
        echo "Filename: ./needy-2.0.deb"
        echo "Size: $(stat -c %s needy-2.0.deb)"
        echo "SHA256: $(sha256sum needy-2.0.deb | cut -d ' ' -f 1)"
      } > needing/srv/Packages
      chroot choosing /bin/sh -c 'export PATH=/usr/bin; echo held hold | dpkg --set-selections &&
        dpkg-statoverride --update --add "#0" "#0" 0700 /usr/bin/strict &&
        dpkg-divert --local --rename --divert /usr/bin/moved.real --add /usr/bin/moved'
      echo wrapper > choosing/usr/bin/moved
      dpkg --root=$PWD/chosen --purge dropped old
      chroot chosen /usr/bin/dpkg-divert --local --rename --divert /usr/bin/tool.real --add /usr/bin/tool
      echo wrapper of the base > chosen/usr/bin/tool
      with chosen held-2.0.deb strict-2.0.deb moved-2.0.deb renamed-2.0.deb

      # An image with its own settings for apt and dpkg. Its repository has version 3.0 of all.
      cp -a system plain
      pack forbidden 1.0
      with plain held-1.0.deb strict-1.0.deb moved-1.0.deb dropped-1.0.deb
      cp -a plain configured
      with configured web-1.0.deb
      echo 'path-exclude=/usr/bin/moved-only-in-*' > excludes
      mkdir -p plain-new configured/etc/dpkg/dpkg.cfg.d configured/etc/apt/own configured/srv
      cp -a plain/. plain-new
      dpkg --root=$PWD/plain-new --purge dropped
      with plain-new held-2.0.deb strict-2.0.deb moved-2.0.deb tool-2.0.deb forbidden-1.0.deb
      rm plain-new/usr/bin/strict
      cp excludes configured/etc/dpkg/dpkg.cfg.d
      echo force-confnew > configured/etc/dpkg/dpkg.cfg
      echo mine > configured/etc/tool.conf
      echo 'APT::Default-Release "mine"; Dir::Etc::sourceparts "own"; APT::Get::Purge "true";
        APT::NeverAutoRemove { "^dropped$"; };' > configured/etc/apt/apt.conf
      printf 'Types: deb\\nURIs: file:/srv\\nSuites: ./\\nTrusted: yes\\n' > configured/etc/apt/own/a.sources
      printf 'Package: held\\nPin: version 1.*\\nPin-Priority: 995\\n' > configured/etc/apt/preferences
      printf 'Package: forbid*\\nPin: release *\\nPin-Priority: -1\\n' > configured/etc/apt/preferences.d/no
      for each in held strict moved tool web; do
        printf 'Package: %s\\nVersion: 3.0\\nArchitecture: all\\nFilename: ./none\\nSize: 1\\n\\n' $each
      done > configured/srv/Packages
      ( cd configured/srv
        printf 'Suite: mine\\nDate: Thu, 01 Jan 2015 00:00:00 UTC\\nSHA256:\\n %s %s Packages\\n' \
          $(sha256sum Packages | cut -d ' ' -f 1) $(stat -c %s Packages) > Release )

      cp -a system derived
      with derived lib-1.2.deb web-1.0.deb
      echo web > derived/etc/hostname
      echo mine > derived/etc/tool.conf
      echo mine > derived/etc/web.conf

      cp -a system updated
      with updated tool-2.0.deb lib-1.1.deb extra-1.0.deb
      echo new > updated/etc/hostname
      echo new > updated/etc/motd
      """;

  private static final long MIB = 1 << 20;
  private static final String UUID = "01234567-89ab-cdef-0123-456789abcdef";

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void create() {
    Kernel.required();
    assumeTrue(Files.exists(Path.of("/usr/bin/dpkg")), "needs dpkg");
    cli = Cli.create(directory.resolve("store"));
    Tool.script(directory, PackageSystems.DPKG + PACKAGES + TREES);
    checkIn("system", "base");
    checkIn("updated", "base");
  }

  private static void checkIn(String tree, Object... words) {
    Path disk = directory.resolve(tree + ".raw");
    if (Files.notExists(disk)) {
      Images.ext(disk, "-t ext4 -b 4096", directory.resolve(tree), "60M");
    }
    Object[] all = new Object[words.length + 2];
    all[0] = "checkin";
    all[1] = disk;
    System.arraycopy(words, 0, all, 2, words.length);
    cli.good(all);
  }

  private static String text(String path) {
    return new String(cli.good("cat", path), UTF_8).strip();
  }

  /** Runs {@code rebase}, checks its exit status and returns its JSON report. */
  private static JsonNode rebase(int status, Object... words) {
    List<Object> all = new ArrayList<>(List.of("--json", "rebase"));
    all.addAll(List.of(words));
    Cli.Outcome outcome = cli.run(all.toArray());
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(status);
    return JsonMapper.builder().build().readTree(new String(outcome.out(), UTF_8));
  }

  @Test
  void installsThePackagesOfBothSidesInTheNewerVersion() {
    checkIn("derived", "web", "--derived-from", "base@1");
    JsonNode result = rebase(1, "web", "--onto", "base");
    assertThat(result.get("packages").valueStream().map(each -> each.get("name").asString()))
        .containsExactly("extra", "tool");
    assertThat(result.get("conflicts")).hasSize(1);
    JsonNode conflict = result.get("conflicts").get(0);
    assertThat(conflict.get("path").asString()).isEqualTo("/etc/tool.conf");
    assertThat(conflict.get("common").asString()).isEqualTo("base@1");
    assertThat(conflict.get("ours").asString()).isEqualTo("web@1");
    assertThat(conflict.get("theirs").asString()).isEqualTo("base@2");

    assertThat(cli.json("show", "web").get("version").asInt()).isEqualTo(1);
    assertThat(cli.json("show", "web@2").at("/status/conflicts/paths/0").asString())
        .isEqualTo("/etc/tool.conf");
    assertThat(cli.json("outdated", "web")).hasSize(1);
    cli.good("checkout", "web@2", directory.resolve("web.raw"));
    Tool.script(directory, "e2fsck -fn web.raw");
    Kernel.mounted(directory.resolve("web.raw"), "loop", RebaseTest::assertPackagesMerged);
  }

  private static void assertPackagesMerged(Path root) {
    Object dpkg = "--root=" + root;
    assertThat(Tool.run("dpkg-query", dpkg, "-W").text().lines())
        .containsExactly("extra\t1.0", "lib\t1.2", "tool\t2.0", "web\t1.0");
    assertThat(Tool.run("dpkg", dpkg, "--audit").text()).isEmpty();
    assertThat(Tool.upTo(2, "dpkg", dpkg, "-V").text().lines())
        .containsExactlyInAnyOrder("??5?????? c /etc/tool.conf", "??5?????? c /etc/web.conf");
    assertThat(root.resolve("etc/hostname")).hasContent("web");
    assertThat(root.resolve("etc/motd")).hasContent("new");
    assertThat(root.resolve("etc/tool.conf")).hasContent("mine");
    assertThat(root.resolve("etc/tool.configure")).hasContent("configure 1.0");
    assertThat(root.resolve("usr/bin/tool-only-in-1.0")).doesNotExist();
    assertThat(root.resolve("usr/bin/lib-only-in-1.2")).exists();
    assertThat(root.resolve("usr/bin/lib-only-in-1.1")).doesNotExist();
  }

  @Test
  void mergesAnEditedConffileWithItsNewDefault() {
    Tool.script(
        directory,
        PACKAGES
            + """
            pack ssh 1.0 "$(printf 'port 22\\n\\npasswords yes')"
            pack ssh 2.0 "$(printf 'port 22\\n\\npasswords no')"
            cp -a system ssh1
            with ssh1 ssh-1.0.deb
            cp -a ssh1 ssh2
            with ssh2 ssh-2.0.deb
            cp -a ssh1 port
            sed -i s/22/2222/ port/etc/ssh.conf
            chown 7:8 port/etc/ssh.conf
            setfacl -m u:9:r,o::- port/etc/ssh.conf
            mkdir -p port/etc/dpkg
            echo force-confnew >port/etc/dpkg/dpkg.cfg
            """);
    checkIn("ssh1", "ssh");
    checkIn("port", "port", "--derived-from", "ssh");
    checkIn("ssh2", "ssh");

    JsonNode result = rebase(0, "port", "--onto", "ssh");

    assertThat(result.get("conflicts")).isEmpty();
    assertThat(result.get("merged").findValuesAsString("path")).containsExactly("/etc/ssh.conf");
    assertThat(text("port:/etc/ssh.conf")).isEqualTo("port 2222\n\npasswords no");
    cli.good("checkout", "port", directory.resolve("port.out"));
    Kernel.mounted(
        directory.resolve("port.out"),
        "loop",
        root ->
            assertThat(Tool.run("getfacl", "-n", root.resolve("etc/ssh.conf")).text())
                .contains("owner: 7", "group: 8", "user:9:r--", "other::---"));
  }

  @Test
  void preservesHoldsDiversionsAndStatOverrides() {
    checkIn("choosing-base", "choice");
    checkIn("choosing", "choosing", "--derived-from", "choice");
    checkIn("chosen", "choice");
    JsonNode result = rebase(0, "choosing", "--onto", "choice");
    assertThat(result.get("removed").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrder("old", "dropped");
    assertThat(text("choosing:/usr/bin/held")).isEqualTo("held 1.0");
    assertThat(text("choosing:/usr/bin/moved")).isEqualTo("wrapper");
    assertThat(text("choosing:/usr/bin/moved.real")).isEqualTo("moved 2.0");
    assertThat(text("choosing:/usr/bin/tool")).isEqualTo("wrapper of the base");
    assertThat(text("choosing:/usr/bin/tool.real")).isEqualTo("tool 1.0");
    assertThat(text("choosing:/usr/bin/renamed")).isEqualTo("renamed 2.0");
    assertThat(text("choosing:/usr/bin/strict")).isEqualTo("strict 2.0");
    assertThat(cli.json("ls", "choosing:/usr/bin/strict").get(0).get("mode").asString())
        .isEqualTo("0700");
  }

  /** The script of version 2 moves two directories and converts a file, unless it has already. */
  @Test
  void letsScriptsMigrateDataButNotOverwriteAProgram() {
    Tool.script(
        directory,
        PACKAGES
            + """
            pack db 1.0
            pack db 2.0
            pack db-new 1.0
            cat >>db-2.0/DEBIAN/postinst <<'END'
            cd /var/lib/db
            [ -e b ] || cp -a a b
            [ -e /srv/db ] || cp -a /var/lib/db-old /srv/db
            [ -e new ] || sed s/^/converted-/ old >new
            rm -rf a old /var/lib/db-old
            END
            dpkg-deb --build -Znone db-2.0 db-2.0.deb
            cp -a system db1
            with db1 db-1.0.deb
            mkdir -p db1/var/lib/db/a db1/var/lib/db-old db1/srv
            echo empty >db1/var/lib/db/old
            echo schema >db1/var/lib/db-old/schema

            cp -a db1 db2
            with db2 db-2.0.deb db-new-1.0.deb
            echo base >db2/srv/db/added

            cp -a db1 records
            for each in db/a/table db/old db-old/table; do echo mine >records/var/lib/$each; done
            echo mine >records/usr/bin/db-new
            chmod 700 records/usr/bin/db
            """);
    checkIn("db1", "db");
    checkIn("records", "records", "--derived-from", "db");
    checkIn("db2", "db");

    JsonNode held = rebase(1, "records", "--onto", "db");
    assertThat(held.get("conflicts").findValuesAsString("path")).containsExactly("/usr/bin/db-new");
    rebase(0, "records", "--onto", "db", "--theirs");

    assertThat(text("records:/var/lib/db/b/table")).isEqualTo("mine");
    assertThat(text("records:/var/lib/db/new")).isEqualTo("converted-mine");
    assertThat(text("records:/srv/db/table")).isEqualTo("mine");
    assertThat(text("records:/srv/db/added")).isEqualTo("base");
    assertThat(text("records:/usr/bin/db-new")).isEqualTo("db-new 1.0");
    assertThat(cli.json("ls", "records:/usr/bin/db").get(0).get("mode").asString())
        .isEqualTo("0700");
    assertThat(held.get("warnings").toString())
        .contains(
            "moved or deleted", ": /var/lib/db-old/table, /var/lib/db/a/table, /var/lib/db/old\"");
  }

  @ParameterizedTest
  @CsvSource({"offline, --keep-default", "online, --online"})
  void followsTheImagesAptAndDpkgSettings(String name, String option) {
    checkIn("plain", name + "-base");
    checkIn("configured", name, "--derived-from", name + "-base");
    checkIn("plain-new", name + "-base");
    JsonNode result = rebase(0, name, "--onto", name + "-base", option);
    assertThat(result.get("packages").valueStream().map(each -> each.get("to").asString()))
        .containsExactly("2.0", "2.0", "2.0");
    assertThat(result.get("removed")).isEmpty();
    assertThat(result.get("warnings").toString())
        .contains("of the base image: forbidden, held\"", "--reinstall': strict\"");
    assertThat(text(name + "@2:/etc/tool.conf")).isEqualTo("changed");
    cli.refused("there is no", "cat", name + "@2:/usr/bin/moved-only-in-2.0");
  }

  /** The base has replaced a package that one of the image's own needs. */
  @Test
  void removesAnIncompatiblePackageOnlyIfAllowed() {
    checkIn("choosing-base", "need");
    checkIn("needing", "needing", "--derived-from", "need");
    checkIn("chosen", "need");
    cli.refused("the rebase would remove needy,", "rebase", "needing", "--onto", "need");
    rebase(0, "needing", "--onto", "need", "--online", "--keep-default");
    assertThat(text("needing@2:/usr/bin/needy")).isEqualTo("needy 2.0");
    rebase(0, "needing@1", "--onto", "need", "--allow-removals", "--keep-default");
    cli.refused("there is no '/usr/bin/needy'", "cat", "needing@3:/usr/bin/needy");
    assertThat(text("needing@3:/usr/bin/renamed")).isEqualTo("renamed 2.0");
  }

  @ParameterizedTest
  @CsvSource({
    "--ours, mine, ours",
    "--theirs, changed, theirs",
    "--resolve=cat $3 >> $1 #, mine changed, command"
  })
  void resolvesConflictsAsRequested(String option, String expected, String resolution) {
    String name = "resolved-" + resolution;
    checkIn("derived", name, "--derived-from", "base@1");
    JsonNode result = rebase(0, name, "--onto", "base@2", option, "--keep-default");
    assertThat(result.get("conflicts").get(0).get("resolution").asString()).isEqualTo(resolution);
    assertThat(text(name + "@2:/etc/tool.conf").replace('\n', ' ')).isEqualTo(expected);
    assertThat(text(name + ":/etc/tool.conf")).isEqualTo("mine");
  }

  @Test
  void rebasesAllDerivedImagesDespiteAFailure() {
    checkIn("system", "root-1");
    checkIn("system", "many-a", "--derived-from", "root-1");
    checkIn("system", "many-b", "--derived-from", "many-a");
    Tool.script(directory, "cp -a system broken; printf 'exit 1' > broken/bin/dpkg");
    checkIn("broken", "broken", "--derived-from", "root-1");
    checkIn("system", "backup", "--derived-from", "root-1", "--message", "backup of the VM web");
    checkIn("updated", "root-1");
    assertThat(outdated()).contains("broken", "many-a", "many-b");
    JsonNode results = rebase(1, "--derived-from", "root-1");
    assertThat(results.valueStream().map(each -> each.get("rebased").asString()))
        .containsExactly("broken@1", "many-a@1", "many-b@1");
    assertThat(results.get(0).get("problem").asString())
        .contains("apt could not install the base image's packages");
    assertThat(results.get(2).get("onto").asString()).isEqualTo("many-a@2");
    assertThat(text("many-b:/usr/bin/tool")).isEqualTo("tool 2.0");
    assertThat(outdated()).contains("broken").doesNotContain("many-a", "many-b");
  }

  @Test
  void doesNotMistakeAnIdenticalImageForTheBase() {
    checkIn("system", "first");
    checkIn("system", "equal", "--derived-from", "first");
    cli.good("edit", "first", "--", "touch", "etc/new");
    assertThat(outdated()).contains("equal").doesNotContain("first");
  }

  private static List<String> outdated() {
    return cli.json("outdated").valueStream().map(each -> each.get("image").asString()).toList();
  }

  @Test
  void warnsIfTheMergeBaseIsOlderThanTheImagesRemovedBase() {
    checkIn("system", "pruned");
    checkIn("plain", "pruned");
    checkIn("plain", "orphan", "--derived-from", "pruned@2");
    checkIn("plain-new", "pruned");
    cli.good("remove", "pruned@2");
    assertThat(cli.run("rebase", "orphan", "--onto", "pruned", "--dry-run").err())
        .contains("changes between pruned@1 and that version count as the image's own");
  }

  @Test
  void releasesNothingThatWasRolledBack() {
    checkIn("system", "undone", "--derived-from", "base@1");
    rebase(0, "undone", "--onto", "base");
    cli.good("default", "undone@1");
    assertThat(rebase(0, "undone", "--onto", "base", "--dry-run").get("warnings").toString())
        .contains("brings back what was rolled back: extra 1.0, lib 1.1, tool 2.0");
    Cli.Outcome tested = cli.run("rebase", "undone", "--onto", "base", "--test-boot");
    assertThat(tested.status()).isEqualTo(1);
    assertThat(tested.err())
        .contains("rolled back: extra 1.0, lib 1.1, tool 2.0", "'intarsia default undone@3'");
    assertThat(cli.json("show", "undone").get("version").asInt()).isEqualTo(1);

    checkIn("system", "removed", "--derived-from", "base@1");
    rebase(0, "removed", "--onto", "base");
    cli.good("remove", "removed@2"); // a rollback without a pin
    assertThat(rebase(1, "removed", "--onto", "base").get("warnings").toString())
        .contains("rolled back: base@2");
    assertThat(cli.json("show", "removed").get("version").asInt()).isEqualTo(1);
  }

  @Test
  void refusesUnrelatedBasesOlderVersionsAndConflictingOptions() {
    checkIn("system", "alone");
    checkIn("system", "ahead", "--derived-from", "base@2");
    cli.refused("derived from base@2 and cannot be rebased", "rebase", "ahead", "--onto", "base@1");
    cli.refused("is not derived from a version of base", "rebase", "alone", "--onto", "base");
    cli.misused("mutually exclusive", "rebase", "alone", "--onto", "base", "--ours", "--theirs");
  }

  /**
   * One-sided changes are merged, and conflicts keep the image's version. One directory is on a
   * separate partition.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void mergesRandomFileChangesFromBothSides(long seed) throws IOException {
    RandomGenerator random = new Random(seed);
    Map<String, String> system =
        Map.of("/etc/os-release", "ID=test", "/etc/fstab", "UUID=" + UUID + " /d0 ext4");
    Map<String, String> common = change(system, random);
    Map<String, String> ours = change(common, random);
    Map<String, String> theirs = change(common, random);
    String name = "random-" + seed;
    cli.good("checkin", disk(name + "-common", common), name + "-base");
    cli.good("checkin", disk(name + "-ours", ours), name, "--derived-from", name + "-base");
    cli.good("checkin", disk(name + "-theirs", theirs), name + "-base");

    Map<String, String> expected = new TreeMap<>(ours);
    List<String> conflicts = new ArrayList<>();
    Set<String> paths = new TreeSet<>(ours.keySet());
    paths.addAll(theirs.keySet());
    paths.addAll(common.keySet());
    for (String path : paths) {
      String before = common.get(path);
      String our = ours.get(path);
      String their = theirs.get(path);
      if (Objects.equals(before, our) && their == null) {
        expected.remove(path);
      } else if (Objects.equals(before, our) && their != null) {
        expected.put(path, their);
      } else if (!Objects.equals(before, their) && !Objects.equals(our, their)) {
        conflicts.add(path);
      }
    }
    JsonNode result = rebase(conflicts.isEmpty() ? 0 : 1, name, "--onto", name + "-base");
    assertThat(result.get("conflicts").valueStream().map(each -> each.get("path").asString()))
        .containsExactlyElementsOf(conflicts);
    Path files = directory.resolve(name + "-files");
    cli.good("extract", name + "@2:/", files);
    assertThat(read(files)).isEqualTo(expected);
  }

  /** Randomly adds, changes and removes files. */
  private static Map<String, String> change(Map<String, String> files, RandomGenerator random) {
    Map<String, String> changed = new TreeMap<>(files);
    for (int i = 0; i < 60; i++) {
      String path = "/d" + random.nextInt(4) + "/e" + random.nextInt(3) + "/f" + random.nextInt(12);
      switch (random.nextInt(4)) {
        case 0 -> changed.remove(path);
        case 1 -> changed.put(path, "link " + random.nextInt(5));
        default -> changed.put(path, "" + random.nextInt(5));
      }
    }
    return changed;
  }

  private static Path disk(String name, Map<String, String> files) throws IOException {
    Path root = directory.resolve(name + "-root");
    Path part = directory.resolve(name + "-part");
    Files.createDirectories(root.resolve("d0"));
    Files.createDirectory(part);
    for (Map.Entry<String, String> each : files.entrySet()) {
      String path = each.getKey().substring(1);
      Path file = path.startsWith("d0/") ? part.resolve(path.substring(3)) : root.resolve(path);
      Files.createDirectories(file.resolveSibling(""));
      if (each.getValue().startsWith("link ")) {
        Files.createSymbolicLink(file, Path.of(each.getValue()));
      } else {
        Files.writeString(file, each.getValue());
      }
    }
    String table = "label: gpt\nstart=1MiB, size=8MiB\nstart=9MiB, size=16MiB\n";
    Path disk = Images.disk(directory.resolve(name + ".raw"), "26M", table);
    Path system = directory.resolve(name + ".ext");
    Images.put(Images.ext(system, "-t ext4 -U " + UUID, part, "8M"), disk, MIB);
    Images.put(Images.ext(system, "-t ext4", root, "16M"), disk, 9 * MIB);
    return disk;
  }

  private static boolean isFile(Path path) {
    return !Files.isDirectory(path, NOFOLLOW_LINKS);
  }

  private static Map<String, String> read(Path root) {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(RebaseTest::isFile).toList()) {
        files.put(
            "/" + root.relativize(file),
            Files.isSymbolicLink(file)
                ? Files.readSymbolicLink(file).toString()
                : Files.readString(file));
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
