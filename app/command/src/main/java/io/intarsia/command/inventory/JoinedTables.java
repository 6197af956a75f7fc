package io.intarsia.command.inventory;

import io.intarsia.command.terminal.CsvTable;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Combines the per-version parts into one file per table.
 *
 * @param parts in row order
 */
record JoinedTables(
    Path inventory,
    InventoryJournal journal,
    boolean isForSpreadsheets,
    Map<Part, WrittenPart> parts) {
  /** Writes the versions table, which holds all mutable data, such as the default version. */
  void writeVersions() throws IOException {
    try (CsvTable table = begin(Table.VERSIONS)) {
      for (Map.Entry<Part, WrittenPart> part : parts.entrySet()) {
        VersionSummary version = part.getKey().version();
        List<String> system = part.getValue().system();
        table.row(
            version.image(),
            version.version(),
            version.isDefault(),
            version.id(),
            version.created(),
            version.virtualBytes(),
            system.get(0),
            system.get(1),
            system.get(2),
            system.get(3));
      }
      table.finish();
    }
  }

  /** Concatenates the parts of a table, unless the combined file is up to date. */
  void join(Table table) throws IOException {
    StringBuilder all = new StringBuilder().append(isForSpreadsheets);
    parts.forEach((part, written) -> all.append(part.name()).append(written.values()));
    String digest = Part.digest(all.toString());
    if (List.of(digest, stamp(table)).equals(journal.get(table.name()))) {
      return;
    }
    try (CsvTable joined = begin(table)) {
      for (Map.Entry<Part, WrittenPart> part : parts.entrySet()) {
        joined.append(part.getKey().file(table, inventory), part.getValue().rows(table));
      }
      joined.finish();
    }
    journal.put(table.name(), List.of(digest, stamp(table)));
  }

  /**
   * Deletes a combined file from an earlier run, which would become stale. Foreign files are kept.
   */
  void drop(Table table, Consumer<String> notes) throws IOException {
    Path file = table.joined(inventory);
    List<String> known = journal.get(table.name());
    if (known != null && known.getLast().equals(stamp(table))) {
      Files.delete(file);
    } else if (Files.exists(file)) {
      notes.accept(
          file + " is not updated with --parts-only; delete the file if it is from an earlier run");
    }
  }

  private CsvTable begin(Table table) throws IOException {
    return table.begin(table.joined(inventory), isForSpreadsheets);
  }

  /** Changes whenever the file is modified. */
  private String stamp(Table table) throws IOException {
    Path file = table.joined(inventory);
    return Files.exists(file) ? Files.size(file) + " " + Files.getLastModifiedTime(file) : "";
  }
}
