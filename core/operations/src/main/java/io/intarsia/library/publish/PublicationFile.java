package io.intarsia.library.publish;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.inspection.ShowVersion;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** The service file of all publications, brought up to date with the records on each access. */
public record PublicationFile(Workspace workspace) {
  private static final String NAME = "publications";
  private static final int MAX_UNSAVED_RECORDS = 20;
  private static final EntryList<Entry> LIST =
      new EntryList<>(NAME, Entry::write, body -> new Entry().read(body));

  interface Change {
    void apply(List<Entry> all) throws IOException;
  }

  void change(Change change) throws IOException {
    ServiceFiles.Change edit =
        before -> {
          List<Entry> all = LIST.decode(NAME, before);
          replay(all);
          change.apply(all);
          return LIST.encode(all);
        };
    ServiceFiles.change(workspace, NAME, edit);
  }

  List<Entry> read() throws IOException {
    List<Entry> all = LIST.decode(NAME, ServiceFiles.read(workspace, NAME));
    if (replay(all)) {
      try {
        change(_ -> {});
      } catch (IOException e) {
        DebugLog.ignored("cannot save the list of published images", e);
        // on a full or read-only disk, the next reader replays the records again
      }
    }
    return all;
  }

  /** Whether any publication gives access to a version. */
  public boolean includes(long image, long version) throws IOException {
    return read().stream().anyMatch(each -> each.image == image && each.readable.contains(version));
  }

  /** Brings the entries up to date, and returns whether that is worth saving. */
  boolean replay(List<Entry> all) throws IOException {
    long last = workspace.catalog().lastRecord();
    long first = all.stream().mapToLong(each -> each.record).min().orElse(last);
    boolean changed = last - first > MAX_UNSAVED_RECORDS;
    for (long number = first + 1; number <= last; number++) {
      var change = VersionRecordCodec.decode(workspace.readRecord(number)).change();
      // A version that becomes the default through a removal or an undelete stays private.
      boolean choosesDefault =
          change instanceof VersionAdded || (change instanceof DefaultSet set && !set.isFallback());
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
    }
    all.removeIf(Entry::hasEnded);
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
