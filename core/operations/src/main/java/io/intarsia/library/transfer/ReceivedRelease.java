package io.intarsia.library.transfer;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.defaults.DefaultRule;
import io.intarsia.library.defaults.Derivation;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.release.HoldReason.Cause;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the {@link DefaultRule} to a version from another store. Requires the commit lock. */
record ReceivedRelease(
    Workspace workspace, SentVersion sent, Fingerprint manifest, boolean keepsDefault) {
  /**
   * The record that adds the version, with its reason if it is held back, and those that follow.
   */
  List<VersionRecord> ofNew(Catalog catalog, VersionRecord entry, CatalogChange.VersionAdded added)
      throws IOException {
    HoldReason held = decide(catalog, added.id(), added.created());
    TaggedFields fields = entry.fields().without(HoldReason.FIELD);
    ReleaseRequest request = sent.release();
    if (sent.isCheckIn() && request != null && request.history() != null) {
      List<Instant> parent = sent.ancestors().stream().map(SentVersion.Ancestor::created).toList();
      fields = Derivation.of(parent, request).addTo(fields);
    }
    List<VersionRecord> records = new ArrayList<>();
    records.add(entry.with(held == null ? fields : fields.with(HoldReason.FIELD, held)));
    records.addAll(ReceivedStatus.of(workspace, sent, held != null).ofNew(catalog, added.id()));
    return records;
  }

  /**
   * Why a version that the store has already remains a candidate; null if nothing prevents its
   * release.
   */
  @Nullable HoldReason ofExisting(Catalog catalog, Version version) throws IOException {
    if (sent.isCheckIn()) {
      return new ReleaseStates(catalog).holdReason(version);
    }
    HoldReason held =
        isRetry(catalog, version) ? decide(catalog, version.id(), version.created()) : null;
    return held != null && held.isFailure() ? held : null;
  }

  /** The records that bring such a version up to date. */
  List<VersionRecord> update(Catalog catalog, Version version) throws IOException {
    Image image = Objects.requireNonNull(catalog.image(version.id().imageId()));
    if (replaces()
        && isRetry(catalog, version)
        && !new ReleaseStates(catalog).isPinnedByUser(image)) {
      workspace.permissions().requireRelease(image);
      return List.of(
          VersionRecord.of(ReleaseRules.release(image, version.id(), VersionStatus.NONE, false)));
    }
    return ReceivedStatus.of(workspace, sent, keepsDefault || ofExisting(catalog, version) != null)
        .ofExisting(workspace, catalog, version);
  }

  /** Whether the user wants the version released, whatever it lacks. */
  boolean replaces() {
    ReleaseRequest request = sent.release();
    return request != null && request.replace();
  }

  private boolean isRetry(Catalog catalog, Version version) throws IOException {
    return sent.release() != null
        && !keepsDefault
        && catalog.status(version.id()).state() == ReleaseState.CANDIDATE;
  }

  private @Nullable HoldReason decide(Catalog catalog, VersionId id, Instant created)
      throws IOException {
    ReleaseRequest request = Objects.requireNonNullElse(sent.release(), ReleaseRequest.NONE);
    if (sent.isHeldBack()) {
      request = request.withHold(sent.isCheckIn() ? Cause.TRUNCATED : Cause.SOURCE);
    } else if (keepsDefault && request.hold() == null) {
      request = request.withHold(Cause.KEEP_DEFAULT);
    }
    return new DefaultRule(workspace, catalog)
        .decide(
            new DefaultRule.NewVersion(
                id, manifest, created, sent.message(), List.of(), null, request));
  }
}
