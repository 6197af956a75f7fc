package io.intarsia.library.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.library.search.SearchHit;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Statistics of a scan.
 *
 * @param contents the number of distinct file contents
 * @param scanned how many of them had no cached result
 * @param scannedBytes the size of the scanned contents
 * @param gaps what was not scanned
 */
public record ScanResult(long contents, long scanned, long scannedBytes, List<Gap> gaps) {
  public ScanResult {
    gaps = List.copyOf(gaps);
  }

  /** The gap of a file that was passed to {@link ScanVisitor#failed}. */
  public static Gap failure(SearchHit file, String reason) {
    String path = new String(file.file().path(), StandardCharsets.UTF_8);
    return Gap.of(
        GapKind.CONTENT,
        file.image(),
        file.version(),
        path,
        file.partition() + ":" + path + ": " + reason);
  }

  /** Messages about what was not scanned, and why. */
  public List<String> notes() {
    return gaps.stream().map(Gap::warning).toList();
  }
}
