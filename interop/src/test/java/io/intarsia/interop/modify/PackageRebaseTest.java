package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import io.intarsia.interop.modify.PackageHistory.Build;
import io.intarsia.interop.modify.PackageHistory.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes random package changes in a base and in an image, and rebases the image with apt or dnf.
 * {@code PackageMergeTest} checks the decision for every combination of changes.
 */
@Tag("root")
@Tag("slow")
class PackageRebaseTest {
  @TempDir Path directory = Path.of("");
  private PackageTools tools = PackageTools.DPKG;

  /** The second seed has the conflict between architectures, and the first does not. */
  static Stream<Arguments> histories() {
    return Stream.of(PackageTools.values())
        .flatMap(manager ->
            LongStream.rangeClosed(1, manager == PackageTools.DPKG ? Sample.count(2, 3) : 2)
                .mapToObj(seed -> Arguments.of(manager, seed)));
  }

  @ParameterizedTest
  @MethodSource("histories")
  void keepsOrReportsEveryChoiceOfTheImage(PackageTools manager, long seed) {
    Kernel.required();
    tools = manager;
    List<PackageHistory> histories = PackageHistory.random(seed);
    Tool.script(directory, tools.system);
    Tool.script(directory, tools.functions + systemsScript(histories));
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk("common"), "base");
    cli.good("checkin", disk("ours"), "web", "--derived-from", "base@1");
    cli.good("checkin", disk("theirs"), "base");

    Cli.Outcome dryRun = cli.run("--json", "rebase", "web", "--onto", "base", "--dry-run");
    Cli.Outcome outcome = cli.run("--json", "rebase", "web", "--onto", "base");
    assertThat(dryRun.status()).as(dryRun.err()).isEqualTo(outcome.status());
    boolean isRefused = outcome.err().contains("the rebase would remove");
    if (isRefused) {
      assertThat(dryRun.err()).contains("the rebase would remove");
      outcome = cli.run("--json", "rebase", "web", "--onto", "base", "--allow-removals");
    } else {
      assertThat(json(dryRun).get("packages")).isEqualTo(json(outcome).get("packages"));
    }
    JsonNode report = json(outcome);
    assertThat(report.get("conflicts")).isEmpty();
    boolean hasOpenConflict =
        report
            .get("packageConflicts")
            .valueStream()
            .anyMatch(each -> each.get("resolution").isNull());
    List<String> gaps =
        report.path("gaps").valueStream().map(each -> each.get("name").asString()).toList();
    assertThat(outcome.status()).isEqualTo(hasOpenConflict ? 1 : gaps.isEmpty() ? 0 : 5);
    for (PackageHistory each : histories) {
      if (each.isHeld()) {
        assertThat(gaps).doesNotContain(each.name());
      } else if (each.kind() == Kind.PLAIN) {
        assertThat(gaps.contains(each.name()))
            .as("%s in %s", each, report)
            .isEqualTo(resolutions(report, each.name()).contains("ours"));
      }
    }

    Path result = directory.resolve("result.raw");
    cli.good("checkout", "web@2", result);
    Kernel.mounted(
        result,
        "loop",
        root -> {
          assertThat(shell("verify " + root)).isEmpty();
          assertThat(shell("list " + root)).containsExactlyInAnyOrderElementsOf(reported(report));
          histories.forEach(each -> assertMerged(each, root, report, isRefused));
        });
  }

  private String systemsScript(List<PackageHistory> histories) {
    Set<String> lines = new LinkedHashSet<>();
    List<String> ours = installed(histories, PackageHistory::ours, lines);
    List<String> theirs = installed(histories, PackageHistory::theirs, lines);
    List<String> common = installed(histories, PackageHistory::common, lines);
    for (PackageHistory each : histories) {
      String name = each.name();
      if (each.isNeeded()) {
        String relation = "requires " + name + " " + each.theirs().version;
        theirs.add(define("needs-" + name, Build.CURRENT, relation, lines));
      } else if (each.kind() == Kind.PLAIN) {
        theirs.add(define("wants-" + name, Build.CURRENT, "recommends " + name, lines));
      } else if (each.kind() == Kind.RENAMED) {
        theirs.add(define("new-" + name, Build.CURRENT, "replaces " + name, lines));
      } else if (each.kind() == Kind.MULTIARCH) {
        ours.add(define(name + "-foreign", each.ours(), "", lines));
      }
    }
    lines.add("build");
    lines.add("setup common " + String.join(" ", common));
    lines.add("setup ours " + String.join(" ", ours));
    lines.add("setup theirs " + String.join(" ", theirs));
    histories.stream()
        .filter(PackageHistory::isHeld)
        .forEach(each -> lines.add("hold ours " + each.name()));
    return String.join("\n", lines);
  }

  private static List<String> installed(
      List<PackageHistory> histories, Function<PackageHistory, Build> side, Set<String> lines) {
    List<String> packages = new ArrayList<>();
    for (PackageHistory each : histories) {
      Build build = side.apply(each);
      if (build != Build.NONE) {
        String relation = each.kind() == Kind.MODULAR ? "stream " + build.stream() : "";
        packages.add(define(each.name(), build, relation, lines));
      }
    }
    return packages;
  }

  private static String define(String name, Build build, String relation, Set<String> lines) {
    lines.add("define " + name + " " + build + " " + build.version + " " + relation);
    return name + "." + build;
  }

  private Path disk(String tree) {
    return Images.ext(
        directory.resolve(tree + ".raw"), "-t ext4 -b 4096", directory.resolve(tree), "200M");
  }

  private List<String> shell(String command) {
    return Tool.run("sh", "-ec", tools.functions + command).text().lines().toList();
  }

  private static JsonNode json(Cli.Outcome outcome) {
    assertThat(outcome.out()).as(outcome.err()).isNotEmpty();
    JsonNode report = JsonMapper.builder().build().readTree(new String(outcome.out(), UTF_8));
    assertThat(report.has("packages")).as(outcome.err()).isTrue();
    return report;
  }

  /** The image's packages, after the changes in the report. */
  private Set<String> reported(JsonNode report) {
    Set<String> packages = new TreeSet<>(shell("list " + directory.resolve("ours")));
    for (JsonNode each : report.get("removedPackages")) {
      assertThat(packages.remove(entry(each, "version"))).as("%s", each).isTrue();
    }
    for (JsonNode each : report.get("packages")) {
      if (!each.get("from").isNull()) {
        assertThat(entry(each, "from")).as("a kernel is never upgraded").doesNotStartWith("kernel");
        assertThat(packages.remove(entry(each, "from"))).as("%s", each).isTrue();
      }
      packages.add(entry(each, "to"));
    }
    return packages;
  }

  private static String entry(JsonNode change, String version) {
    return change.get("name").asString() + " " + change.get(version).asString();
  }

  private void assertMerged(PackageHistory history, Path root, JsonNode report, boolean isRefused) {
    Build result = installedBuild(root, history.name());
    String description = history + " became " + result + ": " + report;
    List<String> resolutions = resolutions(report, history.name());
    if (history.kind() == Kind.MULTIARCH) {
      if (installedBuild(root, history.name() + "-foreign") == Build.NONE) {
        assertThat(isRefused).as(description).isTrue();
        assertThat(resolutions).as(description).containsExactly("theirs");
      }
    } else if (history.isHeld()) {
      assertThat(result).as(description).isEqualTo(history.ours());
    } else if (history.hasOwnStream() && tools == PackageTools.RPM) {
      assertThat(history.isKeptBy(result)).as(description).isTrue();
      assertThat(result.stream()).as(description).isEqualTo(history.ours().stream());
    } else if (history.ours() == history.common()) {
      assertThat(result).as(description).isEqualTo(history.theirs());
    } else if (!history.isKeptBy(result)) {
      boolean isObsoleted = history.kind() == Kind.RENAMED;
      boolean isRequired = history.isNeeded() && history.ours().rank < history.theirs().rank;
      assertThat(isObsoleted || isRequired).as(description).isTrue();
      assertThat(resolutions).as(description).containsExactly(isObsoleted ? "theirs" : "open");
    } else if (history.theirs() == history.common()) {
      assertThat(result).as(description).isEqualTo(history.ours());
    }
    if (history.kind() == Kind.RENAMED) {
      assertThat(installedBuild(root, "new-" + history.name()))
          .as(description)
          .isEqualTo(history.ours() == Build.NONE ? Build.NONE : Build.CURRENT);
    }
  }

  /** The resolutions of a package's conflicts, for any architecture. */
  private static List<String> resolutions(JsonNode report, String name) {
    Stream<JsonNode> conflicts = report.get("packageConflicts").valueStream();
    return conflicts
        .filter(each -> each.get("name").asString().startsWith(name))
        .map(each -> each.get("resolution").isNull() ? "open" : each.get("resolution").asString())
        .toList();
  }

  private static Build installedBuild(Path root, String name) {
    Path file = root.resolve("opt/" + name);
    try {
      return Files.exists(file) ? Build.valueOf(Files.readString(file).strip()) : Build.NONE;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
