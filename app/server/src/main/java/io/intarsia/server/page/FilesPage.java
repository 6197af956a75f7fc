package io.intarsia.server.page;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.PathState;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.library.view.MountedPath;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The file browser: directory listings and file previews. */
final class FilesPage {
  private static final int PAGE_SIZE = 500;
  private static final int WAIT_MILLIS = 2000;

  /** The time budget for joining single subdirectories, which is only a convenience. */
  private static final long TIME_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private FilesPage() {}

  @FunctionalInterface
  interface Work {
    void run(StoredVersion version, StoredPath path) throws IOException;
  }

  /** Opens the requested tree and resolves the path. */
  static void open(Visit visit, Work work) throws IOException {
    try (OpenTrees trees = visit.library().openTrees()) {
      StoredVersion version = trees.version(visit.version());
      work.run(version, StoredPath.find(version, requested(visit)));
    }
  }

  static PathReference requested(Visit visit) throws IOException {
    String part = visit.value("part");
    byte[] path = NameBytes.encode("/" + visit.part("path"));
    return new PathReference(visit.version(), part.isEmpty() ? null : part, path);
  }

  /** The requested path without symbolic links, in a version that a check-in cannot change. */
  static PathReference resolved(Visit visit, StoredVersion version, StoredPath path)
      throws IOException {
    return new PathReference(
        ImageReference.parse(version.name()),
        requested(visit).partition(),
        NameBytes.encode("/" + path.text()));
  }

  static void show(Visit visit) throws IOException {
    try (OpenTrees trees = visit.library().openTrees()) {
      StoredVersion version = trees.version(visit.version());
      String name = version.name();
      int number = Integer.parseInt(name.substring(name.indexOf('@') + 1));
      ImageHeader image = ImageHeader.of(visit, ImageHeader.FILES, number);
      List<VersionSummary> versions = visit.library().versions(image.image().name());
      FilesHeader asked = FilesHeader.unresolved(visit, image, versions);
      if (visit.number("version") > 0) { // from the selector: a form cannot build a URL's path
        visit.redirect(asked.inVersion(visit.number("version"), "files"));
        return;
      }
      StoredPath path;
      try {
        path = StoredPath.find(version, requested(visit));
      } catch (LibraryException e) {
        showMissing(visit, asked, PathState.of(trees, requested(visit)), Failure.of(e));
        return;
      }
      List<String> parts = new ArrayList<>(version.partitions());
      parts.addAll(version.inFiles());
      List<Unexamined> unexamined = visit.library().coverage().ofPath(requested(visit));
      var head = new FilesHeader(image, asked.part(), parts, path.names(), unexamined, versions);
      if (path.entry().type() != FileType.DIRECTORY) {
        showFile(visit, head, path);
      } else if (visit.query("archive") == null) {
        showDirectory(visit, head, path);
      } else {
        showArchive(visit, head.forArchive(), resolved(visit, version, path));
      }
    }
  }

  /** Keeps the selector and the history within reach, since another version may have the path. */
  private static void showMissing(Visit visit, FilesHeader head, PathState state, Failure failure)
      throws IOException {
    String problem =
        state instanceof PathState.Absent
            ? "This version has no such file or directory."
            : "This path cannot be shown: " + failure.message();
    visit.response().setStatus(failure.kind().status());
    visit.show(head.title(), "file-missing.jte", Map.of("head", head, "problem", problem));
  }

  private static void showFile(Visit visit, FilesHeader head, StoredPath path) throws IOException {
    FileRow file = new FileRow(path.names().getLast(), path.entry());
    var values = Map.of("head", head, "file", file, "preview", FilePreview.of(path));
    visit.show(head.title(), "file.jte", values);
  }

  /** Shows the size of a directory's archive and what it lacks, and offers the download. */
  private static void showArchive(Visit visit, FilesHeader head, PathReference directory)
      throws IOException {
    Inspection inspection = visit.library().inspection();
    Map<String, Object> values = new HashMap<>(Map.of("head", head));
    values.put(
        "preview",
        BackgroundTasks.await(
            visit,
            ExtractPreview.class,
            head.archive().toString(),
            WAIT_MILLIS,
            () -> inspection.previewExtraction(List.of(directory), Progress.none())));
    visit.show(head.title(), "archive.jte", values);
  }

  private static void showDirectory(Visit visit, FilesHeader head, StoredPath path)
      throws IOException {
    int from = visit.number("from");
    List<TreeEntry> entries = new ArrayList<>();
    path.tree()
        .directory(path.entry())
        .list(
            from,
            entry -> {
              entries.add(entry);
              return entries.size() <= PAGE_SIZE;
            });
    String next = "";
    if (entries.size() > PAGE_SIZE) {
      next = visit.urlWith("from", entries.removeLast().position());
    }
    List<FileRow> rows = new ArrayList<>();
    long end = System.nanoTime() + TIME_BUDGET_NANOS;
    for (TreeEntry entry : entries) {
      FileRow row = FileRow.of(entry);
      MountedPath child = path.mounted().child(entry.stored());
      if (child.involvesMounts()) {
        rows.add(new FileRow(row.name(), FileTree.entryOf(child.path())));
      } else {
        rows.add(System.nanoTime() < end ? row.joined(path.tree()) : row);
      }
    }
    if (from == 0 && next.isEmpty()) {
      rows.sort(Comparator.comparing(row -> !row.isDirectory()));
    }
    String ofMount = Objects.requireNonNullElse(path.mounted().problem(), "");
    String problem =
        head.unexamined().stream().anyMatch(part -> part.repeats(ofMount)) ? "" : ofMount;
    var values = Map.of("head", head, "rows", rows, "from", from, "next", next, "problem", problem);
    visit.show(head.title(), "directory.jte", values);
  }
}
