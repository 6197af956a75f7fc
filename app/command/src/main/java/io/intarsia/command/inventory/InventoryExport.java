package io.intarsia.command.inventory;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Updates the CSV tables in a directory to match the versions that the user can read. */
public final class InventoryExport {
  private final LibraryServices library;
  private final Request request;
  private final Consumer<String> notes;
  private final Map<Part, WrittenPart> written = new LinkedHashMap<>();
  private int added;
  private int damaged;

  /**
   * What to write.
   *
   * @param isPartsOnly whether to skip combining the per-version parts into one file per table
   */
  public record Request(
      Path directory, boolean isDefaultOnly, boolean isForSpreadsheets, boolean isPartsOnly) {}

  /**
   * The row counts of the three tables, and what changed.
   *
   * @param added versions whose parts were written
   * @param removed versions whose parts were deleted
   * @param damaged versions that were skipped
   */
  public record Result(
      long versions, long packages, long files, int added, int removed, int damaged) {}

  /**
   * @param notes receives warnings
   */
  public InventoryExport(LibraryServices library, Request request, Consumer<String> notes) {
    this.library = library;
    this.request = request;
    this.notes = notes;
  }

  /** Updates the tables, after waiting for any other process that is using the directory. */
  public Result run(Progress progress) throws IOException {
    try (InventoryDirectory directory = new InventoryDirectory(request.directory(), notes)) {
      List<Part> parts = selectParts();
      Set<String> kept = names(parts);
      // Delete first, so that readers never see two parts with the same name and number.
      int removed = directory.retain(kept);
      InventoryDirectory.IN_PARTS.forEach(table -> kept.add(table.name()));
      InventoryJournal journal = new InventoryJournal(request.directory(), kept);
      writeParts(parts, journal, progress);
      if (written.size() < parts.size()) {
        removed += directory.retain(names(written.keySet()));
      }
      writeJoined(journal);
      return new Result(
          written.size(), rows(Table.PACKAGES), rows(Table.FILES), added, removed, damaged);
    }
  }

  private List<Part> selectParts() throws IOException {
    return library.inspection().allVersions(request.isDefaultOnly()).stream()
        .map(version -> Part.of(version, request.isForSpreadsheets()))
        .toList();
  }

  private static Set<String> names(Collection<Part> parts) {
    return new HashSet<>(parts.stream().map(Part::name).toList());
  }

  private void writeParts(List<Part> parts, InventoryJournal journal, Progress progress)
      throws IOException {
    PartWriter writer =
        new PartWriter(library, request.directory(), request.isForSpreadsheets(), notes);
    progress.begin("writing tables", -1);
    try {
      for (Part part : parts) {
        try {
          write(part, writer, journal);
        } catch (NoSuchVersionException e) {
          noteRemoved(part.reference());
        } catch (IOException e) {
          if (Failure.of(e).kind() != Failure.Kind.DAMAGED) {
            throw e;
          }
          notes.accept(part.reference() + " was omitted from the tables: " + e.getMessage());
          damaged++;
        }
      }
    } finally {
      progress.end();
    }
  }

  private void write(Part part, PartWriter writer, InventoryJournal journal) throws IOException {
    List<String> line = journal.get(part.name());
    WrittenPart known = line == null ? null : WrittenPart.of(line);
    WrittenPart rewritten = writer.update(part, known);
    if (rewritten != null) {
      journal.put(part.name(), rewritten.values());
      written.put(part, rewritten);
      added++;
    } else if (known != null) {
      written.put(part, known);
    }
  }

  private void noteRemoved(Object name) {
    notes.accept(name + " was omitted from the tables: it was removed or renamed during this run");
  }

  private void writeJoined(InventoryJournal journal) throws IOException {
    JoinedTables joined =
        new JoinedTables(request.directory(), journal, request.isForSpreadsheets(), written);
    for (Table table : InventoryDirectory.IN_PARTS) {
      if (request.isPartsOnly()) {
        joined.drop(table, notes);
      } else {
        joined.join(table);
      }
    }
    joined.writeVersions();
  }

  private long rows(Table table) {
    return written.values().stream().mapToLong(part -> part.rows(table)).sum();
  }
}
