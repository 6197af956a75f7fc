package io.intarsia.command.report;

import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.view.ListedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a search has found, one line for each file of an image: versions that have the same file
 * stand together, the newest as a path that other commands take.
 */
public final class SearchReport implements AutoCloseable {
  /** Files that are kept to wait for more versions of them; beyond, a file may have two lines. */
  private static final int MAX_FILES = 100_000;

  private final TextOutput text;
  private final Map<Same, Found> files = new LinkedHashMap<>();
  private String image = "";

  /** What is equal where versions have the same file. */
  private record Same(
      String partition, String path, long size, long seconds, int nanos, @Nullable String sha256) {}

  private record Found(ListedFile file, List<Integer> versions) {}

  public SearchReport(TextOutput text) {
    this.text = text;
  }

  /** Whether nothing was found so far. */
  public boolean isEmpty() {
    return image.isEmpty();
  }

  public void add(SearchHit hit) throws IOException {
    if (!hit.image().equals(image) || files.size() >= MAX_FILES) {
      print();
      image = hit.image();
    }
    ListedFile file = hit.file();
    Same same =
        new Same(
            hit.partition(),
            new String(file.path(), StandardCharsets.ISO_8859_1),
            file.size(),
            file.mtimeSeconds(),
            file.mtimeNanos(),
            file.sha256());
    files
        .computeIfAbsent(same, _ -> new Found(file, new ArrayList<>()))
        .versions
        .add(hit.version());
  }

  private void print() throws IOException {
    for (Map.Entry<Same, Found> each : files.entrySet()) {
      Found found = each.getValue();
      List<Integer> older = found.versions.subList(0, found.versions.size() - 1);
      FileReport.sizeAndTime(text, found.file)
          .print(image + "@" + found.versions.getLast() + ":" + each.getKey().partition + ":")
          .name(found.file.path())
          .line(older.isEmpty() ? "" : "  (also in " + VersionNumbers.text(older) + ")");
    }
    files.clear();
  }

  /** Prints what is left. */
  @Override
  public void close() throws IOException {
    print();
  }
}
