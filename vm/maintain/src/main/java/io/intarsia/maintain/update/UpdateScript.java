package io.intarsia.maintain.update;

import io.intarsia.maintain.rebase.boot.BootUpdate;
import io.intarsia.maintain.rebase.dpkg.DpkgUpgrade;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.rebase.rpm.RpmUpgrade;
import io.intarsia.maintain.system.ScriptDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs {@code update.sh} in an image, and collects what it reports. */
final class UpdateScript {
  private static final String SCRIPT = "update.sh";

  private final ScriptDirectory directory;
  private final String functions;
  private final PackageFailure failure;
  private final Consumer<String> warnings;
  private final Set<String> pending = new TreeSet<>();
  private final Set<String> keptBack = new TreeSet<>();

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

  void plan() throws IOException {
    run("plan", "the image's package manager could not check for updates");
  }

  void upgrade() throws IOException {
    run("upgrade", "the image's package manager could not install the updates");
  }

  List<String> pending() {
    return List.copyOf(pending);
  }

  List<String> keptBack() {
    return List.copyOf(keptBack);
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
      case "remove" -> pending.add(value + " removed");
      case "keep" -> keptBack.add(value);
      case "warn" -> warnings.accept(value);
      case "unchanged" -> pending.clear();
      default -> {}
    }
  }
}
