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

  /**
   * @param trees of the system from its root on, then of others that may be beside it
   */
  public SoftwareReader(List<SystemTree> trees, Facts facts) {
    this.trees = List.copyOf(trees);
    this.found = new FoundPackages(facts);
  }

  /** Reads something of the files. */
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

  /**
   * Reads which packages there are, so that {@link #read} finds most of it among the facts. It
   * leaves out Debian's licences: their files lie all over a disk, and take twice the time of the
   * rest.
   */
  public void prepare(List<SystemFile> fileSystems) throws IOException {
    for (SystemTree tree : trees) {
      read(() -> new Databases(tree, found).read());
    }
    readLanguages(fileSystems);
  }

  private void readLanguages(List<SystemFile> fileSystems) throws IOException {
    for (SystemFile root : fileSystems) {
      new Languages(found).read(root);
    }
  }

  /**
   * Reads all.
   *
   * @param fileSystems the roots of all file systems, in which programs may lie
   * @param boot as in {@link io.intarsia.packages.OperatingSystem#boot}
   */
  public InstalledSoftware read(List<SystemFile> fileSystems, @Nullable String boot)
      throws IOException {
    for (SystemTree tree : trees) {
      read(() -> new Databases(tree, found).readWithLicences());
      read(() -> system = system == null ? SystemReader.read(tree, boot) : system);
    }
    readLanguages(fileSystems);
    return new InstalledSoftware(system, found.packages(), found.notes());
  }

  /** Whether all files were there, so that another look would find nothing else. */
  public boolean isWhole() {
    return found.isWhole();
  }
}
