package io.intarsia.library.space;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measures a store that this process accesses directly, and caches the result in it. */
public final class StoredSpace implements SpaceService {
  /** A store within both of these limits is measured in a fraction of a second. */
  private static final long SMALL_INDEX_BYTES = 1 << 20;

  private static final int FEW_VERSIONS = 200;

  /** An estimate reads at most this many of the newest versions of each image. */
  private static final int SAMPLED_VERSIONS = 16;

  /** What a pack's table of contents takes for a chunk or object: its fingerprint and length. */
  private static final int TOC_ENTRY_BYTES = Fingerprint.LENGTH + Integer.BYTES;

  private final Workspaces workspaces;
  private final long smallIndexBytes;

  public StoredSpace(Workspaces workspaces) {
    this(workspaces, SMALL_INDEX_BYTES);
  }

  StoredSpace(Workspaces workspaces, long smallIndexBytes) {
    this.workspaces = workspaces;
    this.smallIndexBytes = smallIndexBytes;
  }

  @Override
  public SpaceReport estimate() throws IOException {
    if (!workspaces.permissions().seesAll() || workspaces.permissions().principal().isLimited()) {
      return SpaceReport.NONE;
    }
    return workspaces.call(workspace -> {
      Measurement known = cached(workspace);
      return workspaces
          .reports()
          .get(
              workspace,
              SpaceReport.class,
              Optional.ofNullable(known),
              same -> estimate(same, known));
    });
  }

  private SpaceReport estimate(Workspace workspace, @Nullable Measurement saved)
      throws IOException {
    long stamp = workspace.read(Catalog::rootsStamp);
    Measurement known =
        (saved == null || saved.roots() != stamp) && isSmall(workspace)
            ? measure(workspace, stamp, Progress.none())
            : saved;
    return known == null ? new SpaceReport(List.of(), true) : report(workspace, stamp, known);
  }

  private boolean isSmall(Workspace workspace) throws IOException {
    StoreBackend location = workspace.location();
    return location.host() == null
        && !location.isMirror()
        && workspace.read(Catalog::images).stream().mapToLong(Image::versionCount).sum()
            <= FEW_VERSIONS
        && location.storedBytes("index/") <= smallIndexBytes;
  }

  @Override
  public SpaceReport measure(Progress progress) throws IOException {
    workspaces.permissions().requireAdministrator();
    return workspaces.call(workspace -> {
      long stamp = workspace.read(Catalog::rootsStamp);
      Measurement known = cached(workspace);
      if (known == null
          || known.roots() != stamp
          || known.dataBytes() != Sizes.of(workspace.location()).total()) {
        known = measure(workspace, stamp, progress);
      }
      return report(workspace, stamp, known);
    });
  }

  /** Does not open the store, which would read the index. */
  private static @Nullable Measurement cached(Workspace workspace) throws IOException {
    return Measurement.read(workspace.keys().blobs(workspace.location().blobs()));
  }

  private record Sizes(long packs, long parity, long index) {
    static Sizes of(StoreBackend location) throws IOException {
      return new Sizes(
          location.storedBytes("packs/"),
          location.storedBytes("heal/"),
          location.storedBytes("index/"));
    }

    long total() {
      return packs + parity + index;
    }
  }

  /**
   * The stamp is read before the roots, so a concurrent change leaves the result marked as stale.
   */
  private static Measurement measure(Workspace workspace, long stamp, Progress progress)
      throws IOException {
    List<Root> roots = workspace.read(Catalog::roots);
    Store store = workspace.store();
    IndexView view = store.parts().index().refresh();
    Sizes sizes = Sizes.of(workspace.location());
    Map<Long, Integer> numbers = new HashMap<>();
    roots.forEach(root -> numbers.putIfAbsent(root.id().imageId(), numbers.size() + 1));
    SpaceWalk walk =
        new SpaceWalk(
            view,
            store.reader(),
            numbers.size(),
            1 + (double) sizes.parity / Math.max(1, sizes.packs),
            TOC_ENTRY_BYTES + (double) sizes.index / Math.max(1, SpaceWalk.entries(view)));
    double[] costs = new double[numbers.size() + 1];
    long[] newest = new long[numbers.size() + 1];
    try (Position position = new Position(progress, "measuring images")) {
      long steps = 0;
      for (Root root : roots) {
        int image = Objects.requireNonNull(numbers.get(root.id().imageId()));
        walk.mark(Fingerprint.read(root.manifest(), 0), image);
        position.reached(sizes.packs / 2 / roots.size() * ++steps, sizes.packs);
      }
      for (Root root : roots) {
        int image = Objects.requireNonNull(numbers.get(root.id().imageId()));
        costs[image] += walk.cost(Fingerprint.read(root.manifest(), 0));
        newest[image] = Math.max(newest[image], root.id().number());
        position.reached(sizes.packs / 2 / roots.size() * ++steps, sizes.packs);
      }
    }
    Map<Long, Measurement.Row> rows = new HashMap<>();
    numbers.forEach((id, image) -> {
      double exclusive = walk.exclusive(image);
      // costs have the precision of a float, so a smaller difference is a rounding error
      double shared = costs[image] - exclusive < exclusive * 1e-6 ? 0 : costs[image] - exclusive;
      ImageSpace space = new ImageSpace(Math.round(exclusive), Math.round(shared));
      rows.put(id, new Measurement.Row(newest[image], space));
    });
    Measurement measured = new Measurement(stamp, sizes.total(), rows);
    if (workspace.isWritable() && store.damages().isEmpty()) {
      measured.save(store.parts().blobs());
    }
    return measured;
  }

  /** What later check-ins have stored counts as exclusive until the next measurement. */
  private static SpaceReport report(Workspace workspace, long stamp, Measurement known)
      throws IOException {
    return workspace.read(catalog -> {
      List<SpaceReport.Entry> entries = new ArrayList<>();
      for (Image image : catalog.images()) {
        if (image.versionCount() > 0 && !ImagePermissions.isServiceImage(image.name())) {
          Measurement.Row row =
              known.images().getOrDefault(image.id(), new Measurement.Row(0, new ImageSpace(0, 0)));
          long exclusive = row.space().exclusiveBytes() + added(catalog, image, row);
          entries.add(
              new SpaceReport.Entry(
                  image.name(), new ImageSpace(exclusive, row.space().sharedBytes())));
        }
      }
      return new SpaceReport(entries, known.roots() != stamp);
    });
  }

  /** The bytes stored by the versions added since a measurement; extrapolated if there are many. */
  private static long added(Catalog catalog, Image image, Measurement.Row row) throws IOException {
    long measured = row.newestVersion();
    long since = Objects.requireNonNullElse(image.newestVersion(), 0L) - measured;
    if (since <= 0) {
      return 0;
    }
    List<Version> sample =
        catalog.newestVersions(image.id(), Math.min(since, SAMPLED_VERSIONS)).stream()
            .filter(version -> version.id().number() > measured)
            .toList();
    long bytes = sample.stream().mapToLong(version -> version.sizes().storedBytes()).sum();
    if (sample.size() < SAMPLED_VERSIONS) {
      return bytes;
    }
    long others =
        Math.min(
            image.versionCount() - sample.size(), sample.getLast().id().number() - measured - 1);
    if (others <= 0) {
      return bytes;
    }
    // the first version of a new image is far larger than the later ones
    Version first = catalog.version(new VersionId(image.id(), measured + 1));
    long mean = bytes / sample.size();
    long firstBytes = first != null && first.present() ? first.sizes().storedBytes() : mean;
    return bytes + firstBytes + (others - 1) * mean;
  }
}
