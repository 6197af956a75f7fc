package io.intarsia.packages.reader;

import io.intarsia.bytes.IoAction;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.files.LostFileException;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.system.SystemReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads what software a system has. */
public final class SoftwareReader {
  private final List<Source> sources;
  private final FoundPackages found;
  private final Facts facts;
  private final Containers containers = new Containers();

  /**
   * A tree that may hold a system.
   *
   * @param fileSystems the directories to search for its language packages
   */
  public record Source(String partition, SystemTree tree, List<SystemFile> fileSystems) {}

  /** The first system in the sources is the one that boots. Sources without one belong to it. */
  public SoftwareReader(List<Source> sources, Facts facts) {
    this.sources = List.copyOf(sources);
    this.found = new FoundPackages(facts);
    this.facts = facts;
  }

  /** Reads as far as the files are there. */
  private void read(IoAction step) throws IOException {
    try {
      step.run();
    } catch (LostFileException e) {
      found.lost("/", e);
    }
  }

  /** Warms the cache for {@link #read}, except for the registry, licence files and file lists. */
  public void prepare() throws IOException {
    for (Source source : sources) {
      read(() -> new Databases(source.tree, found).readCached());
      for (SystemFile root : source.fileSystems) {
        new Languages(source.tree, found, containers).read(root);
      }
    }
  }

  /** Reads the software in all file systems; {@code boot} is as in {@code OperatingSystem}. */
  public InstalledSoftware read(@Nullable String boot) throws IOException {
    OperatingSystem booted = null;
    for (Source source : sources) {
      int first = found.count();
      OperatingSystem system = readSource(source, booted == null ? boot : null);
      // Packages of a root without a release file must not get the release of the next system.
      if (booted == null && !found.hasDatabase(first)) {
        booted = system;
      } else if (system != null) {
        found.assign(new OtherSystem(source.partition, system), first);
      }
    }
    return new InstalledSoftware(
        booted, found.packages(), found.notes(), containers.all(), List.of());
  }

  private @Nullable OperatingSystem readSource(Source source, @Nullable String boot)
      throws IOException {
    int first = found.count();
    List<OperatingSystem> systems = new ArrayList<>();
    read(() -> new Databases(source.tree, found).readAll());
    read(() -> Optional.ofNullable(SystemReader.read(source.tree, boot)).ifPresent(systems::add));
    read(() ->
        Optional.ofNullable(new WindowsInstallation(source.tree, found).read(boot))
            .ifPresent(systems::add));
    OperatingSystem system = systems.isEmpty() ? null : systems.getFirst();
    Ownership ownership = new Ownership(source.tree, found, facts);
    for (SystemFile root : source.fileSystems) {
      int before = found.count();
      new Languages(source.tree, found, containers).read(root);
      ownership.add(root, before);
    }
    read(() -> ownership.assign(system, first));
    return system;
  }

  /** Whether all files were available, so that the result is final. */
  public boolean isWhole() {
    return found.isWhole();
  }
}
