package io.intarsia.remote.client;

import io.intarsia.library.Library;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.inspection.UnbootableVersion;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Emulates {@link Inspection} for servers that lack an operation. */
record OlderInspection(Library library) implements Inspection {
  @Override
  public List<CloudVersion> cloudVersions(String image) {
    return List.of();
  }

  @Override
  public InstalledSoftware softwareWithoutSearch(ImageReference version) throws IOException {
    return library.software(version);
  }

  @Override
  public UnbootableVersion unbootable(ImageReference version) throws IOException {
    throw new LibraryException("the server is too old to find unbootable images; upgrade it");
  }

  @Override
  public ExtractPreview previewExtraction(List<PathReference> paths, Progress progress) {
    return ExtractPreview.UNKNOWN;
  }

  @Override
  public void differences(
      ImageReference a,
      ImageReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException {
    visit(library.compare(a, b), groups, visitor);
  }

  @Override
  public void differencesBelow(
      PathReference a,
      PathReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException {
    visit(library.compare(a, b), groups, visitor);
  }

  private static void visit(
      Comparison comparison, List<Set<FileDifference.Kind>> groups, FileDifference.Visitor visitor)
      throws IOException {
    List<FileDifference> all = new ArrayList<>();
    for (byte[] path : comparison.added()) {
      all.add(new FileDifference(FileDifference.Kind.ADDED, path, List.of()));
    }
    for (byte[] path : comparison.removed()) {
      all.add(new FileDifference(FileDifference.Kind.REMOVED, path, List.of()));
    }
    for (Comparison.Modified each : comparison.modified()) {
      all.add(new FileDifference(FileDifference.Kind.MODIFIED, each.path(), each.changed()));
    }
    all.sort(Comparator.comparing(FileDifference::path, Arrays::compareUnsigned));
    for (Set<FileDifference.Kind> kinds : groups) {
      for (FileDifference each : all) {
        if (kinds.contains(each.kind())) {
          visitor.found(each);
        }
      }
    }
  }
}
