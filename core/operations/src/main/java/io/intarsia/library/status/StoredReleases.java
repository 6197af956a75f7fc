package io.intarsia.library.status;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.attempt.EvidenceFiles;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.attempt.PatchTimers;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.PreservedUploads;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.NeededBases;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.history.StatusRights;
import io.intarsia.library.publish.PublicationFile;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The {@link ReleaseService} of a store that this process accesses directly. */
public record StoredReleases(Workspaces workspaces) implements ReleaseService {
  private static final String BACKUP = "it is a VM backup";

  @Override
  public List<String> changeable() throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          Map<String, String> preserved = preserved(workspace, catalog);
          BackupVersions backups = new BackupVersions(workspace, catalog);
          List<String> names = new ArrayList<>();
          for (var found : VersionFinder.readable(workspace.readable(catalog), true)) {
            Image image = found.image();
            String reason = preserved.get(image.name());
            if (mayAdd(image)
                && (reason == null
                    || (reason.equals(BACKUP) && !backups.isBackupImage(image.id())))) {
              names.add(image.name());
            }
          }
          return names;
        }));
  }

  @Override
  public Map<String, String> preserved() throws IOException {
    return workspaces.call(workspace -> workspace.read(catalog -> preserved(workspace, catalog)));
  }

  private static Map<String, String> preserved(Workspace workspace, Catalog catalog)
      throws IOException {
    Map<String, String> reasons = new TreeMap<>();
    CloudCatalog cloud = workspace.cloud(catalog);
    for (VersionFinder.Found found : VersionFinder.readable(workspace.readable(catalog), true)) {
      String reason =
          new BackupVersions(workspace, catalog).isBackup(found.version())
              ? BACKUP
              : PreservedUploads.reason(cloud, found.image(), found.number());
      if (reason != null) {
        reasons.put(found.image().name(), reason);
      }
    }
    return reasons;
  }

  private boolean mayAdd(Image image) {
    ImagePermissions permissions = workspaces.permissions();
    return permissions.maySee(image)
        && permissions.mayAdd(image.name(), image.owner(), image.details());
  }

  @Override
  public ImageOptions options(String name) throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog ->
            new StoredOptions(workspace, catalog)
                .of(VersionFinder.view(workspace.readable(catalog), name))));
  }

  @Override
  public void saveOptions(String name, ImageOptions.Change change) throws IOException {
    workspaces.run(workspace ->
        workspace.commitAll(
            null, catalog -> new StoredOptions(workspace, catalog).change(name, change)));
  }

  @Override
  public void requireRelease(String name) throws IOException {
    workspaces.run(workspace -> {
      workspace.requireWritable();
      Image image =
          workspace.read(catalog -> VersionFinder.image(workspace.permissions(), catalog, name));
      workspace.permissions().requireCheckIn(name, image);
      workspace.permissions().requireRelease(image);
    });
  }

  @Override
  public boolean holdDefault(String name) throws IOException {
    return workspaces.call(workspace -> {
      workspace.commitAll(
          null,
          catalog -> {
            Image image = VersionFinder.image(workspace.permissions(), catalog, name);
            workspace.permissions().requireCheckIn(name, image);
            return image.chosenDefault() == null
                ? records(ReleaseRules.automaticPin(image))
                : List.of();
          });
      return workspace.read(catalog ->
          !new ReleaseStates(catalog)
              .isPinnedByUser(VersionFinder.image(workspace.permissions(), catalog, name)));
    });
  }

  @Override
  public void record(List<Report> reports) throws IOException {
    if (reports.size() > MAX_REPORTS) {
      throw new LibraryException("protocol error: too many results were sent at once");
    }
    workspaces.run(workspace -> {
      if (workspace.isWritable()
          && !workspace.read(catalog -> accepted(workspace, catalog, reports)).isEmpty()) {
        workspace.commitAll(
            null,
            catalog ->
                records(new CatalogChange.StatusChanged(accepted(workspace, catalog, reports))));
      }
    });
  }

  private List<VersionStatus.Entry> accepted(
      Workspace workspace, Catalog catalog, List<Report> reports) throws IOException {
    List<VersionStatus.Entry> entries = new ArrayList<>();
    ReleaseStates states = new ReleaseStates(catalog);
    for (Report report : reports) {
      Image image = catalog.image(report.version().name());
      Version version =
          image == null || !mayAdd(image) ? null : present(catalog, image, report.version());
      if (image == null
          || version == null
          || new BackupVersions(workspace, catalog).isBackup(version)) {
        continue;
      }
      VersionStatus change = report.change().signed(_ -> null);
      VersionStatus.Scan scan = change.scan();
      if (scan != null) {
        change = change.with(VersionStatus.of(scan.after(catalog.status(version.id()).scan())));
      }
      if (change.patchStep() != null || change.patchProblem() != null) {
        workspaces.permissions().requireRelease(image); // a later run acts on them
      }
      if (!StatusRights.mayChange(workspace, catalog, image, version)) {
        continue;
      }
      boolean rejects =
          change.state() == ReleaseState.REJECTED
              && states.status(image, version).state().wasNeverReleased();
      entries.add(
          new VersionStatus.Entry(version.id(), rejects ? change : change.withDecision(null)));
    }
    return entries;
  }

  @Override
  public void recordAttempt(String name, PatchAttempt attempt) throws IOException {
    workspaces.run(workspace ->
        workspace.commitAll(
            null,
            catalog -> {
              Image image = VersionFinder.image(workspace.permissions(), catalog, name);
              workspace.permissions().requireRelease(image);
              return records(new CatalogChange.AttemptRecorded(image.id(), attempt));
            }));
  }

  @Override
  public List<PatchAttempt> attempts(String name, int limit) throws IOException {
    return workspaces.call(workspace -> {
      Long image = ofWriter(workspace, name);
      return image == null
          ? List.<PatchAttempt>of()
          : workspace.read(catalog -> catalog.attempts(image, Math.clamp(limit, 0, MAX_ATTEMPTS)));
    });
  }

  /** The ID of an image whose attempts the user may see; null for one that they may only read. */
  private static @Nullable Long ofWriter(Workspace workspace, String name) throws IOException {
    Image image =
        workspace.read(catalog -> VersionFinder.image(workspace.permissions(), catalog, name));
    if (workspace.permissions().isWriter(image)) {
      return image.id();
    }
    // This fails if it has no release.
    workspace.read(catalog -> VersionFinder.view(workspace.readable(catalog), name));
    return null;
  }

  @Override
  public void recordEvidence(String name, String attempt, byte[] encoded) throws IOException {
    workspaces.run(workspace -> {
      Image image =
          workspace.read(catalog -> VersionFinder.image(workspace.permissions(), catalog, name));
      workspace.permissions().requireRelease(image);
      new EvidenceFiles(workspace).write(image.id(), attempt, encoded);
    });
  }

  @Override
  public List<String> attemptsWithEvidence(String name) throws IOException {
    return workspaces.call(workspace -> {
      Long image = ofWriter(workspace, name);
      return image == null ? List.<String>of() : new EvidenceFiles(workspace).attempts(image);
    });
  }

  @Override
  public @Nullable PatchEvidence evidence(String name, String attempt) throws IOException {
    return workspaces
        .call(workspace -> {
          Long image = ofWriter(workspace, name);
          return Optional.ofNullable(
              image == null ? null : new EvidenceFiles(workspace).read(image, attempt));
        })
        .orElse(null);
  }

  @Override
  public void recordRun(long run, List<ImageReference> versions, boolean isFinished)
      throws IOException {
    workspaces.run(workspace -> new RunSummaries(workspace).add(run, versions, isFinished));
  }

  @Override
  public void recordTimer(String host, @Nullable Instant next, List<String> images)
      throws IOException {
    workspaces.run(workspace -> new PatchTimers(workspace).record(host, next, images));
  }

  private static @Nullable Version present(Catalog catalog, Image image, ImageReference reference)
      throws IOException {
    Integer number = reference.version();
    Version version = number == null ? null : catalog.version(new VersionId(image.id(), number));
    return version != null && version.present() ? version : null;
  }

  @Override
  public @Nullable String release(Release release) throws IOException {
    AtomicReference<@Nullable String> obstacle = new AtomicReference<>();
    workspaces.run(workspace ->
        workspace.commitAll(
            null,
            catalog -> {
              VersionFinder.Found found =
                  VersionFinder.version(workspace, catalog, release.version());
              workspace.permissions().requireRelease(found.image());
              ReleaseStates states = new ReleaseStates(catalog);
              ReleaseState state = states.status(found.image(), found.version()).state();
              if (state == ReleaseState.RELEASED
                  && Objects.equals(found.image().defaultVersion(), (long) found.number())) {
                return List.of(); // by another job, or by a request whose response was lost
              }
              obstacle.set(obstacle(catalog, found.image(), state, release));
              boolean staysPinned = !release.unpins() && states.isPinnedByUser(found.image());
              return obstacle.get() == null
                  ? records(
                      ReleaseRules.release(
                          found.image(), found.version().id(), VersionStatus.NONE, staysPinned))
                  : List.of();
            }));
    return obstacle.get();
  }

  private @Nullable String obstacle(
      Catalog catalog, Image image, ReleaseState state, Release release) throws IOException {
    if (!Objects.equals(image.defaultVersion(), (long) release.from())) {
      return release.defaultChanged(Objects.requireNonNull(image.defaultVersion()));
    }
    if (state != release.state()) {
      return "it was " + state.word() + " in the meantime";
    }
    ImageReference base = release.base();
    if (base == null) {
      return null;
    }
    Long current =
        VersionFinder.image(workspaces.permissions(), catalog, base.name()).defaultVersion();
    return Objects.equals(base.version(), Objects.requireNonNull(current).intValue())
        ? null
        : "its base " + base + " is no longer the default version";
  }

  @Override
  public void discard(ImageReference reference) throws IOException {
    workspaces.run(workspace ->
        workspace.commitAll(
            null,
            catalog -> {
              Image image = VersionFinder.image(workspace.permissions(), catalog, reference.name());
              workspace.permissions().requireRelease(image);
              Version version = present(catalog, image, reference);
              return version != null
                      && isDisposable(catalog, image, version)
                      && !new PublicationFile(workspace).includes(image.id(), version.id().number())
                  ? List.of(
                      VersionRecord.of(
                          new CatalogChange.VersionRemoved(version.id(), workspace.now()),
                          List.of(RemovedVersions.EXPIRED)))
                  : List.of();
            }));
  }

  private boolean isDisposable(Catalog catalog, Image image, Version version) throws IOException {
    ImagePermissions permissions = workspaces.permissions();
    VersionStatus status = catalog.status(version.id());
    RecordAuthor author = catalog.author(version.recordNumber());
    long number = version.id().number();
    return status.patchStep() != null
        && status.state().wasNeverReleased()
        && !Objects.equals(image.defaultVersion(), number)
        && !image.locked()
        && !image.details().isProtected(number)
        && (permissions.has(AccessRight.ADMIN, image)
            || (author != null && author.name().equals(permissions.principal().name())))
        && new NeededBases(permissions, catalog).among(image, List.of((int) number)).isEmpty();
  }

  private static List<VersionRecord> records(CatalogChange change) {
    return List.of(VersionRecord.of(change));
  }
}
