package io.intarsia.library.checkin;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.VersionId;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.library.checkin.assemble.AttachmentTree;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.unchanged.StoredNotes;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a VM that has written nothing, without replaying its journals again. The new version
 * differs from its base only in its attachments.
 */
record IdleCheckIn(CheckInContext context, ChangedBase base) {
  /** Returns null if the disks must be planned. */
  @Nullable CheckInResult run() throws IOException {
    if (!(context.image() instanceof MachineImage machine && machine.isBackup())
        || !context.planOptions().equals(PlanOptions.exact())) {
      return null;
    }
    try {
      SameVersion same = base.ifUnchanged();
      return same != null
              && same.image().places().stream().anyMatch(IdleCheckIn::mayNeedReplay)
              && same.image().places().stream().allMatch(IdleCheckIn::isUpToDate)
          ? commit(same)
          : null;
    } catch (SameVersion.GoneException | CondemnedException | MissingChunkException e) {
      DebugLog.retry("cannot reuse the stored version", e);
      return null;
    }
  }

  /**
   * A replay leaves a note. Other disks are cheap to plan, which also finds what is newly readable.
   */
  private static boolean mayNeedReplay(StoredPlace place) {
    return place.fileSystem() != null && !place.fileSystem().notes().isEmpty();
  }

  private static boolean isUpToDate(StoredPlace place) {
    FileSystemManifest listing = place.fileSystem();
    return place.problem() == null && (listing == null || FileSystems.isCurrent(listing.reader()));
  }

  private @Nullable CheckInResult commit(SameVersion same) throws IOException {
    Workspace workspace = context.workspace();
    VersionId derivedFrom = context.derivedFrom();
    String name = context.request().name();
    workspace.permissions().requireCheckIn(name, workspace.catalog().image(name));
    VersionCommit.Stored stored =
        same.stored(workspace.catalog(), same.version().sizes().dataBytes());
    ImageManifest old = ImageManifest.get(workspace.objects(), stored.manifest());
    if (!old.recordsGaps()) {
      return null;
    }
    List<Understood> understood = withNestedFiles(stored.understood(), same.image().places());
    ExecutorService threads = Threads.start("check-in");
    try (Inserter inserter = workspace.store().inserter(threads)) {
      AttachmentTree files = new AttachmentTree(inserter, workspace.store().header().chunkSize());
      files.add(context.image().attachments());
      inserter.sealChunks();
      Fingerprint manifest =
          new ImageManifest(old.disks(), old.volumes(), old.inFiles(), files.finish(), null, true)
              .put(inserter::putObject);
      inserter.seal();
      return context
          .versionCommit(derivedFrom)
          .commit(
              inserter,
              stored.with(manifest, inserter.counts(), List.of()),
              same::requireStillPresent)
          .withUnderstood(understood);
    } finally {
      threads.shutdownNow();
    }
  }

  /** The catalog has no counts for file systems inside files. */
  private List<Understood> withNestedFiles(List<Understood> recorded, List<StoredPlace> places)
      throws IOException {
    List<Understood> all = new ArrayList<>(recorded);
    for (int i = 0; i < all.size(); i++) {
      FileSystemManifest listing = places.get(i).fileSystem();
      if (listing != null && places.get(i).kind() == StoredPlace.Kind.FILE) {
        Understood old = all.get(i);
        long files = StoredNotes.contents(context.workspace().objects(), listing);
        all.set(
            i,
            new Understood(
                old.disk(), old.partition(), old.place(), old.filesystem(), files, null));
      }
    }
    return all;
  }
}
