package io.intarsia.command;

import io.intarsia.command.report.FileReport;
import io.intarsia.command.report.FileTime;
import io.intarsia.command.terminal.CsvTable;
import io.intarsia.command.terminal.HostFiles;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.view.ListedFile;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code intarsia inventory}. */
final class InventoryCommand extends LibraryCommand {
  private static final byte[] ANY_NAME = {'*'};

  private final Word<String> directory =
      parameter("DIR", "The directory to write into; it is made if there is none.");

  private final Word<Boolean> defaultOnly =
      flag("--default-only", "Only the default version of each image.");

  private final Word<Boolean> spreadsheet =
      flag(
          "--spreadsheet",
          "For Excel and LibreOffice: an apostrophe stands before text that looks like a formula.");

  InventoryCommand(Intarsia program) {
    super(
        program,
        "inventory",
        "Writes the files and packages of all versions as CSV tables, for DuckDB, SQLite or Spark.",
        "DIR gets versions.csv, packages.csv and files.csv, in place of older ones.");
    examples("intarsia inventory tables", "intarsia inventory tables --default-only");
  }

  @Override
  protected int run(Library library) throws IOException {
    Path into = Files.createDirectories(HostFiles.path(directory.get()));
    long versions;
    long packages;
    try (CsvTable versionTable =
            new CsvTable(
                into.resolve("versions.csv"),
                spreadsheet.get(),
                "image",
                "version",
                "is_default",
                "id",
                "created",
                "virtual_bytes",
                "system",
                "release",
                "architecture",
                "hostname");
        CsvTable packageTable =
            new CsvTable(
                into.resolve("packages.csv"),
                spreadsheet.get(),
                "image",
                "version",
                "manager",
                "name",
                "package_version",
                "architecture",
                "source",
                "source_version",
                "section",
                "licence",
                "path")) {
      for (ImageSummary image : library.list()) {
        for (VersionSummary version : library.versions(image.name())) {
          if (version.isDefault() || !defaultOnly.get()) {
            add(library, version, versionTable, packageTable);
          }
        }
      }
      versions = versionTable.finish();
      packages = packageTable.finish();
    }
    report(versions, packages, writeFiles(library, into.resolve("files.csv")));
    return ExitStatus.DONE;
  }

  private void add(
      Library library, VersionSummary version, CsvTable versionTable, CsvTable packageTable)
      throws IOException {
    ImageReference name = new ImageReference(version.image(), version.version());
    InstalledSoftware software = library.software(name);
    software.notes().forEach(note -> program.note(name + ": " + note));
    OperatingSystem system = software.system();
    versionTable.row(
        version.image(),
        version.version(),
        version.isDefault(),
        version.id(),
        version.created(),
        version.virtualBytes(),
        system == null ? null : system.id(),
        system == null ? null : system.release(),
        system == null ? null : system.architecture(),
        system == null ? null : system.hostname());
    for (InstalledPackage each : software.packages()) {
      packageTable.row(
          version.image(),
          version.version(),
          each.manager(),
          each.name(),
          each.version(),
          each.architecture(),
          each.source(),
          each.sourceVersion(),
          each.section(),
          each.licence(),
          each.path());
    }
  }

  private long writeFiles(Library library, Path file) throws IOException {
    program.progress().begin("writing files.csv", -1);
    try (CsvTable table =
        new CsvTable(
            file,
            spreadsheet.get(),
            "image",
            "version",
            "partition",
            "path",
            "type",
            "mode",
            "uid",
            "gid",
            "size",
            "mtime",
            "sha256",
            "target",
            "path_bytes",
            "target_bytes")) {
      library.search(
          new SearchQuery(ANY_NAME, null, null, !defaultOnly.get()), hit -> add(table, hit));
      return table.finish();
    } finally {
      program.progress().end();
    }
  }

  private static void add(CsvTable table, SearchHit hit) throws IOException {
    ListedFile file = hit.file();
    table.row(
        hit.image(),
        hit.version(),
        hit.partition(),
        CsvTable.text(file.path()),
        file.type().label(),
        FileReport.octal(file.mode()),
        file.uid(),
        file.gid(),
        file.size(),
        FileTime.standard(file),
        file.sha256(),
        CsvTable.text(file.target()),
        CsvTable.bytes(file.path()),
        CsvTable.bytes(file.target()));
  }

  private void report(long versions, long packages, long files) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object()
            .put("directory", directory.get())
            .put("versions", versions)
            .put("packages", packages)
            .put("files", files)
            .endObject();
      }
    } else {
      try (TextOutput text = report()) {
        text.line("versions.csv  " + versions + " rows");
        text.line("packages.csv  " + packages + " rows");
        text.line("files.csv     " + files + " rows");
      }
    }
  }
}
