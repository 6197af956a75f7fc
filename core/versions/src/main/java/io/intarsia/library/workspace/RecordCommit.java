package io.intarsia.library.workspace;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogFullException;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.library.cloud.CloudCatalog;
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
    List<VersionRecord> entries = new ReleaseRules(current, author).complete(readableByAll(drafts));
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

  /** A node that cannot read a record would stop serving its VMs. */
  private List<VersionRecord> readableByAll(List<VersionRecord> drafts) throws IOException {
    return host != null
            && drafts.stream().anyMatch(draft -> draft.trust() != null)
            && !host.olderNodes(RecordLog.TRUST_VERSION).isEmpty()
        ? drafts.stream().map(VersionRecord::withoutTrust).toList()
        : drafts;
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
