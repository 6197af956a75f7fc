package io.intarsia.library.maintenance;

import io.intarsia.bytes.file.LowSpace;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.attempt.EvidenceFiles;
import io.intarsia.library.boot.BootTraces;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.index.IndexFiles;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.search.IndexText;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.stable.CachedValues;
import io.intarsia.library.workspace.GcSignal;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RewriteLimit;
import io.intarsia.store.gc.StoreGcResult;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Frees the data that no version references. */
public record CollectGarbage(Workspace workspace, Progress progress) {
  /** A disk is short of space unless it can take the new data this many more times. */
  private static final int SPARE_RUNS = 2;

  public GcResult run(boolean dryRun) throws IOException {
    return run(new VersionRoots(workspace), dryRun);
  }

  /** Frees only data that no user could undelete. */
  public GcResult runKeepingRemoved() throws IOException {
    return run(VersionRoots.withRemoved(workspace), false);
  }

  private GcResult run(VersionRoots roots, boolean dryRun) throws IOException {
    FreedSpace freed = new FreedSpace(workspace);
    RewriteLimit limit = limit();
    if (dryRun) {
      return freed.expected(Gc.plan(workspace.store(), roots, limit));
    }
    StoreGcResult done;
    try (Position position = position()) {
      done =
          Gc.run(workspace.store(), roots, limit, GcSignal.timeout(workspace.location()), position);
    }
    noteUpload(limit, done.rewrittenPacks());
    forgetRemoved(roots);
    return freed.after(done);
  }

  /** What would be freed if some versions of an image were removed. */
  public GcResult forecastWithout(String name, List<Integer> numbers) throws IOException {
    Image image =
        workspace.read(catalog -> VersionFinder.image(workspace.permissions(), catalog, name));
    workspace.permissions().requireRemoval(image);
    Set<VersionId> without = new HashSet<>();
    numbers.forEach(number -> without.add(new VersionId(image.id(), number)));
    return new FreedSpace(workspace)
        .expected(Gc.plan(workspace.store(), new VersionRoots(workspace, without), limit()));
  }

  /** How much more gc would free if the removed versions that it keeps were purged. */
  public long purgeableBytes() throws IOException {
    Set<VersionId> retained = new HashSet<>();
    new RemovedVersions(workspace)
        .retained(workspace.intactCatalog())
        .forEach(each -> retained.add(each.id()));
    return retained.isEmpty()
        ? 0
        : run(new VersionRoots(workspace, retained), true).freedBytes() - run(true).freedBytes();
  }

  /** Runs gc if the {@code gc.auto} threshold is reached; otherwise returns null. */
  public @Nullable GcResult runIfDue() throws IOException {
    int percent = workspace.store().settings().gc().auto();
    if (percent == 0 || !workspace.catalog().unacceptedLosses().isEmpty()) {
      return null;
    }
    FreedSpace freed = new FreedSpace(workspace);
    RewriteLimit limit = limit();
    VersionRoots roots = new VersionRoots(workspace);
    Optional<StoreGcResult> done;
    try (Position position = position()) {
      done = Gc.runIfDead(workspace.store(), roots, limit, percent / 100.0, position);
    }
    if (done.isEmpty()) {
      return null;
    }
    noteUpload(limit, done.get().rewrittenPacks());
    forgetRemoved(roots);
    return freed.after(done.get());
  }

  /**
   * A cluster retains every rewritten pack. A mirror receives its replacement, which matters more
   * than space while there is enough.
   */
  private RewriteLimit limit() throws IOException {
    if (FreedSpace.retainsPacks(workspace)) {
      return RewriteLimit.retaining(workspace.location().keptBytes());
    }
    if (!new MirrorStatuses(workspace).hasMirror()) {
      return RewriteLimit.NONE;
    }
    FileStore disk = Files.getFileStore(workspace.directory());
    long neededBytes =
        Math.max(
            LowSpace.thresholdBytes(disk.getTotalSpace()),
            SPARE_RUNS * Gc.newBytes(workspace.store()));
    return RewriteLimit.toFree(neededBytes - disk.getUsableSpace());
  }

  private void noteUpload(RewriteLimit limit, int rewrittenPacks) {
    if (limit.shortageBytes() > 0 && rewrittenPacks > 0) {
      progress.note(
          "the store's disk was short of space by %s, so gc may have repacked more than usual, which the next mirror update uploads"
              .formatted(SizeText.of(limit.shortageBytes())));
    }
  }

  /** Deletes the derived data of removed versions. */
  private void forgetRemoved(VersionRoots roots) throws IOException {
    ManifestCopies.deleteUnused(workspace, roots.kept());
    IndexText text = new IndexText(workspace, progress);
    if (workspace.store().settings().gc().slack() == 0) {
      text.eraseRemoved();
      IndexFiles.delete(workspace.store());
    } else {
      text.forgetRemoved();
    }
    BootTraces.forgetRemoved(workspace);
    new EvidenceFiles(workspace).deleteUnused();
    CachedValues.forgetRemoved(workspace);
    workspace.store().filePages().retain(workspace::keptManifests);
  }

  private Position position() {
    return new Position(progress, "rewriting packs");
  }
}
