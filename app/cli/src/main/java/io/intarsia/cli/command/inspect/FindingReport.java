package io.intarsia.cli.command.inspect;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.command.report.HitJson;
import io.intarsia.command.report.NotExaminedKeys;
import io.intarsia.command.report.SearchReport;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.RepeatedRows;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.library.scan.ScanVisitor;
import io.intarsia.library.search.SearchHit;
import io.intarsia.maintain.scan.ScanSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A scanner's findings: one line per file of an image, covering all versions that contain it. */
final class FindingReport implements ScanVisitor {
  private final Map<Key, List<Integer>> files = new LinkedHashMap<>();

  /**
   * @param path the path's bytes, decoded as ISO 8859-1; in the guest if the partition is null
   * @param partitionPath the path in its partition, which identifies a recorded finding
   */
  private record Key(
      String image,
      @Nullable String partition,
      String path,
      String partitionPath,
      String finding) {}

  boolean isEmpty() {
    return files.isEmpty();
  }

  /** Streams findings as JSON, and also records them in this report. */
  ScanVisitor to(JsonOutput json, AcceptedGaps accepted) {
    return new ScanVisitor() {
      @Override
      public void found(SearchHit hit, String finding) {
        FindingReport.this.found(hit, finding);
        json.add(new FindingJson(HitJson.of(hit), finding, Optional.empty(), NotExaminedKeys.NONE));
      }

      @Override
      public void failed(SearchHit hit, String reason) {
        List<Gap> gaps = accepted.mark(List.of(ScanResult.failure(hit, reason)));
        var keys = new NotExaminedKeys(Optional.empty(), Optional.of(gaps));
        json.add(new FindingJson(HitJson.of(hit), reason, Optional.of(true), keys));
      }
    };
  }

  @Override
  public void found(SearchHit hit, String finding) {
    PathReference shown = hit.reference();
    String partitionPath = new String(hit.file().path(), StandardCharsets.UTF_8);
    String path = new String(shown.path(), StandardCharsets.ISO_8859_1);
    files
        .computeIfAbsent(
            new Key(hit.image(), shown.partition(), path, partitionPath, finding),
            _ -> new ArrayList<>())
        .add(hit.version());
  }

  ScanSummary tally(List<ImageReference> scanned, List<Gap> gaps) {
    Map<ImageReference, List<String>> found = new HashMap<>();
    files.forEach((file, versions) -> {
      String text = file.partitionPath + ": " + file.finding;
      versions.forEach(version ->
          found
              .computeIfAbsent(new ImageReference(file.image, version), _ -> new ArrayList<>())
              .add(text));
    });
    ScanSummary tally = new ScanSummary();
    for (ImageReference version : scanned) {
      List<Gap> own =
          gaps.stream()
              .filter(gap ->
                  gap.version() == null
                      || version.equals(new ImageReference(gap.image(), gap.version())))
              .toList();
      tally.add(version, found.getOrDefault(version, List.of()), own.isEmpty());
      tally.addGaps(version, own);
    }
    return tally;
  }

  void text(TextOutput text) throws IOException {
    RepeatedRows repeats = new RepeatedRows(text);
    for (Map.Entry<Key, List<Integer>> each : files.entrySet()) {
      Key file = each.getKey();
      List<Integer> versions = each.getValue();
      byte[] path = file.path.getBytes(StandardCharsets.ISO_8859_1);
      if (repeats.admit(List.of(file.path, file.finding), path)) {
        text.print(file.image + "@" + versions.getLast() + ":")
            .print(file.partition == null ? "" : file.partition + ":")
            .name(path)
            .print(": " + file.finding)
            .line(SearchReport.olderVersions(text, versions));
      }
    }
    repeats.printSummary("");
  }

  /// @param finding the scanner's message about the file
  /// @param notScanned true if the file could not be scanned; `finding` gives the reason
  record FindingJson(
      HitJson hitKeys,
      String finding,
      Optional<Boolean> notScanned,
      NotExaminedKeys notExaminedKeys) {
    static FindingJson none(Unexamined part, NotExaminedKeys notExamined) {
      return new FindingJson(
          HitJson.none(part, NotExaminedKeys.NONE), part.message(), Optional.of(true), notExamined);
    }
  }
}
