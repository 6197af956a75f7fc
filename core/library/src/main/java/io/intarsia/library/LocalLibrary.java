package io.intarsia.library;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.coverage.StoredCoverage;
import io.intarsia.library.directory.ServiceImages;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.inspection.StoredInspection;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.live.MirrorLiveRecords;
import io.intarsia.library.live.StoreHosts;
import io.intarsia.library.live.StoredLiveRecords;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.StoredRecovery;
import io.intarsia.library.openstack.CloudImages;
import io.intarsia.library.publish.LocalPublications;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.repair.Repair;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.space.StoredSpace;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.status.StoredReleases;
import io.intarsia.library.transfer.LocalTransfer;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.SpaceWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A library whose store this process accesses directly. It holds the state and hands out the
 * services; its operations are in the interfaces, by subject.
 */
final class LocalLibrary
    implements LocalChanges,
        LocalCheckIns,
        LocalDisks,
        LocalFiles,
        LocalHistory,
        LocalKeys,
        LocalMaintenance,
        LocalReports,
        LocalSearches {
  private final Workspaces workspaces;
  private final DiskSession openDisks = new DiskSession();
  private final StableFiles stableFiles;
  private final CacheDirectory readCache;
  private final SpaceWatch spaceWatch;

  LocalLibrary(Workspace first) {
    this.readCache = new CacheDirectory(first.directory());
    this.spaceWatch = SpaceWatch.start(readCache);
    this.workspaces = new Workspaces(first);
    this.stableFiles = new StableFiles(workspaces, openDisks);
  }

  @Override
  public Workspaces workspaces() {
    return workspaces;
  }

  @Override
  public DiskSession openDisks() {
    return openDisks;
  }

  @Override
  public CacheDirectory readCache() {
    return readCache;
  }

  @Override
  public ServiceFiles serviceFiles() throws NotAllowedException {
    return new ServiceFiles(asAdministrator());
  }

  @Override
  public ServiceImages serviceImages() throws NotAllowedException {
    return new ServiceImages(asAdministrator());
  }

  @Override
  public CloudImages cloudImages() throws NotAllowedException {
    return new CloudImages(asAdministrator());
  }

  @Override
  public StoreHosts hosts() {
    return new StoreHosts(workspaces);
  }

  @Override
  public Principal principal() {
    return workspaces.permissions().principal();
  }

  @Override
  public LocalServices forUser(Principal principal) {
    return new LocalLibrary(workspaces.forUser(new ImagePermissions(principal)));
  }

  @Override
  public Path directory() {
    return workspaces.location().directory();
  }

  @Override
  public int chunkSize() throws IOException {
    return Store.header(workspaces.location()).chunkSize();
  }

  @Override
  public DiskServers diskServers() {
    return workspaces.location().diskServers();
  }

  @Override
  public boolean isMirror() {
    return workspaces.location().isMirror();
  }

  @Override
  public LiveRecords liveRecords() {
    return isMirror() ? new MirrorLiveRecords(workspaces) : new StoredLiveRecords(workspaces);
  }

  @Override
  public StoredBackups backups() {
    return new StoredBackups(workspaces);
  }

  @Override
  public LocalPublications publishing() {
    return new StoredPublications(workspaces, stableFiles);
  }

  @Override
  public EditService edits() {
    return new LocalEdits(this, workspaces);
  }

  @Override
  public ReleaseService releases() {
    return new StoredReleases(workspaces);
  }

  @Override
  public SpaceService space() {
    return new StoredSpace(workspaces);
  }

  @Override
  public Inspection inspection() {
    return new StoredInspection(workspaces);
  }

  @Override
  public Coverage coverage() {
    return new StoredCoverage(workspaces);
  }

  @Override
  public StableFiles stableFiles() {
    return stableFiles;
  }

  @Override
  public RecoveryService recovery() {
    return new StoredRecovery(workspaces, Repair::discardRecords);
  }

  @Override
  public Transfer transfer() {
    return new LocalTransfer(workspaces);
  }

  @Override
  public List<String> damages() {
    // the messages may reveal images that this user cannot see
    return workspaces.permissions().seesAll() ? workspaces.damages() : List.of();
  }

  @Override
  public void close() throws IOException {
    try (workspaces;
        spaceWatch) {
      openDisks.stopLingering();
    }
  }
}
