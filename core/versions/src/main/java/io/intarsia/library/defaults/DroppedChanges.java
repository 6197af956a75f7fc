package io.intarsia.library.defaults;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.history.Parents;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.release.HoldReason.Cause;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells whether a new version would drop what the current release has, against the user's will. */
record DroppedChanges(
    Workspace workspace,
    Catalog catalog,
    Image image,
    Version current,
    DefaultRule.NewVersion version) {

  private static final int MAX_CONCURRENT_VERSIONS = 100;

  /** Null if it would not. */
  @Nullable Cause find() throws IOException {
    ReleaseRequest request = version.request();
    if (request.isUnknownDisk() && request.recipe() == null && hasKnownStructure()) {
      return Cause.UNKNOWN_DISK;
    }
    Integer seen = defaultSeen();
    if ((seen != null && current.id().number() < seen) || missesWaitingCandidate()) {
      return Cause.OVERTAKEN;
    }
    if (version.sources().stream().anyMatch(each -> each.id().equals(current.id()))) {
      return null; // the usual case needs no history
    }
    History history =
        request.history() == null ? Ancestry.of(catalog, version.sources()) : request.history();
    // The sender may have only the last part of the history.
    Set<Long> times = new HashSet<>(history.contained());
    if (request.history() != null) {
      times.addAll(Ancestry.of(catalog, ownVersions(times)).contained());
    }
    List<Version> contained = ownVersions(times);
    if (history.settled().contains(Ancestry.millis(current))
        || contained.stream()
            .anyMatch(each -> Arrays.equals(each.manifest(), current.manifest()))) {
      return null;
    }
    if (seen != null && current.id().number() != seen) {
      return Cause.OVERTAKEN;
    }
    String recipe = request.recipe();
    if (recipe != null) {
      boolean isDownload = recipe.equals(ReleaseRequest.DOWNLOAD);
      return isMadeBy(recipe, isDownload)
          ? null
          : isDownload ? Cause.DOWNLOAD : Cause.OTHER_COMMAND;
    }
    return seen != null
            || !hasEarlierState(contained)
            || continuesLiveFile()
            || wasClonedOnPurpose()
        ? null
        : Cause.OUTDATED;
  }

  /** A client of release 0.9.0 tells only which version was the newest. */
  private @Nullable Integer defaultSeen() {
    Integer seen = version.request().defaultSeen();
    Integer newest = version.newestSeen();
    if (seen != null || newest == null) {
      return seen;
    }
    return (int) Math.min(newest, current.id().number());
  }

  /** A candidate that was waiting already when the command began is not its concern. */
  private boolean missesWaitingCandidate() throws IOException {
    Integer seen = version.newestSeen();
    if (seen == null) {
      return false;
    }
    ReleaseStates states = new ReleaseStates(catalog);
    for (Version other : catalog.newestVersions(image.id(), MAX_CONCURRENT_VERSIONS)) {
      HoldReason held = other.id().number() > seen ? states.holdReason(other) : null;
      if (held != null && held.awaitsApproval(current.id().number())) {
        return true;
      }
    }
    return false;
  }

  private List<Version> ownVersions(Set<Long> times) throws IOException {
    return times.isEmpty()
        ? List.of()
        : catalog.versions(image.id(), true).stream()
            .filter(each -> times.contains(Ancestry.millis(each)))
            .toList();
  }

  /** A fresh build that arrived after the current release, and was held back, is no such state. */
  private boolean hasEarlierState(List<Version> contained) throws IOException {
    ReleaseStates states = new ReleaseStates(catalog);
    for (Version each : contained) {
      if (each.recordNumber() < current.recordNumber()
          || !states.wasNeverReleased(image, each.id().number())) {
        return true;
      }
    }
    return false;
  }

  /** Unlike a live image, a file keeps its origin when it is committed. */
  private boolean continuesLiveFile() throws IOException {
    String file = version.request().liveFile();
    return file != null && file.equals(Derivation.of(catalog, current).liveFile());
  }

  /** Whether the user cloned another version of the image while this release was the default. */
  private boolean wasClonedOnPurpose() throws IOException {
    Long cloned = version.request().cloneRecord();
    if (cloned == null
        || cloned < current.recordNumber()
        || !(change(cloned) instanceof CatalogChange.LiveCreated created)
        || created.base() == null
        || created.base().version().imageId() != image.id()) {
      return false;
    }
    VersionId base = created.base().version();
    // If so, this release may be the default only because the base was removed.
    boolean mayPrecedeBase =
        base.number() > current.id().number()
            || new ReleaseStates(catalog).isSuperseded(current.id());
    for (long number = catalog.lastRecord(); number > cloned; number--) {
      boolean mayHaveChosen =
          switch (change(number)) {
            case CatalogChange.DefaultSet set ->
                set.imageId() == image.id() && !set.statuses().isEmpty();
            case CatalogChange.VersionUndeleted(VersionId id) -> id.equals(current.id());
            case CatalogChange.VersionRemoved(VersionId id, _) -> mayPrecedeBase && id.equals(base);
            case null, default -> false;
          };
      if (mayHaveChosen) {
        return false;
      }
    }
    return true;
  }

  private @Nullable CatalogChange change(long record) throws IOException {
    byte[] payload = catalog.record(record);
    return payload == null ? null : VersionRecordCodec.decode(payload).change();
  }

  /** Updates do not count, because the recipe brings those of its own source. */
  private boolean isMadeBy(String recipe, boolean isDownload) throws IOException {
    Version start = current;
    for (Version before = beforeUpdate(start);
        before != null && before.recordNumber() < start.recordNumber();
        before = beforeUpdate(start)) {
      start = before;
    }
    if (isDownload) {
      VersionRecord added = workspace.decodedRecord(catalog, start.recordNumber());
      return added.notes().stream().anyMatch(note -> note.startsWith(recipe));
    }
    String recorded = Derivation.of(catalog, start).recipe();
    return recorded != null
        ? recorded.equals(recipe)
        : !Parents.isFinal(start)
            && start.message() != null
            && Arrays.asList(recipe, version.message()).contains(start.message());
  }

  /** The version that a rebase or {@code patch} has updated to this one; otherwise null. */
  private @Nullable Version beforeUpdate(Version updated) throws IOException {
    PatchStep step = catalog.status(updated.id()).patchStep();
    if (step == null) {
      List<Version> sources = Ancestry.sources(catalog, updated);
      boolean isRebase = sources.size() > 1 && !Parents.isFinal(updated);
      return isRebase ? sources.getLast() : null;
    }
    VersionId before =
        switch (step.kind()) {
          case DOWNLOAD -> null;
          case REBASE -> new VersionId(image.id(), step.from());
          case UPGRADE -> updated.derivedFrom();
        };
    return before == null ? null : catalog.version(before);
  }

  private boolean hasKnownStructure() throws IOException {
    try {
      return StoredImage.of(workspace.objects(), Fingerprint.read(current.manifest(), 0))
          .places()
          .stream()
          .anyMatch(place -> place.signature() != null || !place.name().endsWith("p0"));
    } catch (StoreException e) {
      DebugLog.ignored("cannot read the manifest of the default version", e);
      return !catalog.fileSystems(current.id()).isEmpty();
    }
  }
}
