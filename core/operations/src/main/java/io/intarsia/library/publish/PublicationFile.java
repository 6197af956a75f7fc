package io.intarsia.library.publish;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.ImageRenamed;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.inspection.ShowVersion;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The service file of all publications, brought up to date with the records on each access. */
public record PublicationFile(Workspace workspace) {
  private static final String NAME = "publications";
  private static final int MAX_UNSAVED_RECORDS = 20;

  interface Change {
    void apply(List<Entry> all) throws IOException;
  }

  void change(Change change) throws IOException {
    ServiceFiles.Change edit =
        before -> {
          PublicationList list = decode(before);
          replay(list.entries());
          change.apply(list.entries());
          return list.encode();
        };
    ServiceFiles.change(workspace, NAME, edit);
  }

  PublicationList read() throws IOException {
    PublicationList list = decode(ServiceFiles.read(workspace, NAME));
    if (replay(list.entries()) || list.upgrade() != 0) {
      try {
        change(_ -> {});
      } catch (IOException e) {
        DebugLog.ignored("cannot save the list of published images", e);
        // on a full or read-only disk, the next reader replays the records again
      }
    }
    return list;
  }

  private PublicationList decode(@Nullable String text) throws IOException {
    PublicationList list = PublicationList.decode(NAME, text, workspace.catalog().lastRecord());
    if (list.upgrade() != 0) {
      findExactLinks(list);
    }
    return list;
  }

  /** Replays the records of earlier releases, which end before the first version with a trust. */
  private void findExactLinks(PublicationList list) throws IOException {
    long last = workspace.catalog().lastRecord();
    Map<Long, Long> renamed = new HashMap<>();
    long upgrade = Math.min(list.upgrade(), last);
    long first = firstRecord(list.entries(), last);
    for (long number = first + 1; number <= last; number++) {
      VersionRecord record = record(number);
      upgrade = record.trust() == null ? upgrade : Math.min(upgrade, number - 1);
      if (record.change() instanceof ImageRenamed(long image, _)) {
        renamed.put(image, number);
      }
    }
    addExactLinks(list, renamed);
    for (long number = first + 1; number <= upgrade; number++) {
      if (apply(number, list.entries())) {
        addExactLinks(list, renamed);
      }
    }
  }

  /** A new name has new URLs. {@code renamed} has the record of each image's last renaming. */
  private void addExactLinks(PublicationList list, Map<Long, Long> renamed) throws IOException {
    for (Entry entry : list.entries()) {
      Image image = workspace.catalog().image(entry.image);
      if (image != null && renamed.getOrDefault(entry.image, 0L) <= entry.record) {
        list.exact().add(entry.image, image.name(), entry.hash, entry.readable);
      }
    }
  }

  /** Whether any publication gives access to a version. Writes nothing, so a commit may ask. */
  public boolean includes(long image, long version) throws IOException {
    List<Entry> all = decode(ServiceFiles.read(workspace, NAME)).entries();
    replay(all);
    return all.stream().anyMatch(each -> each.image == image && each.readable.contains(version));
  }

  /** Brings the entries up to date, and returns whether that is worth saving. */
  boolean replay(List<Entry> all) throws IOException {
    long last = workspace.catalog().lastRecord();
    long first = firstRecord(all, last);
    boolean changed = last - first > MAX_UNSAVED_RECORDS;
    for (long number = first + 1; number <= last; number++) {
      changed |= apply(number, all);
    }
    all.removeIf(Entry::hasEnded);
    return changed;
  }

  private static long firstRecord(List<Entry> all, long last) {
    return all.stream().mapToLong(each -> each.record).min().orElse(last);
  }

  private VersionRecord record(long number) throws IOException {
    return VersionRecordCodec.decode(workspace.readRecord(number));
  }

  /** Returns whether the record concerns any of the entries. */
  private boolean apply(long number, List<Entry> all) throws IOException {
    var change = record(number).change();
    // A version that becomes the default through a removal or an undelete stays private.
    boolean choosesDefault =
        change instanceof VersionAdded || (change instanceof DefaultSet set && !set.isFallback());
    boolean changed = false;
    for (Entry entry : all) {
      long previous = entry.defaultVersion();
      if (entry.apply(number, change)) {
        changed = true;
        long next = entry.defaultVersion();
        if (choosesDefault
            && (next != previous
                || (next != Entry.NONE
                    && change instanceof DefaultSet pin
                    && pin.releasesVersion()))
            && (entry.backups || !isBackup(entry.image, next))) {
          entry.readable.add(next);
        }
      }
    }
    return changed;
  }

  boolean isBackup(long imageId, long number) throws IOException {
    var image = Objects.requireNonNull(workspace.catalog().image(imageId));
    var version =
        Objects.requireNonNull(workspace.catalog().version(new VersionId(imageId, number)));
    try {
      var details = new ShowVersion(workspace).show(new VersionFinder.Found(image, version));
      return details.disks().getFirst().target() != null;
    } catch (StoreException e) {
      return true; // damaged or freed: better not published
    }
  }
}
