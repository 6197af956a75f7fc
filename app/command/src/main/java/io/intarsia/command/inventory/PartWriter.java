package io.intarsia.command.inventory;

import io.intarsia.command.report.FileReport;
import io.intarsia.command.report.FileTime;
import io.intarsia.command.terminal.CsvTable;
import io.intarsia.library.Library;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the packages and files of one version at a time. */
record PartWriter(
    Library library, Path inventory, boolean isForSpreadsheets, Consumer<String> notes) {
  private static final byte[] ROOT = {'/'};

  /**
   * Writes a part unless it is up to date. Packages that produced warnings are read again on every
   * run, because a repair may have made more of them readable.
   *
   * @param known the journal's entry for the part, or null
   * @return null if nothing was written
   */
  @Nullable WrittenPart update(Part part, @Nullable WrittenPart known) throws IOException {
    String before = known != null && known.bytes() == bytes(part) ? known.notes() : null;
    if ("".equals(before)) {
      return null;
    }
    InstalledSoftware software = library.software(part.reference());
    software.notes().forEach(note -> notes.accept(part.reference() + ": " + note));
    String warnings = software.notes().isEmpty() ? "" : Part.digest(software.notes().toString());
    if (warnings.equals(before)) {
      return null;
    }
    try (CsvTable packages = begin(Table.PACKAGES, part);
        CsvTable files = begin(Table.FILES, part)) {
      for (InstalledPackage each : software.packages()) {
        add(packages, part, each);
      }
      for (String partition : fileSystems(library.show(part.reference()))) {
        library.ls(
            new PathReference(part.reference(), partition, ROOT),
            true,
            file -> add(files, part, partition, file));
      }
      return new WrittenPart(
          packages.finish(), files.finish(), bytes(part), warnings, cells(software.system()));
    }
  }

  private CsvTable begin(Table table, Part part) throws IOException {
    return table.begin(part.file(table, inventory), isForSpreadsheets);
  }

  /** The total size of both files, or -1 if one is missing. */
  private long bytes(Part part) throws IOException {
    try {
      return Files.size(part.file(Table.PACKAGES, inventory))
          + Files.size(part.file(Table.FILES, inventory));
    } catch (NoSuchFileException e) {
      return -1;
    }
  }

  private static List<String> fileSystems(VersionDetails version) {
    List<String> names = new ArrayList<>();
    for (VersionDetails.DiskDetails disk : version.disks()) {
      for (VersionDetails.PartitionDetails partition : disk.partitions()) {
        if (partition.filesystem() != null && partition.filesystem().understood()) {
          names.add(partition.name());
        }
      }
    }
    if (!version.attachments().isEmpty()) {
      names.add(StoredFileSystems.ATTACHMENTS);
    }
    return names;
  }

  private static List<String> cells(@Nullable OperatingSystem system) {
    return system == null
        ? List.of("", "", "", "")
        : List.of(
            system.id(),
            Objects.requireNonNullElse(system.release(), ""),
            Objects.requireNonNullElse(system.architecture(), ""),
            Objects.requireNonNullElse(system.hostname(), ""));
  }

  private static void add(CsvTable table, Part part, InstalledPackage each) throws IOException {
    table.row(
        part.version().image(),
        part.version().version(),
        each.manager(),
        each.name(),
        each.version(),
        each.architecture(),
        each.source(),
        each.sourceVersion(),
        each.section(),
        each.licence(),
        each.location());
  }

  private static void add(CsvTable table, Part part, String partition, ListedFile file)
      throws IOException {
    if (Arrays.equals(file.path(), ROOT)) {
      return;
    }
    table.row(
        part.version().image(),
        part.version().version(),
        partition,
        CsvTable.text(file.path()),
        file.type().label(),
        FileReport.octal(file.mode()),
        file.uid(),
        file.gid(),
        file.size(),
        FileTime.rfc3339(file),
        file.sha256(),
        CsvTable.text(file.target()),
        CsvTable.bytes(file.path()),
        CsvTable.bytes(file.target()));
  }
}
