package io.intarsia.library.inspection;

import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.guest.BootRequirements;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.Lineage;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the check that guards edits and rebases to a version that is already stored. */
record UnbootableSearch(Workspace workspace) {
  /** Compares it with its ancestors and the image's earlier versions; null if nothing is wrong. */
  @Nullable UnbootableVersion examine(ImageReference reference) throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, reference);
    BootRequirements now = requirements(found);
    if (now.areMet()) {
      return null;
    }
    String name = found.image().name();
    int number = (int) found.version().id().number();
    List<VersionFinder.Found> earlier = earlier(found);
    List<BootRequirements> history = new ArrayList<>();
    for (VersionFinder.Found each : earlier) {
      history.add(requirements(each));
    }
    List<String> problems = problems(now, history);
    if (problems.isEmpty()) {
      return null;
    }
    for (int i = 0; i < earlier.size(); i++) {
      if (earlier.get(i).image().name().equals(name)
          && problems(history.get(i), history.subList(i + 1, history.size())).isEmpty()) {
        return new UnbootableVersion(
            name, number, (int) earlier.get(i).version().id().number(), problems);
      }
    }
    return new UnbootableVersion(name, number, null, problems);
  }

  private static List<String> problems(BootRequirements version, List<BootRequirements> earlier) {
    return Stream.concat(
            earlier.stream().flatMap(each -> version.brokenSince(each).stream()),
            version.evidentProblems().stream())
        .distinct()
        .toList();
  }

  /** The image's own versions, the latest first, and then the ancestors in other images. */
  private List<VersionFinder.Found> earlier(VersionFinder.Found found) throws IOException {
    ReadableVersions readable = workspace.readable(workspace.catalog());
    List<VersionFinder.Found> all = new ArrayList<>();
    for (long number = found.version().id().number() - 1; number > 0; number--) {
      Version version = readable.catalog().version(new VersionId(found.image().id(), number));
      if (version != null && version.present() && readable.contains(version.id())) {
        all.add(new VersionFinder.Found(found.image(), version));
      }
    }
    for (Ancestor each : Lineage.of(readable, found)) {
      if (!each.removed() && !each.image().equals(found.image().name())) {
        all.add(VersionFinder.version(workspace, new ImageReference(each.image(), each.version())));
      }
    }
    return all;
  }

  private BootRequirements requirements(VersionFinder.Found found) throws IOException {
    ChunkReader reader = workspace.store().reader();
    try {
      return BootRequirements.of(
          reader,
          StoredImage.of(reader::readObject, Fingerprint.read(found.version().manifest(), 0)));
    } catch (DamagedException | MissingChunkException e) {
      throw new DamagedVersionException(found.name(), e);
    }
  }
}
