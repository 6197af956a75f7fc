package io.intarsia.library.maintenance;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.boot.BootChunks;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.GcSignal;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.GcPlan;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.gc.StoreOptimizeResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Repacks the data of the given versions so that it is stored together. */
public record OptimizeLayout(Workspace workspace, Progress progress) {
  /** Optimizes these versions, or each image's newest if the list is empty. */
  public OptimizeResult run(List<ImageReference> versions, boolean dryRun) throws IOException {
    if (!versions.isEmpty()) {
      versions(versions); // rejects unknown versions before any work is done
    }
    VersionRoots roots = new VersionRoots(workspace);
    RootsSource selected = new SelectedVersions(versions);
    FreedSpace freed = new FreedSpace(workspace);
    if (dryRun) {
      GcPlan plan = Gc.plan(workspace.store(), roots, selected);
      return result(plan.expected(), freed.expected(plan));
    }
    try (Position position = new Position(progress, "optimizing")) {
      StoreOptimizeResult done =
          Gc.optimize(
              workspace.store(), roots, selected, GcSignal.timeout(workspace.location()), position);
      ManifestCopies.deleteUnused(workspace, roots.kept());
      return result(done, freed.after(done.gc()));
    }
  }

  private static OptimizeResult result(StoreOptimizeResult done, GcResult gc) {
    return new OptimizeResult(done.neededBytes(), done.readBytes(), done.readBytesAfter(), gc);
  }

  /** Called once the data of the currently existing versions is protected from deletion. */
  private final class SelectedVersions implements RootsSource {
    private final List<ImageReference> versions;
    private List<Version> found = List.of();
    private long foundAtRecord = -1;

    SelectedVersions(List<ImageReference> versions) {
      this.versions = versions;
    }

    @Override
    public Roots roots() throws IOException {
      long lastRecord = workspace.caughtUp(workspace.store().records()).lastRecord();
      return new Roots(current().stream().map(OptimizeLayout::manifest).toList(), lastRecord);
    }

    private List<Version> current() throws IOException {
      long lastRecord = workspace.intactCatalog().lastRecord();
      if (lastRecord != foundAtRecord) {
        found = versions(versions);
        foundAtRecord = lastRecord;
      }
      return found;
    }

    @Override
    public boolean convertsAllFrames() {
      return versions.isEmpty();
    }

    @Override
    public void converting(long packBytes) throws IOException {
      boolean hasMirror = new MirrorStatuses(workspace).hasMirror();
      progress.note(
          "converting frames to the smaller frame.size rewrites "
              + SizeText.of(packBytes)
              + (hasMirror ? ", which the next mirror update uploads again" : ""));
    }

    @Override
    public List<Fingerprint> readFirst() throws IOException {
      return BootChunks.of(workspace, current());
    }
  }

  private List<Version> versions(List<ImageReference> named) throws IOException {
    Catalog catalog = workspace.intactCatalog();
    List<Version> versions = new ArrayList<>();
    for (ImageReference version : named) {
      versions.add(VersionFinder.version(workspace, catalog, version).version());
    }
    if (named.isEmpty()) {
      for (Image image : catalog.images()) {
        Long newest = image.newestVersion();
        Version version =
            newest == null ? null : catalog.version(new VersionId(image.id(), newest));
        // The next automatic commit replaces this one, so it must not displace a template.
        if (version != null && version.present() && !image.name().equals(AutomaticVersion.IMAGE)) {
          versions.add(version);
        }
      }
    }
    return versions;
  }

  private static Fingerprint manifest(Version version) {
    return Fingerprint.read(version.manifest(), 0);
  }
}
