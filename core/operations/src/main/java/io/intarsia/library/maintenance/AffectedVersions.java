package io.intarsia.library.maintenance;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.library.spare.ServiceCheck;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.workspace.CatchUp;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.index.Index;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.StoreVerifyResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the versions that need lost data. */
public final class AffectedVersions implements AutoCloseable {
  /** The maximum number of lost items whose versions and locations are collected. */
  private static final int MAX_LISTED = 200_000;

  /** The maximum number of locations, which take about 200 bytes each. */
  private static final int MAX_LOCATIONS = 500_000;

  private static final Comparator<Root> BY_NUMBER =
      Comparator.<Root>comparingLong(root -> root.id().imageId())
          .thenComparingLong(root -> root.id().number());

  private final Workspace workspace;
  private final Catalog catalog;
  private List<String> rewrittenCopies = List.of();

  /** Takes the names from the catalog, or from the records when that is damaged. */
  public AffectedVersions(Workspace opened) throws IOException {
    this(opened, /* isCatalogIntact= */ false);
  }

  AffectedVersions(Workspace opened, boolean isCatalogIntact) throws IOException {
    this.workspace = new Workspace(opened);
    this.catalog = open(workspace, isCatalogIntact);
  }

  private static Catalog open(Workspace workspace, boolean isIntact) throws IOException {
    try {
      Catalog catalog = workspace.catalog();
      if (!isIntact) {
        catalog.checkIntegrity();
      }
      return catalog;
    } catch (CatalogException | StoreException e) {
      Catalog rebuilt = StoreCatalog.temporary(CatalogCipher.none());
      try {
        CatchUp.run(rebuilt, records(workspace));
      } catch (CatalogException | StoreException damagedRecord) {
        // The versions before the damaged record are known; verify reports the record itself.
        return rebuilt;
      }
      return rebuilt;
    }
  }

  /** Works even if the store's header is damaged. */
  private static RecordLog records(Workspace workspace) throws IOException {
    return new BlobRecordLog(workspace.keys().blobs(workspace.location().blobs()));
  }

  /** Adds the missing spare copies, and returns the errors of damaged service files. */
  List<DamagedException> checkServiceFiles(boolean lacksRecordCopies) throws IOException {
    rewrittenCopies = SmallFiles.completeCopies(workspace.store(), lacksRecordCopies);
    ManifestCopies.addMissing(workspace, catalog.roots());
    List<DamagedException> damages = new ArrayList<>(ManifestCopies.findDamaged(workspace));
    damages.addAll(ServiceCheck.of(ServiceStore.of(workspace.store())).damages());
    return damages;
  }

  /** The lost spare copies that {@link #checkServiceFiles} has written again. */
  List<String> rewrittenCopies() {
    return rewrittenCopies;
  }

  /** The lost records that keep the store on hold. */
  List<Long> unacceptedLosses() throws IOException {
    return catalog.unacceptedLosses();
  }

  /** All versions, {@code NAME@V}. */
  List<String> all() throws IOException {
    List<String> names = new ArrayList<>();
    for (Root root : catalog.roots()) {
      names.add(name(root));
    }
    return names;
  }

  /** The version that is lost with a record; empty if the catalog has a copy of the record. */
  List<String> lostWithRecord(long number) throws IOException {
    if (catalog.record(number) != null) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    for (Image image : catalog.images()) {
      for (Version version : catalog.versions(image.id(), false)) {
        if (version.recordNumber() == number || version.manifestRecordNumber() == number) {
          names.add(image.name() + "@" + version.id().number());
        }
      }
    }
    return names;
  }

  /**
   * The lost data that versions need.
   *
   * @param walk a completed walk of all versions
   * @param locations where each lost item is needed
   * @param versions the affected versions, with their numbers of lost items
   */
  record Loss(LossWalk walk, LocationCollector locations, Map<VersionId, Long> versions) {}

  /**
   * Follows the references of all versions.
   *
   * @param found the damage that a verification found
   * @throws StoreException if the store cannot be opened, or its index is damaged
   */
  Loss loss(List<StoreVerifyResult.Damage> found) throws IOException {
    Store store = workspace.store(); // its session protects the current versions from gc
    while (true) {
      List<Root> roots = presentRoots();
      LossWalk walk = LossWalk.of(store, found);
      List<Root> affected = new ArrayList<>();
      if (walk.areIntact(
          roots.stream().map(root -> Fingerprint.read(root.manifest(), 0)).toList())) {
        return loss(walk, affected);
      }
      for (Root root : roots) {
        if (walk.walk(Fingerprint.read(root.manifest(), 0))) {
          affected.add(root);
        }
      }
      if (stillExist(affected)) {
        return loss(walk, affected);
      }
    }
  }

  /** Whether versions need packs that are not in the index. */
  public boolean isIndexIncomplete() throws IOException {
    try {
      loss(List.of());
      return false;
    } catch (DamagedException e) {
      if (Index.isDamaged(e)) {
        return true;
      }
      throw e;
    }
  }

  private List<Root> presentRoots() throws IOException {
    try {
      CatchUp.run(catalog, records(workspace));
    } catch (CatalogException | StoreException e) {
      // verify reports the damaged record; the versions before it are known
      return catalog.roots();
    }
    return catalog.roots();
  }

  /** The data of a version that was removed in the meantime may be gone without being lost. */
  private boolean stillExist(List<Root> affected) throws IOException {
    Set<Fingerprint> present = new HashSet<>();
    presentRoots().forEach(root -> present.add(Fingerprint.read(root.manifest(), 0)));
    return affected.stream()
        .allMatch(root -> present.contains(Fingerprint.read(root.manifest(), 0)));
  }

  private Loss loss(LossWalk walk, List<Root> affected) throws IOException {
    LocationCollector locations = new LocationCollector(walk, MAX_LISTED, MAX_LOCATIONS);
    Map<VersionId, Long> versions = new HashMap<>();
    affected.sort(BY_NUMBER);
    for (Root root : affected) {
      List<String> live = liveImages(root);
      if (live.isEmpty()) {
        locations.begin(imageName(root), (int) root.id().number());
      } else {
        locations.begin(String.join(" and ", live), 0);
      }
      int lost =
          new VersionLoss(workspace.objects(), walk, locations)
              .find(Fingerprint.read(root.manifest(), 0));
      versions.merge(root.id(), (long) lost, Math::max);
    }
    return new Loss(walk, locations, versions);
  }

  private String name(Root root) throws IOException {
    List<String> live = liveImages(root);
    return live.isEmpty() ? imageName(root) + "@" + root.id().number() : String.join(" and ", live);
  }

  private String imageName(Root root) throws IOException {
    Image image = catalog.image(root.id().imageId());
    return image == null ? "?" : image.name();
  }

  /** The live images, as {@code live/NAME}, whose automatic commit this is. */
  private List<String> liveImages(Root root) throws IOException {
    List<String> names = new ArrayList<>();
    if (imageName(root).equals(AutomaticVersion.IMAGE)) {
      for (LiveEntry live : catalog.liveImages()) {
        LiveBase base = live.base();
        if (base != null && base.version().equals(root.id())) {
          names.add("live/" + live.name());
        }
      }
    }
    return names;
  }

  @Override
  public void close() throws IOException {
    catalog.close();
    workspace.close();
  }
}
