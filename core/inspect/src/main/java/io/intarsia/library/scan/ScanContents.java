package io.intarsia.library.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.coverage.StoredCoverage;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.FrameOrder;
import io.intarsia.library.index.IndexFiles;
import io.intarsia.library.index.IndexedVersion;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.FileSearch;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs a scanner on the contents of versions. Identical files are scanned only once, and their
 * results are cached if the scanner identifies its rules.
 */
public final class ScanContents {
  private static final int BATCH_FILES = 1000;
  private static final long BATCH_BYTES = 256 << 20;
  private static final int DIGEST_DIGITS = 16;

  private final Workspace workspace;
  private final ContentScanner scanner;
  private final Progress progress;
  private final DerivedFacts facts;
  private final String kinds;
  private final String kind;
  private final boolean cachesResults;
  private final List<Gap> gaps = new ArrayList<>();

  /** The findings by content. */
  private final Map<Fingerprint, String> findings = new HashMap<>();

  /** Why something could not be scanned, by content. */
  private final Map<Fingerprint, String> failures = new HashMap<>();

  public ScanContents(Workspace workspace, ContentScanner scanner, Progress progress)
      throws IOException {
    this.workspace = workspace;
    this.scanner = scanner;
    this.progress = progress;
    this.facts = workspace.facts();
    this.kinds = "scan-" + digest(scanner.name());
    this.kind = kinds + digest(scanner.rules());
    this.cachesResults = !scanner.rules().isEmpty();
  }

  /**
   * Scans new contents, then visits each file with a finding, version by version. The temporary
   * directory holds up to 256 MiB at a time, or one larger file.
   */
  public ScanResult run(List<ImageReference> versions, Path temporary, ScanVisitor visitor)
      throws IOException {
    List<VersionFinder.Found> found = new ArrayList<>();
    for (ImageReference version : versions) {
      found.add(VersionFinder.version(workspace, version));
    }
    try (FileIndex index = IndexFiles.of(workspace, found)) {
      return run(index, found, temporary, visitor);
    }
  }

  private ScanResult run(
      FileIndex index, List<VersionFinder.Found> found, Path temporary, ScanVisitor visitor)
      throws IOException {
    for (VersionFinder.Found each : found) {
      IndexedVersion version = index.version(each.manifest());
      if (version == null || version.roots().isEmpty()) {
        ImageReference name = ImageReference.parse(each.name());
        gaps.add(
            Gap.of(
                GapKind.PARTITION,
                name.name(),
                name.version(),
                "disk",
                "no supported file system was found"));
      }
      StoredCoverage.of(workspace, each).forEach(part -> gaps.add(part.gap()));
    }
    BitSet files = index.entries(found.stream().map(VersionFinder.Found::manifest).toList());
    FingerprintSet contents = new FingerprintSet();
    BitSet unknown = new BitSet();
    long bytes = 0;
    int unreadable = 0;
    for (int i = files.nextSetBit(0); i >= 0; i = files.nextSetBit(i + 1)) {
      DirectoryEntry file = index.entry(i);
      Fingerprint content = file.content().fingerprint();
      if (file.type() == FileType.FILE && content != null && contents.add(content)) {
        byte[] known = cachesResults ? facts.find(content, kind) : null;
        if (known == null) {
          unknown.set(i);
          bytes += file.size();
        } else {
          addFinding(content, new String(known, StandardCharsets.UTF_8));
        }
      } else if (file.type() == FileType.FILE && file.content().kind() == ContentId.Kind.UNKNOWN) {
        unreadable++;
      }
    }
    if (unreadable > 0) {
      String reason = "unreadable files that were not scanned: " + unreadable;
      gaps.add(Gap.of(GapKind.CONTENT, "", null, "unreadable-files", reason));
    }
    int distinct = contents.size();
    contents.clear();
    scan(index, unknown, bytes, temporary);
    Set<Fingerprint> reported = new HashSet<>(findings.keySet());
    reported.addAll(failures.keySet());
    if (!reported.isEmpty()) {
      FileSearch.ofContents(
          workspace,
          index,
          found,
          reported,
          (file, content) -> report(file, content.requireFingerprint(), visitor));
    }
    return new ScanResult(distinct, unknown.cardinality(), bytes, gaps);
  }

  private void report(SearchHit file, Fingerprint content, ScanVisitor visitor) throws IOException {
    String failure = failures.get(content);
    if (failure == null) {
      visitor.found(file, findings.getOrDefault(content, ""));
      return;
    }
    gaps.add(ScanResult.failure(file, failure));
    visitor.failed(file, failure);
  }

  private static String digest(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(bytes, 0, bytes.length).toHex().substring(0, DIGEST_DIGITS);
  }

  private void addFinding(Fingerprint content, String finding) {
    if (!finding.isEmpty()) {
      findings.put(content, finding);
    }
  }

  private void scan(FileIndex index, BitSet files, long bytes, Path temporary) throws IOException {
    if (files.isEmpty()) {
      return;
    }
    if (cachesResults) {
      facts.deleteOlder(kinds, kind);
    }
    progress.begin("scanning", bytes);
    ChunkReader reader = workspace.store().bulkReader();
    try (ScanDirectory directory = new ScanDirectory(temporary)) {
      Map<Path, DirectoryEntry> batch = new LinkedHashMap<>();
      long size = 0;
      for (FrameOrder order = new FrameOrder(index, files, reader); order.hasNext(); ) {
        DirectoryEntry file = order.next();
        if (batch.size() == BATCH_FILES || size + file.size() > BATCH_BYTES) {
          scan(batch, directory);
          size = 0;
        }
        try {
          batch.put(directory.add(reader, file.content(), file.name()), file);
          size += file.size();
        } catch (DamagedException | MissingChunkException e) {
          failures.put(file.content().requireFingerprint(), String.valueOf(e.getMessage()));
        }
      }
      scan(batch, directory);
    } finally {
      progress.end();
    }
  }

  private void scan(Map<Path, DirectoryEntry> batch, ScanDirectory directory) throws IOException {
    if (!batch.isEmpty()) {
      Map<Path, String> found = scanner.scan(List.copyOf(batch.keySet()));
      batch.forEach((path, file) -> {
        Fingerprint content = file.content().requireFingerprint();
        String finding = found.getOrDefault(path, "");
        if (scanner.isFailure(finding)) {
          failures.put(content, finding);
        } else {
          if (cachesResults) {
            facts.put(content, kind, finding.getBytes(StandardCharsets.UTF_8));
          }
          addFinding(content, finding);
        }
        progress.advance(file.size());
      });
      facts.save();
      batch.clear();
    }
    directory.clear();
  }
}
