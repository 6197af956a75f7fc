package io.intarsia.command.inventory;

import io.intarsia.command.terminal.CsvTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The tables of an inventory. Changing their columns requires a new {@link Part#FORMAT}. */
enum Table {
  VERSIONS("is_default id created virtual_bytes system release architecture hostname"),
  PACKAGES("manager name package_version architecture source source_version section licence path"),
  FILES("partition path type mode uid gid size mtime sha256 target path_bytes target_bytes");

  private final String columns;

  Table(String columns) {
    this.columns = "image version " + columns;
  }

  /** The directory with one part for each version. */
  Path parts(Path inventory) {
    return inventory.resolve(name().toLowerCase(Locale.ROOT));
  }

  /** The combined file with the rows of all versions. */
  Path joined(Path inventory) {
    return inventory.resolve(name().toLowerCase(Locale.ROOT) + ".csv");
  }

  CsvTable begin(Path file, boolean isForSpreadsheets) throws IOException {
    return new CsvTable(file, isForSpreadsheets, columns.split(" "));
  }
}
