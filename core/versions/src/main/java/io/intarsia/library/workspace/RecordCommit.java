package io.intarsia.library.workspace;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogFullException;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.StatusChangeCodec;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.rights.ProjectRules;
import io.intarsia.library.spare.PublicationsUpgrade;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Appends the records of a change and applies them to the catalog. Requires the commit lock. */
record RecordCommit(
    RecoveringCatalog catalog, Principal user, Clock clock, @Nullable StoreHost host) {
  /** The clock that all hosts of the store share. */
  @FunctionalInterface
  interface Clock {
    Instant now() throws IOException;
  }

  List<VersionRecord> append(
      RecordLog records,
      ServiceStore services,
      IoFunction<Catalog, List<VersionRecord>> maker,
      IoFunction<Catalog, CloudCatalog> clouds)
      throws IOException {
    Catalog current = catalog.caughtUp(records);
    CloudCatalog cloud = clouds.apply(current);
    RecordAuthor author = new RecordAuthor(user.name(), clock.now());
    List<VersionRecord> drafts =
        maker.apply(current).stream()
            .map(draft -> draft.author() == null ? draft.by(author) : draft)
            .toList();
    if (drafts.isEmpty()) {
      return drafts;
    }
    List<VersionRecord> entries =
        readableByAll(withReadableFields(new ReleaseRules(current, author).complete(drafts)));
    for (VersionRecord entry : entries) {
      new ProjectRules(new ImagePermissions(user), cloud).check(entry.change());
      Hold.check(current, entry.change());
    }
    current.checkAll(entries.stream().map(VersionRecord::change).toList());
    List<RecordLog.Payload> payloads = new ArrayList<>();
    boolean hasCloud = false;
    for (VersionRecord entry : entries) {
      byte[] payload = VersionRecordCodec.encode(entry);
      VersionRecordCodec.decode(payload); // an undecodable record would block every later reader
      payloads.add(new RecordLog.Payload(payload, VersionRecordCodec.version(payload)));
      hasCloud = prepare(cloud, entry.change());
    }
    if (entries.stream().anyMatch(RecordCommit::choosesDefault)) {
      PublicationsUpgrade.note(services, current.lastRecord());
    }
    long first = records.appendAll(payloads);
    List<Catalog.Entry> written = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      VersionRecord entry = entries.get(i);
      written.add(
          new Catalog.Entry(first + i, entry.change(), entry.author(), payloads.get(i).bytes()));
    }
    try {
      current.applyAll(written);
      if (hasCloud) {
        update(cloud);
      }
    } catch (CatalogFullException e) {
      DebugLog.ignored("the catalog is full, so it is rebuilt in memory", e);
      catalog.rebuildInMemory(records); // the change is committed, since its record is durable
    }
    return drafts;
  }

  private static boolean choosesDefault(VersionRecord entry) {
    return entry.change() instanceof CatalogChange.DefaultSet set && !set.isFallback();
  }

  /** Leaves out ignorable fields while a node is listed that cannot read any. */
  private List<VersionRecord> withReadableFields(List<VersionRecord> entries) throws IOException {
    if (host == null || entries.stream().allMatch(each -> each.fields().isEmpty())) {
      return entries;
    }
    List<String> older = host.olderNodes(RecordLog.TAGGED_VERSION);
    if (older.isEmpty()) {
      return entries;
    }
    for (VersionRecord entry : entries) {
      List<String> required = entry.fields().requiredNames();
      if (!required.isEmpty()) {
        throw new LibraryException(
            "cannot record the field '%s' while an older release is listed for %s; upgrade it, or remove it with 'intarsia nodes --forget'"
                .formatted(required.getFirst(), String.join(", ", older)));
      }
    }
    return entries.stream().map(each -> each.with(TaggedFields.NONE)).toList();
  }

  /** A node that cannot read a record would stop serving its VMs. */
  private List<VersionRecord> readableByAll(List<VersionRecord> entries) throws IOException {
    if (host == null
        || entries.stream()
            .noneMatch(each ->
                each.trust() != null || StatusChangeCodec.needsAttemptFormat(each.change()))) {
      return entries;
    }
    List<String> older = host.olderNodes(RecordLog.ATTEMPT_VERSION);
    if (older.isEmpty()) {
      return entries;
    }
    // A cluster's commits are atomic, and a version that is held back is followed by its state.
    List<VersionRecord> readable = new ArrayList<>();
    for (VersionRecord entry : entries) {
      if (entry.change() instanceof CatalogChange.VersionAdded added
          && added.status().patchStep() == null) {
        readable.add(entry.withoutTrust().with(added.withStatus(VersionStatus.NONE)));
      } else if (StatusChangeCodec.needsAttemptFormat(entry.change())) {
        throw new LibraryException(
            "patch cannot record its work while an older release is listed for %s; upgrade it, or remove it with 'intarsia nodes --forget'"
                .formatted(String.join(", ", older)));
      } else {
        readable.add(entry.withoutTrust());
      }
    }
    return readable;
  }

  private static boolean prepare(CloudCatalog cloud, CatalogChange change) throws IOException {
    try {
      return cloud.prepare(change);
    } catch (StoreFullException e) {
      DebugLog.ignored("the store is too full to update its OpenStack images", e);
      return false; // the change may be a removal that frees space
    }
  }

  private static void update(CloudCatalog cloud) {
    try {
      cloud.catchUp();
    } catch (IOException e) {
      DebugLog.ignored("the next command will update the OpenStack images", e);
    }
  }
}
