package io.intarsia.library.history;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.record.VersionTrust.Source;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the trust of versions. For a record without one, it decides from the log, as specified in
 * docs/internals/formats/record.md.
 */
public record RecordedTrust(Workspace workspace, Catalog catalog) {
  /** The message of the versions that {@code repair} adds for data without a record. */
  public static final String RECOVERED = "recovered after the loss of a record";

  /** How far the record that ends a commit is looked for after that of its version. */
  private static final int MAX_COMMIT_RECORDS = 64;

  /** The temporary live images of the releases that recorded no trust. */
  private static final Pattern EDIT = Pattern.compile("(edit|rebase|update)-.+-[0-9a-f]{8}");

  /** The version may have been removed. */
  public VersionTrust of(VersionId id) throws IOException {
    VersionTrust trust = VersionTrust.ADMINISTRATOR;
    Set<VersionId> seen = new HashSet<>();
    Deque<VersionId> inputs = new ArrayDeque<>(List.of(id));
    while (!inputs.isEmpty() && !trust.isUntrustedByAll()) {
      VersionId next = inputs.remove();
      if (seen.add(next)) {
        trust = trust.and(own(next, inputs));
      }
    }
    return trust;
  }

  /** The trust that the user can have in the disks of an image manifest, from any version. */
  public VersionTrust ofManifest(String id) throws IOException {
    VersionTrust best = VersionTrust.UNKNOWN;
    for (Version version : catalog.versionsWithManifest(Fingerprint.parse(id).toBytes())) {
      VersionTrust trust = of(version.id());
      if (trust.equals(VersionTrust.ADMINISTRATOR)) {
        return trust;
      }
      if (best.isUntrustedByAll()
          || trust.isTrustedBy(workspace.permissions().principal().name())) {
        best = trust;
      }
    }
    return best;
  }

  /** Adds to {@code inputs} the versions whose trust is not yet part of the result. */
  private VersionTrust own(VersionId id, Deque<VersionId> inputs) throws IOException {
    Version version = catalog.version(id);
    VersionRecord entry = version == null ? null : read(version.recordNumber());
    if (version == null
        || entry == null
        || !(entry.change() instanceof CatalogChange.VersionAdded added)
        || !added.id().equals(id)) {
      return VersionTrust.UNKNOWN; // its record was lost
    }
    VersionTrust recorded = entry.trust();
    if (recorded != null) {
      return recorded;
    }
    if (entry.notes().stream().anyMatch(CloudNotes::isUpload)) {
      return VersionTrust.of(Source.OPENSTACK);
    }
    RecordAuthor author = entry.author();
    boolean wasReceived =
        author != null
            && !(author.name().equals(added.owner()) && version.wasCheckedInAt(author.at()));
    if (wasReceived
        || ImagePermissions.isServiceImage(added.imageName())
        || entry.notes().contains(VersionRecord.TRUST_OMITTED)
        || RECOVERED.equals(added.message())) {
      return VersionTrust.UNKNOWN;
    }
    if (added.derivedFrom() != null) {
      inputs.add(added.derivedFrom());
    }
    VersionTrust trust = ofUser(added.owner());
    return added.sourceFormat().equals("raw") ? trust.and(ofRawDisk(version, inputs)) : trust;
  }

  /** The log does not say who was an administrator, but no other account can be named root. */
  private static VersionTrust ofUser(String name) {
    return name.equals("root") ? VersionTrust.ADMINISTRATOR : VersionTrust.ofUser(name);
  }

  /** Raw is the format of raw files, but also that of all commits and backups. */
  private VersionTrust ofRawDisk(Version version, Deque<VersionId> inputs) throws IOException {
    CatalogChange.LiveCreated live = committedLiveImage(version);
    if (live == null) {
      return version.derivedFrom() == null && isPlainDisk(version)
          ? VersionTrust.ADMINISTRATOR
          : VersionTrust.UNKNOWN;
    }
    if (live.base() == null || !EDIT.matcher(live.name()).matches()) {
      return VersionTrust.of(Source.GUEST);
    }
    inputs.add(live.base().version());
    return ofUser(live.owner());
  }

  private CatalogChange.@Nullable LiveCreated committedLiveImage(Version version)
      throws IOException {
    long last = Math.min(catalog.lastRecord(), version.recordNumber() + MAX_COMMIT_RECORDS);
    for (long number = version.recordNumber() + 1; number <= last; number++) {
      if (read(number).change() instanceof CatalogChange.LiveRebased rebased
          && rebased.base().version().equals(version.id())) {
        return read(rebased.id()).change() instanceof CatalogChange.LiveCreated live ? live : null;
      }
    }
    return null;
  }

  /** A backup has its VM's definition attached. */
  private boolean isPlainDisk(Version version) throws IOException {
    try {
      ImageManifest image =
          ImageManifest.get(workspace.objects(), Fingerprint.read(version.manifest(), 0));
      return image.disks().size() == 1 && image.attachments() == null;
    } catch (StoreException e) {
      DebugLog.ignored("cannot tell whether a removed or damaged version is a backup", e);
      return false;
    }
  }

  private VersionRecord read(long number) throws IOException {
    byte[] kept = catalog.record(number);
    return VersionRecordCodec.decode(kept == null ? workspace.records().read(number) : kept);
  }
}
