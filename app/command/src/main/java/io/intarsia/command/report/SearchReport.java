package io.intarsia.command.report;

import io.intarsia.bytes.work.Budget;
import io.intarsia.command.terminal.RepeatedRows;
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
  private final RepeatedRows repeats;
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
    this.repeats = new RepeatedRows(text);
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
      byte[] path = key.path.getBytes(StandardCharsets.ISO_8859_1);
      if (repeats.admit(key, path)) {
        FileReport.sizeAndTime(text, found.file)
            .print(image + "@" + found.versions.getLast() + ":")
            .print(key.partition == null ? "" : key.partition + ":")
            .name(path)
            .line(olderVersions(text, found.versions));
      }
    }
    files.clear();
    bytes = 0;
  }

  /** The end of a file's line, which names all of its versions but the last. */
  public static String olderVersions(TextOutput text, List<Integer> ascending) {
    List<Integer> older = ascending.subList(0, ascending.size() - 1);
    return older.isEmpty()
        ? ""
        : "  (also in " + text.shortening().part(VersionNumbers.of(older)) + ")";
  }

  /** Prints the buffered results. */
  @Override
  public void close() throws IOException {
    print();
    repeats.printSummary("");
  }
}
