package io.intarsia.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.attempt.PatchTimers;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.boot.Boots;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.cache.FillDirectory;
import io.intarsia.library.cache.FillHost;
import io.intarsia.library.cache.LocalContents;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkin.Reindex;
import io.intarsia.library.checkout.CheckOut;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.compare.CompareVersions;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.coverage.StoredCoverage;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.deploy.Deploy;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.directory.ServiceImages;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.extract.ExtractFiles;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.extract.ExtractTar;
import io.intarsia.library.extract.PlannedContents;
import io.intarsia.library.extract.SentTree;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.history.AccessRequest;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ChangeLog;
import io.intarsia.library.history.DefaultChanges;
import io.intarsia.library.history.DetailChanges;
import io.intarsia.library.history.HistoryChanges;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.Lineage;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.OutdatedImages;
import io.intarsia.library.history.OwnerRequest;
import io.intarsia.library.history.Provenance;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.UserRename;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.inspection.ShowVersion;
import io.intarsia.library.inspection.StoredInspection;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.live.MirrorLiveRecords;
import io.intarsia.library.live.StoreHosts;
import io.intarsia.library.live.StoredLiveRecords;
import io.intarsia.library.maintenance.CatalogRebuild;
import io.intarsia.library.maintenance.ChangeSettings;
import io.intarsia.library.maintenance.CollectGarbage;
import io.intarsia.library.maintenance.CountStats;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.maintenance.OptimizeLayout;
import io.intarsia.library.maintenance.OptimizeResult;
import io.intarsia.library.maintenance.PurgeAdvice;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.StoredRecovery;
import io.intarsia.library.maintenance.VerifyLibrary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.openstack.CloudImages;
import io.intarsia.library.overview.CloudOffers;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.patch.PatchVersions;
import io.intarsia.library.patch.PatchVisitor;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.LocalPublications;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.repair.AutomaticRepair;
import io.intarsia.library.repair.Heal;
import io.intarsia.library.repair.HealResult;
import io.intarsia.library.repair.Repair;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanContents;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.library.scan.ScanVisitor;
import io.intarsia.library.scan.StoredFindings;
import io.intarsia.library.search.FileSearch;
import io.intarsia.library.search.IndexText;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.PackageSearch;
import io.intarsia.library.search.PackageVisitor;
import io.intarsia.library.search.PathGlob;
import io.intarsia.library.search.PathRanking;
import io.intarsia.library.search.PathSearch;
import io.intarsia.library.search.RankedPaths;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.SearchVisitor;
import io.intarsia.library.search.TextIndexed;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.similarity.CompareContents;
import io.intarsia.library.similarity.SharedBytes;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.space.StoredSpace;
import io.intarsia.library.stable.CachedValues;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.status.StoredReleases;
import io.intarsia.library.transfer.LocalTransfer;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoreTrees;
import io.intarsia.library.view.AttachedDisks;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.FileVisitor;
import io.intarsia.library.view.MirrorDisk;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDigest;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.KeyManagement;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.SpaceWatch;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.ReencryptResult;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.repair.RebuildIndex;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A library whose store this process accesses directly. */
final class LocalLibrary implements LocalServices {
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

  /** The workspaces, for an operation that only administrators may run. */
  private Workspaces asAdministrator() throws NotAllowedException {
    workspaces.permissions().requireAdministrator();
    return workspaces;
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
  public void renameUser(String from, String to) throws IOException {
    asAdministrator().run(new UserRename(from, to)::run);
  }

  @Override
  public Boots boots() {
    return new Boots(workspaces, openDisks);
  }

  @Override
  public VersionFinder.Found version(ImageReference image) throws IOException {
    return workspaces.call(workspace -> VersionFinder.version(workspace, image));
  }

  @Override
  public StoreHosts hosts() {
    return new StoreHosts(workspaces);
  }

  @Override
  public StoredFindings findings() {
    return new StoredFindings(workspaces);
  }

  @Override
  public List<RunSummaries.Summary> patchSummaries(Instant now) throws IOException {
    return workspaces.call(workspace -> new RunSummaries(workspace).list(now));
  }

  @Override
  public List<ImageReference> versionsOfUnfinishedPatches(Instant now) throws IOException {
    return workspaces.call(workspace -> new RunSummaries(workspace).unfinished(now));
  }

  @Override
  public List<PatchTimers.Stopped> stoppedPatchTimers(Instant now) throws IOException {
    return workspaces.call(workspace -> new PatchTimers(workspace).stopped(now));
  }

  @Override
  public Overview overview() throws IOException {
    return workspaces.call(workspace -> Overview.of(workspace, workspaces.reports()));
  }

  @Override
  public CloudOffers cloudOffers(List<String> images) throws IOException {
    return CloudOffers.of(workspaces, images);
  }

  @Override
  public <T> T cached(Object name, IoSupplier<T> report) throws IOException {
    return workspaces.call(
        workspace -> workspaces.reports().get(workspace, name, "", _ -> report.get()));
  }

  @Override
  public void recordUsage() {
    try {
      workspaces.run(UsageHistory::record);
    } catch (IOException e) {
      DebugLog.ignored("cannot record the store's usage", e);
      // the next call tries again
    }
  }

  @Override
  public Map<String, Image> images() throws IOException {
    return workspaces.call(workspace ->
        workspace.read(
            catalog -> VersionLists.byName(workspace.readable(catalog), catalog.images())));
  }

  @Override
  public List<VersionSummary> newestVersions(String name, int limit) throws IOException {
    return workspaces.call(
        workspace -> VersionLists.read(workspace, lists -> lists.newest(name, limit)));
  }

  @Override
  public Principal principal() {
    return workspaces.permissions().principal();
  }

  @Override
  public boolean isEncrypted() throws IOException {
    return Store.header(workspaces.location()).isEncrypted();
  }

  @Override
  public void checkKey() throws IOException {
    workspaces.checkKey();
  }

  @Override
  public void openKeys() throws IOException {
    workspaces.call(Workspace::keys);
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
  public CheckInResult checkIn(CheckInRequest request, Progress progress) throws IOException {
    return new PurgeAdvice(workspaces)
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace,
              new CheckIn(workspace, request, progress).run(),
              request.backing() != null);
        });
  }

  @Override
  public CheckInResult checkIn(GivenImage image, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces)
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace,
              new CheckIn(workspace, request, image, progress).run(),
              request.backing() != null);
        });
  }

  @Override
  public CheckInResult checkIn(ChangedDisk disk, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces)
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace, new CheckIn(workspace, request, progress).run(disk), disk.base() != null);
        });
  }

  @Override
  public CheckInResult checkIn(GivenMachine machine, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces)
        .call(workspace -> {
          workspace.requireWritable();
          // Few backups are ever searched for packages, so the first query reads them.
          return afterCheckIn(
              workspace, new CheckIn(workspace, request, progress).run(machine), true);
        });
  }

  private static CheckInResult afterCheckIn(
      Workspace workspace, CheckInResult result, boolean skipsPackages) {
    Fingerprint manifest = Fingerprint.parse(result.id());
    if (!skipsPackages) {
      // This walks all files, which would cost more than storing a small change.
      VersionSoftware.prepare(workspace, manifest);
    }
    CheckInResult noted = result;
    AutomaticRepair.Result repair = AutomaticRepair.run(workspace, manifest);
    if (repair.concerns(workspace, result.image())) {
      noted = noted.withDamageFound();
    }
    for (String note : repair.notes()) {
      noted = noted.withNote(note);
    }
    UsageHistory.recordIfSmall(workspace);
    return noted;
  }

  @Override
  public CheckOutResult checkOut(CheckOutRequest request, OutputStream out, Progress progress)
      throws IOException {
    return workspaces.call(workspace -> new CheckOut(workspace, request, progress).run(out));
  }

  @Override
  public DeployResult deploy(DeployRequest request, Progress progress) throws IOException {
    return workspaces.call(workspace -> Deploy.run(workspace, request, progress));
  }

  @Override
  public CacheResult fillCache(CacheRequest request, Progress progress) throws IOException {
    Path directory = request.directory();
    if (directory == null) {
      return workspaces.call(
          workspace -> new FillHost(workspace, request.sizeBytes(), progress).run());
    }
    return new FillDirectory(
            contents(), workspaces.call(Workspace::keys), directory, request.sizeBytes(), progress)
        .run();
  }

  @Override
  public Contents contents() {
    return new LocalContents(workspaces);
  }

  @Override
  public ByteSource openDisk(ImageReference image, int disk) throws IOException {
    return workspaces.call(workspace -> OpenDisk.open(workspace, openDisks, image, disk));
  }

  @Override
  public ByteSource openDisk(String id, int disk) throws IOException {
    return workspaces.call(workspace ->
        isMirror()
            ? MirrorDisk.open(workspace, openDisks, id, disk)
            : OpenDisk.open(workspace, openDisks, id, disk));
  }

  @Override
  public ByteSource openFile(ImageReference image) throws IOException {
    return workspaces.call(workspace -> OpenDisk.openFile(workspace, openDisks, image));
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
  public OpenTrees openTrees() throws IOException {
    return StoreTrees.open(workspaces, openDisks).trees();
  }

  @Override
  public Transfer transfer() {
    return new LocalTransfer(workspaces);
  }

  @Override
  public List<ImageSummary> list() throws IOException {
    return workspaces.call(workspace -> VersionLists.read(workspace, VersionLists::images));
  }

  @Override
  public List<VersionSummary> versions(String name) throws IOException {
    return workspaces.call(
        workspace -> VersionLists.read(workspace, lists -> lists.versions(name)));
  }

  @Override
  public List<String> notes(String name) throws IOException {
    return workspaces.call(workspace -> VersionLists.notes(workspace, name));
  }

  @Override
  public ImageSummary image(String name) throws IOException {
    return workspaces.call(workspace -> VersionLists.read(workspace, lists -> lists.image(name)));
  }

  @Override
  public List<VersionSummary> removed(@Nullable String name) throws IOException {
    return workspaces.call(workspace -> VersionLists.read(workspace, lists -> lists.removed(name)));
  }

  @Override
  public VersionDetails show(ImageReference image) throws IOException {
    return workspaces.call(workspace -> new ShowVersion(workspace).show(find(workspace, image)));
  }

  @Override
  public InstalledSoftware software(ImageReference image) throws IOException {
    return workspaces.call(workspace -> new VersionSoftware(workspace).of(find(workspace, image)));
  }

  @Override
  public String digest(ImageReference image, int disk, Progress progress) throws IOException {
    return workspaces.call(
        workspace -> new VersionDigest(workspace).digest(find(workspace, image), disk, progress));
  }

  @Override
  public void ls(PathReference path, boolean recursive, FileVisitor visitor) throws IOException {
    workspaces.run(workspace -> {
      VersionTree tree = new VersionTree(workspace, find(workspace, path.image()));
      new FileLister(tree.reader()::readObject, new ContentDigests(workspace))
          .list(tree.require(path, false), recursive, visitor);
    });
  }

  @Override
  public void cat(PathReference path, OutputStream out) throws IOException {
    workspaces.run(workspace -> {
      VersionTree tree = new VersionTree(workspace, find(workspace, path.image()));
      DirectoryEntry file = tree.requireFile(path);
      PlannedContents.copy(workspace.store().reader(), file, out);
    });
  }

  @Override
  public Comparison compare(ImageReference a, ImageReference b) throws IOException {
    return workspaces.call(workspace -> CompareVersions.compare(workspace, a, b).result());
  }

  @Override
  public Comparison compare(PathReference a, PathReference b) throws IOException {
    return workspaces.call(workspace -> CompareVersions.compare(workspace, a, b).result());
  }

  @Override
  public void patch(ImageReference a, ImageReference b, PatchVisitor visitor) throws IOException {
    workspaces.run(workspace ->
        PatchVersions.visit(
            CompareVersions.compare(workspace, a, b), workspace.store().reader(), visitor));
  }

  @Override
  public void patch(PathReference a, PathReference b, PatchVisitor visitor) throws IOException {
    workspaces.run(workspace ->
        PatchVersions.visit(
            CompareVersions.compare(workspace, a, b), workspace.store().reader(), visitor));
  }

  @Override
  public List<SharedBytes> similarity(List<ImageReference> versions, boolean bySystem)
      throws IOException {
    return workspaces.call(workspace -> new CompareContents(workspace).run(versions, bySystem));
  }

  @Override
  public void search(SearchQuery query, SearchVisitor visitor) throws IOException {
    workspaces.run(workspace -> new FileSearch(workspace, query, visitor).run());
  }

  @Override
  public RankedPaths searchPaths(SearchQuery query, PathRanking ranking, int limit)
      throws IOException {
    return workspaces.call(workspace -> new PathSearch(workspace, query, ranking, limit).run());
  }

  @Override
  public List<ImageReference> searchVersions(String sha256) throws IOException {
    return workspaces.call(workspace -> VersionFinder.withSha256(workspace, sha256));
  }

  @Override
  public List<ImageReference> withUnreadText(SearchQuery query) throws IOException {
    return workspaces.call(workspace -> FileSearch.withUnreadText(workspace, query));
  }

  @Override
  public void searchPackages(PackageQuery query, PackageVisitor visitor) throws IOException {
    workspaces.run(workspace -> new PackageSearch(workspace, query).run(visitor));
  }

  @Override
  public TextIndexed indexText(long maxBytes, Progress progress) throws IOException {
    return asAdministrator()
        .call(workspace -> {
          workspace.requireWritable();
          return new IndexText(workspace, progress).run(maxBytes);
        });
  }

  @Override
  public void reportScan(String command, List<ScanOutcome> outcomes) throws IOException {
    findings().report(command, outcomes);
  }

  @Override
  public ScanResult scan(
      List<ImageReference> versions,
      ContentScanner scanner,
      Path temporary,
      ScanVisitor visitor,
      Progress progress)
      throws IOException {
    return workspaces.call(workspace ->
        new ScanContents(workspace, scanner, progress).run(versions, temporary, visitor));
  }

  @Override
  public ProvenanceNode provenance(ImageReference image) throws IOException {
    return workspaces.call(workspace -> {
      VersionFinder.Found found = find(workspace, image);
      CatalogSnapshot snapshot = workspace.snapshot();
      return workspace.read(
          catalog -> Provenance.tree(workspace.readable(catalog), snapshot, found.version()));
    });
  }

  @Override
  public List<Ancestor> ancestors(ImageReference image) throws IOException {
    return workspaces.call(workspace -> {
      VersionFinder.Found found = find(workspace, image);
      return workspace.read(catalog -> Lineage.of(workspace.readable(catalog), found));
    });
  }

  @Override
  public List<VersionSummary> derived(String name) throws IOException {
    return workspaces.call(workspace -> VersionLists.read(workspace, lists -> lists.derived(name)));
  }

  @Override
  public List<OutdatedImage> outdated() throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog ->
            OutdatedImages.of(workspace.readable(catalog), name -> workspace.objects().get(name))));
  }

  @Override
  public void setDefault(String name, int version) throws IOException {
    defaults().set(new ImageReference(name, version));
  }

  @Override
  public void unsetDefault(String name) throws IOException {
    defaults().followNewest(name);
  }

  @Override
  public DefaultChanges defaults() {
    return new DefaultChanges(workspaces);
  }

  @Override
  public void rename(String oldName, String newName) throws IOException {
    workspaces.run(workspace -> new HistoryChanges(workspace).rename(oldName, newName));
  }

  @Override
  public RemoveResult remove(ImageReference version, boolean dryRun) throws IOException {
    return workspaces.call(workspace -> new HistoryChanges(workspace).remove(version, dryRun));
  }

  @Override
  public RemoveResult removeAllButLast(String name, int keep, boolean dryRun) throws IOException {
    return workspaces.call(workspace ->
        new HistoryChanges(workspace)
            .removeAllButLast(name, keep, AttachedDisks.of(workspace, name), dryRun));
  }

  @Override
  public RemoveResult removeAllBut(String name, Retention retention, boolean dryRun)
      throws IOException {
    return workspaces.call(workspace ->
        new HistoryChanges(workspace)
            .removeAllBut(name, retention, AttachedDisks.of(workspace, name), dryRun));
  }

  @Override
  public GcResult gcWithout(String name, List<Integer> versions, Progress progress)
      throws IOException {
    return workspaces.call(
        workspace -> new CollectGarbage(workspace, progress).forecastWithout(name, versions));
  }

  @Override
  public void setLocked(String name, boolean locked) throws IOException {
    if (locked) {
      lock(name, null, false);
    } else {
      workspaces.run(workspace -> new DetailChanges(workspace).unlock(name));
    }
  }

  @Override
  public void lock(String name, @Nullable String reason, boolean holderMayCommit)
      throws IOException {
    workspaces.run(workspace -> new DetailChanges(workspace).lock(name, reason, holderMayCommit));
  }

  @Override
  public void changeAccess(AccessRequest request) throws IOException {
    workspaces.run(workspace -> new DetailChanges(workspace).changeAccess(request));
  }

  @Override
  public void setOwner(OwnerRequest request) throws IOException {
    workspaces.run(workspace -> new DetailChanges(workspace).setOwner(request));
  }

  @Override
  public void describe(String name, @Nullable String description) throws IOException {
    workspaces.run(workspace -> new DetailChanges(workspace).describe(name, description));
  }

  @Override
  public void label(String name, List<ImageLabel> labels) throws IOException {
    workspaces.run(workspace -> new DetailChanges(workspace).label(name, labels));
  }

  @Override
  public List<LogEntry> log(@Nullable String name, @Nullable Instant since) throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> ChangeLog.read(workspace, catalog, name, since)));
  }

  @Override
  public List<LogEntry> activity(@Nullable Instant since) throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> ChangeLog.activity(workspace, catalog, since)));
  }

  @Override
  public CheckInResult reindex(ImageReference image, Progress progress) throws IOException {
    return workspaces.call(workspace -> {
      workspace.requireWritable();
      VersionFinder.Found found = find(workspace, image);
      workspace.permissions().require(AccessRight.WRITE, found.image());
      Quarantine.prepare(workspace);
      CheckInResult result = new Reindex(workspace, found, progress).run();
      CachedValues.copy(
          workspace, Fingerprint.read(found.version().manifest(), 0).toHex(), result.id());
      new VersionSoftware(workspace).of(find(workspace, image));
      return result;
    });
  }

  @Override
  public ExtractResult extract(PathReference path, Path directory, Progress progress)
      throws IOException {
    return workspaces.call(
        workspace -> new ExtractFiles(workspace, path, directory, progress).run());
  }

  @Override
  public void sendTree(PathReference path, OutputStream out, Progress progress) throws IOException {
    workspaces.run(workspace -> SentTree.send(workspace, path, out, progress));
  }

  @Override
  public List<PathReference> expand(PathReference pattern) throws IOException {
    return workspaces.call(workspace -> {
      VersionTree tree = new VersionTree(workspace, find(workspace, pattern.image()));
      return new PathGlob(tree.reader()::readObject, tree).expand(pattern);
    });
  }

  @Override
  public ExtractResult extractTar(List<PathReference> paths, OutputStream out, Progress progress)
      throws IOException {
    return workspaces.call(workspace -> new ExtractTar(workspace).run(paths, out, progress));
  }

  @Override
  public LibraryStats stats() throws IOException {
    return asAdministrator()
        .call(workspace -> CountStats.of(workspace, new DirectoryOperations(this).usage()));
  }

  @Override
  public GcResult gc(boolean dryRun, Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          requireWritableUnless(workspace, dryRun);
          if (!dryRun) {
            new DirectoryOperations(this).releaseDeleted(progress);
          }
          GcResult result = new CollectGarbage(workspace, progress).run(dryRun);
          if (!dryRun) {
            UsageHistory.record(workspace);
          }
          return result;
        });
  }

  @Override
  public OptimizeResult optimize(List<ImageReference> versions, boolean dryRun, Progress progress)
      throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          requireWritableUnless(workspace, dryRun);
          return new OptimizeLayout(workspace, progress).run(versions, dryRun);
        });
  }

  private static void requireWritableUnless(Workspace workspace, boolean dryRun)
      throws IOException {
    if (!dryRun) {
      workspace.requireWritable();
    }
  }

  @Override
  public @Nullable GcResult gcIfDue(Progress progress) throws IOException {
    GcResult done =
        workspaces
            .callAlone(workspace ->
                Optional.ofNullable(new CollectGarbage(workspace, progress).runIfDue()))
            .orElse(null);
    // the totals cover all images
    return workspaces.permissions().seesAll() ? done : null;
  }

  @Override
  public StoreSettings settings() throws IOException {
    return asAdministrator().call(ChangeSettings::read);
  }

  @Override
  public StoreSettings changeSettings(UnaryOperator<StoreSettings> change) throws IOException {
    return asAdministrator().callAlone(workspace -> ChangeSettings.run(workspace, change));
  }

  @Override
  public List<String> damages() {
    // the messages may reveal images that this user cannot see
    return workspaces.permissions().seesAll() ? workspaces.damages() : List.of();
  }

  @Override
  public VerifyResult verify(VerifyRequest request, Progress progress) throws IOException {
    workspaces.permissions().requireAdministrator();
    Instant start = Instant.now();
    VerifyResult result =
        workspaces.callAlone(workspace -> {
          workspace.close();
          return new VerifyLibrary(workspace, progress).run(request);
        });
    if (request.percent() == 100) {
      new StoredBackups(workspaces)
          .recordAll(
              result.damaged().stream().map(VerifyResult.Damage::versions).toList(),
              start,
              progress);
    }
    return result.withDamaged(new DirectoryOperations(this).verify(result.damaged(), progress));
  }

  @Override
  public RepairResult repair(List<Path> from, KeySource fromKeys, Progress progress)
      throws IOException {
    return repair(from, List.of(), fromKeys, progress);
  }

  @Override
  public RepairResult repair(
      List<Path> from, List<StoreBackend> mirrors, KeySource fromKeys, Progress progress)
      throws IOException {
    RepairResult result =
        asAdministrator()
            .callAlone(workspace -> {
              workspace.requireWritable();
              workspace.close();
              return new Repair(workspace, from, fromKeys, progress).withMirrors(mirrors).run();
            });
    return new DirectoryOperations(this).repair(result, progress);
  }

  @Override
  public HealResult heal(Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          workspace.requireWritable();
          workspace.close();
          return Heal.run(workspace.location(), progress);
        });
  }

  @Override
  public void rebuildIndex(Progress progress) throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          workspace.requireWritable();
          workspace.close();
          try (Position position = new Position(progress, "rebuilding the index")) {
            RebuildIndex.run(workspace.location(), workspace.keys(), position);
          }
          // A missing pack has now left the index, so no read would report it.
          KnownDamage.assess(workspace);
        });
  }

  @Override
  public void rebuildCatalog() throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          workspace.requireWritable();
          new CatalogRebuild(workspace).run();
        });
  }

  @Override
  public List<KeyInfo> keys() throws IOException {
    return asAdministrator().call(workspace -> new KeyManagement(workspace).list());
  }

  @Override
  public int addKey(Secret secret) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> new KeyManagement(workspace).change(keys -> keys.add(secret)));
  }

  @Override
  public void removeKey(int id) throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          new KeyManagement(workspace)
              .change(keys -> {
                keys.remove(id);
                return id;
              });
        });
  }

  @Override
  public int rotateKey() throws IOException {
    return asAdministrator().callAlone(workspace -> new KeyManagement(workspace).rotate());
  }

  @Override
  public int resumeRotation() throws IOException {
    return asAdministrator().callAlone(workspace -> new KeyManagement(workspace).resumeRotation());
  }

  @Override
  public List<String> mirrorsBefore(int dataKey) throws IOException {
    return asAdministrator().call(workspace -> new MirrorStatuses(workspace).before(dataKey));
  }

  @Override
  public ReencryptResult reencrypt(Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          try (Position position = new Position(progress, "re-encrypting")) {
            KeyManagement management = new KeyManagement(workspace);
            management.resumeRotation();
            ReencryptResult result = management.change(keys -> keys.reencrypt(position));
            readCache.discard(_ -> true); // older keys could open its files
            return result;
          }
        });
  }

  private static VersionFinder.Found find(Workspace workspace, ImageReference reference)
      throws IOException {
    return VersionFinder.version(workspace, reference);
  }

  @Override
  public void close() throws IOException {
    try (workspaces;
        spaceWatch) {
      openDisks.stopLingering();
    }
  }
}
