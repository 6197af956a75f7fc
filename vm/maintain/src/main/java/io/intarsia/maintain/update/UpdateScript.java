package io.intarsia.maintain.update;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.status.ShortList;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.cache.Downloads;
import io.intarsia.maintain.rebase.boot.BootUpdate;
import io.intarsia.maintain.rebase.dpkg.DpkgUpgrade;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.rebase.rpm.RpmUpgrade;
import io.intarsia.maintain.system.ScriptDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs {@code update.sh} in an image, and collects what it reports. */
final class UpdateScript {
  private static final String SCRIPT = "update.sh";
  private static final String INSTALL_FAILED =
      "the image's package manager could not install the updates";
  private static final int MAX_INDEXES = 200;
  private static final int MAX_ORIGINAL_BYTES = 1 << 20;

  private final ScriptDirectory directory;
  private final String functions;
  private final PackageFailure failure;
  private final Predicate<String> isWithdrawn;
  private final Downloads downloads;
  private @Nullable String sources;

  UpdateScript(ScriptDirectory directory, PackageFailure failure, UpdateRequest request)
      throws IOException {
    this.directory = directory;
    this.functions = failure.manager().equals("apt") ? "apt.sh" : "dnf.sh";
    this.failure = failure;
    this.isWithdrawn = request.isWithdrawn();
    this.downloads = directory.downloads();
    this.sources = downloads.sources();
    directory.add(UpdateScript.class, SCRIPT);
    directory.add(UpdateScript.class, functions);
    directory.add(DpkgUpgrade.class, "apt-unattended.sh");
    directory.add(BootUpdate.class, "generate.sh");
    directory.add(RpmUpgrade.class, "rpm-boot.sh");
    if (request.isSecurityOnly()) {
      Files.createFile(directory.files().resolve("security"));
    }
  }

  /** The scripts that plan, since another release may plan differently. */
  static String code() throws IOException {
    StringBuilder code = new StringBuilder();
    for (String script : List.of(SCRIPT, "apt.sh", "dnf.sh")) {
      try (InputStream in = UpdateScript.class.getResourceAsStream(script)) {
        code.append(RawText.of(Objects.requireNonNull(in).readAllBytes()));
      }
    }
    return code.toString();
  }

  UpdatePlan plan() throws IOException {
    return downloads.withLists("", this::planWithoutWithdrawn);
  }

  /** What the next check would find in the updated system. */
  UpdatePlan planAgain() throws IOException {
    String before = sources;
    sources = directory.downloads().sources();
    if (sources == null || !sources.equals(before)) {
      Files.createFile(directory.files().resolve("stale"));
    }
    return planWithoutWithdrawn();
  }

  /** Plans again without each withdrawn version, because an older one may then take its place. */
  private UpdatePlan planWithoutWithdrawn() throws IOException {
    Set<String> withdrawn = new TreeSet<>();
    while (true) {
      Files.write(directory.files().resolve("withdrawn"), withdrawn);
      UpdatePlan plan = run("plan", "the image's package manager could not check for updates");
      List<String> found = plan.values("install").stream().filter(isWithdrawn).toList();
      if (found.isEmpty()) {
        return plan.with(withdrawn.stream().map(each -> "withdrawn " + each).toList())
            .with(state(plan.values("list")));
      }
      if (!withdrawn.addAll(found)) {
        throw new LibraryException(
            "the image's package manager would not leave out "
                + ShortList.of(found)
                + "; hold it with 'intarsia edit', or install it with --retry");
      }
    }
  }

  /** The lines for the state of the repositories; none if that of one is unknown. */
  private List<String> state(List<String> lists) throws IOException {
    Set<String> remote = new TreeSet<>(lists);
    if (remote.removeIf(each -> each.matches("\\S+ (file|copy):.*")) && remote.isEmpty()) {
      return Stream.of("sources ", "state ", "index ")
          .map(word -> word + UpdatePlan.LOCAL)
          .toList();
    }
    if (sources == null || remote.isEmpty() || remote.size() > MAX_INDEXES) {
      return List.of();
    }
    StringBuilder state = new StringBuilder();
    List<String> indexes = new ArrayList<>();
    for (String each : remote) {
      String[] fields = each.split(" ", 2);
      String content = directory.readCache(fields[0], RepositoryIndex.MAX_BYTES);
      if (content == null) {
        return List.of();
      }
      RepositoryIndex index = new RepositoryIndex(content);
      state.append(index.lasting().digest());
      if (fields.length == 2 && fields[1].matches("https?://[^@]*")) {
        indexes.add("index " + index.digest() + " " + fields[1]);
      }
    }
    return Stream.concat(
            Stream.of("sources " + sources, "state " + state),
            indexes.size() == remote.size() ? indexes.stream() : Stream.empty())
        .toList();
  }

  /** Returns what the upgrade has reported. */
  UpdatePlan upgrade(UpdatePlan plan) throws IOException {
    Set<String> names =
        plan.values("install").stream()
            .map(each -> each.split("[: ]", 2)[0])
            .collect(Collectors.toSet());
    downloads.withPackages(names, () -> run("download", INSTALL_FAILED));
    return run("upgrade", INSTALL_FAILED);
  }

  /** The text of a file in a package that was just installed; null if it is not at hand. */
  @Nullable String original(String packageName, String path) throws IOException {
    return functions.equals("apt.sh")
            && directory.runSilently(SCRIPT, List.of(functions, "original", packageName, path)) == 0
        ? directory.readCache("original", MAX_ORIGINAL_BYTES)
        : null;
  }

  private UpdatePlan run(String task, String summary) throws IOException {
    if (directory.runSilently(SCRIPT, List.of(functions, task)) != 0) {
      throw failure.explain(summary, directory.errors());
    }
    return new UpdatePlan(
        directory
            .output()
            .lines()
            .map(line -> line.replaceAll("\\p{Cc}", " "))
            .filter(line -> !line.matches("(index|sources|state|withdrawn) .*"))
            .map(line -> line.matches("(unreachable|warn) .*") ? directory.masked(line) : line)
            .toList());
  }
}
