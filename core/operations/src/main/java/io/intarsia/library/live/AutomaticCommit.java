package io.intarsia.library.live;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.checkin.PatchedImage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the disks of a cut as blocks, and makes them the bases of their live images.
 *
 * @param cutNanos the moment of the cut, as {@link System#nanoTime}
 */
record AutomaticCommit(Workspace workspace, List<CutDisk> disks, long cutNanos) {
  private static final String PROBLEM = "an automatic commit does not index files";

  /** Returns the updated live images, in the order of the disks. */
  List<LiveRecord> run() throws IOException {
    runAfter(_ -> List.of());
    return workspace.read(catalog -> {
      LiveList list = new LiveList(workspace, catalog);
      List<LiveRecord> updated = new ArrayList<>();
      for (CutDisk disk : disks) {
        LiveRecord live = disk.live();
        updated.add(
            new LiveRecord(
                live.id(),
                live.name(),
                live.owner(),
                live.virtualBytes(),
                list.base(entry(catalog, disk).base()),
                disk.nextLayer(),
                live.home()));
      }
      return updated;
    });
  }

  /** Writes the records of a takeover first, and commits to the live images that it creates. */
  List<VersionRecord> runAfter(IoFunction<Catalog, List<VersionRecord>> takeover)
      throws IOException {
    workspace.requireWritable();
    return Quarantine.storing(
        workspace, quarantine -> workspace.storing(_ -> store(quarantine, takeover)));
  }

  private List<VersionRecord> store(
      Quarantine quarantine, IoFunction<Catalog, List<VersionRecord>> takeover) throws IOException {
    try (Inserter inserter = workspace.store().inserter()) {
      List<Fingerprint> manifests = new ArrayList<>();
      for (CutDisk disk : disks) {
        manifests.add(
            new PatchedImage(workspace, inserter, PROBLEM)
                .put(
                    base(disk, quarantine, inserter),
                    disk.disk(),
                    disk.changes(),
                    new RecentBackup(workspace, quarantine).of(disk.live())));
      }
      inserter.seal();
      List<Long> lost = new ArrayList<>();
      for (Fingerprint manifest : manifests) {
        lost.add(quarantine.lost(manifest));
      }
      return workspace.commitAll(
          inserter,
          catalog -> {
            quarantine.requireCurrent();
            long ageNanos = System.nanoTime() - cutNanos;
            Instant now = workspace.now();
            AutomaticRecords records = new AutomaticRecords(workspace, catalog, now);
            records.beginWith(takeover.apply(catalog));
            for (int i = 0; i < disks.size(); i++) {
              CutDisk disk = disks.get(i);
              var version =
                  records.add(
                      entry(catalog, disk),
                      disk.disk().size(),
                      disk.nextLayer(),
                      manifests.get(i),
                      now.minusNanos(ageNanos));
              if (lost.get(i) > 0) {
                quarantine.mark(version, lost.get(i));
              }
            }
            return records.finish();
          });
    }
  }

  /**
   * The catalog is ahead of this process if a commit failed after it had written its records. The
   * changes then include those of its base, which is the one that gc keeps.
   */
  private @Nullable DiskManifest base(CutDisk disk, Quarantine quarantine, Inserter inserter)
      throws IOException {
    LiveEntry entry = workspace.read(catalog -> entry(catalog, disk));
    if (entry.firstLayer() < disk.live().firstLayer()) { // the database has lost a commit
      LiveRecord.Base known = Objects.requireNonNull(disk.live().base());
      return manifest(Fingerprint.parse(known.id()), known.disk());
    }
    LiveBase base = entry.base();
    if (base == null) {
      return null;
    }
    Fingerprint id = Fingerprint.read(base.manifest(), 0);
    if (quarantine.isDamaged(id.toHex())) {
      inserter.allowLostReferences();
    }
    return manifest(id, base.disk());
  }

  private DiskManifest manifest(Fingerprint id, int disk) throws IOException {
    return StoredImage.of(workspace.objects(), id).disk("the base", disk).manifest();
  }

  private LiveEntry entry(Catalog catalog, CutDisk disk) throws IOException {
    LiveEntry entry =
        StoredLiveRecords.requirePresent(workspace.permissions(), catalog, disk.live());
    if (entry.firstLayer() > disk.nextLayer()) {
      throw new LibraryException(
          "the live image '" + disk.live().name() + "' was committed by another process");
    }
    return entry;
  }
}
