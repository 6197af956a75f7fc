package io.intarsia.command.report;

import io.intarsia.bytes.work.Budget;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.PathReference;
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
 * Prints search results, one line per file of an image. Versions with an identical file are
 * grouped, and the newest is shown as a path that other commands accept.
 */
public final class SearchReport implements AutoCloseable {
  /** The memory for grouping. Beyond this, a file may appear on two lines. */
  private static final int MAX_BYTES = Budget.scaled(64 << 20);

  private static final int FILE_BYTES = 500;

  private final TextOutput text;
  private final Map<Key, Found> files = new LinkedHashMap<>();
  private String image = "";
  private long bytes;

  /** The attributes that identify the same file in different versions. */
  private record Key(
      @Nullable String partition,
      String path,
      long size,
      long seconds,
      int nanos,
      @Nullable String sha256) {}

  private record Found(ListedFile file, List<Integer> versions) {}

  public SearchReport(TextOutput text) {
    this.text = text;
  }

  /** Whether nothing was found so far. */
  public boolean isEmpty() {
    return image.isEmpty();
  }

  public void add(SearchHit hit) throws IOException {
    if (!hit.image().equals(image) || bytes >= MAX_BYTES) {
      print();
      image = hit.image();
    }
    ListedFile file = hit.file();
    PathReference path = hit.reference();
    Key key =
        new Key(
            path.partition(),
            new String(path.path(), StandardCharsets.ISO_8859_1),
            file.size(),
            file.mtimeSeconds(),
            file.mtimeNanos(),
            file.sha256());
    bytes += files.containsKey(key) ? 0 : FILE_BYTES + 2L * file.path().length;
    files.computeIfAbsent(key, _ -> new Found(file, new ArrayList<>())).versions.add(hit.version());
  }

  private void print() throws IOException {
    for (Map.Entry<Key, Found> each : files.entrySet()) {
      Key key = each.getKey();
      Found found = each.getValue();
      List<Integer> older = found.versions.subList(0, found.versions.size() - 1);
      FileReport.sizeAndTime(text, found.file)
          .print(image + "@" + found.versions.getLast() + ":")
          .print(key.partition == null ? "" : key.partition + ":")
          .name(key.path.getBytes(StandardCharsets.ISO_8859_1))
          .line(older.isEmpty() ? "" : "  (also in " + VersionNumbers.text(older) + ")");
    }
    files.clear();
    bytes = 0;
  }

  /** Prints the buffered results. */
  @Override
  public void close() throws IOException {
    print();
  }
}
