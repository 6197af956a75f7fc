package io.intarsia.packages.reader;

import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.files.LostFileException;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.system.SystemReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads what software a system has. */
public final class SoftwareReader {
  private final List<SystemTree> trees;
  private final FoundPackages found;
  private @Nullable OperatingSystem system;

  /** The first tree is the root file system; the others may belong to it. */
  public SoftwareReader(List<SystemTree> trees, Facts facts) {
    this.trees = List.copyOf(trees);
    this.found = new FoundPackages(facts);
  }

  @FunctionalInterface
  private interface Step {
    void read() throws IOException;
  }

  /** Reads as far as the files are there. */
  private void read(Step step) throws IOException {
    try {
      step.read();
    } catch (LostFileException e) {
      found.lost("/", e);
    }
  }

  /** Warms the cache for {@link #read}, except for the registry and the scattered licence files. */
  public void prepare(List<SystemFile> fileSystems) throws IOException {
    for (SystemTree tree : trees) {
      read(() -> new Databases(tree, found).readCached());
    }
    readLanguages(fileSystems);
  }

  private void readLanguages(List<SystemFile> fileSystems) throws IOException {
    for (SystemFile root : fileSystems) {
      new Languages(found).read(root);
    }
  }

  /** Reads the software in all file systems; {@code boot} is as in {@code OperatingSystem}. */
  public InstalledSoftware read(List<SystemFile> fileSystems, @Nullable String boot)
      throws IOException {
    for (SystemTree tree : trees) {
      read(() -> new Databases(tree, found).readAll());
      read(() -> system = system == null ? SystemReader.read(tree, boot) : system);
      read(() -> {
        OperatingSystem windows = new WindowsInstallation(tree, found).read(boot);
        system = system == null ? windows : system;
      });
    }
    readLanguages(fileSystems);
    return new InstalledSoftware(system, found.packages(), found.notes());
  }

  /** Whether all files were available, so that the result is final. */
  public boolean isWhole() {
    return found.isWhole();
  }
}
