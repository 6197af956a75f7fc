package io.intarsia.maintain.update;

import io.intarsia.catalog.Omission;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.status.ShortList;
import io.intarsia.maintain.rebase.boot.BootUpdate;
import io.intarsia.maintain.rebase.dpkg.DpkgUpgrade;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.rebase.rpm.RpmUpgrade;
import io.intarsia.maintain.system.ScriptDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs {@code update.sh} in an image, and collects what it reports. */
final class UpdateScript {
  private static final String SCRIPT = "update.sh";
  private static final String REMOVED = " removed";

  private final ScriptDirectory directory;
  private final String functions;
  private final PackageFailure failure;
  private final Consumer<String> warnings;
  private final Set<String> pending = new TreeSet<>();
  private final Set<String> withdrawn = new TreeSet<>();
  private final List<Omission> omissions = new ArrayList<>();

  UpdateScript(ScriptDirectory directory, PackageFailure failure, Consumer<String> warnings)
      throws IOException {
    this.directory = directory;
    this.functions = failure.manager().equals("apt") ? "apt.sh" : "dnf.sh";
    this.failure = failure;
    this.warnings = warnings;
    directory.add(UpdateScript.class, SCRIPT);
    directory.add(UpdateScript.class, functions);
    directory.add(DpkgUpgrade.class, "apt-unattended.sh");
    directory.add(BootUpdate.class, "generate.sh");
    directory.add(RpmUpgrade.class, "rpm-boot.sh");
  }

  /** Plans again without each withdrawn version, because an older one may then take its place. */
  void plan(Predicate<String> isWithdrawn, boolean isSecurityOnly) throws IOException {
    if (isSecurityOnly) {
      Files.createFile(directory.files().resolve("security"));
    }
    while (true) {
      pending.clear();
      omissions.clear();
      Files.write(directory.files().resolve("withdrawn"), withdrawn);
      run("plan", "the image's package manager could not check for updates");
      List<String> found =
          pending.stream()
              .filter(each -> !each.endsWith(REMOVED) && isWithdrawn.test(each))
              .toList();
      if (found.isEmpty()) {
        return;
      }
      if (!withdrawn.addAll(found)) {
        throw new LibraryException(
            "the image's package manager would not leave out "
                + ShortList.of(found)
                + "; hold it with 'intarsia edit', or install it with --retry");
      }
    }
  }

  void upgrade() throws IOException {
    run("upgrade", "the image's package manager could not install the updates");
  }

  List<String> pending() {
    return List.copyOf(pending);
  }

  List<Omission> omissions() {
    List<Omission> all = new ArrayList<>(omissions);
    withdrawn.forEach(each -> all.add(new Omission(Omission.Cause.WITHDRAWN, each)));
    return all;
  }

  private void run(String task, String summary) throws IOException {
    if (directory.runSilently(SCRIPT, List.of(functions, task)) != 0) {
      throw failure.explain(summary, directory.errors());
    }
    directory.output().lines().forEach(this::read);
  }

  private void read(String line) {
    String[] fields = line.replaceAll("\\p{Cc}", " ").split(" ", 2);
    String value = fields[fields.length - 1];
    switch (fields[0]) {
      case "install" -> pending.add(value);
      case "remove" -> pending.add(value + REMOVED);
      case "keep" -> omissions.add(new Omission(Omission.Cause.KEPT_BACK, value));
      case "frozen" -> omissions.add(new Omission(Omission.Cause.FROZEN, value));
      case "unreachable" ->
          omissions.add(new Omission(Omission.Cause.UNREACHABLE, directory.masked(value)));
      case "snap" -> omissions.add(new Omission(Omission.Cause.SNAP, value));
      case "warn" -> warnings.accept(directory.masked(value));
      case "unchanged" -> pending.clear();
      default -> {}
    }
  }
}
