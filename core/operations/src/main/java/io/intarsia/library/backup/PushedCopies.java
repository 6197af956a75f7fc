package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files that list the versions which other stores were last seen to hold. Specified in
 * docs/internals/formats/service.md.
 */
record PushedCopies(Workspace workspace) {
  private static final String FOLDER = "backup-copies/";
  private static final int FILES = 16;
  private static final int MAX_DESTINATIONS = 16;
  private static final EntryList<Entry> LIST =
      new EntryList<>("off-site copies", Entry::write, Entry::read);

  /**
   * @param versions by their numbers in this store
   */
  record Entry(long imageId, String destination, List<Long> versions) {
    private void write(BodyWriter body) {
      Texts.write(body.varint(imageId), destination);
      body.varint(versions.size());
      versions.forEach(body::varint);
    }

    private static Entry read(BodyReader body) throws InvalidObjectException {
      return new Entry(
          body.varint(), Texts.read(body), body.list(ServiceFiles.MAX_BYTES, 1, body::varint));
    }
  }

  List<Entry> all() throws IOException {
    return new BackupFiles(workspace).intact(LIST, FOLDER);
  }

  /** See {@link BackupRecords#recordCopies}. */
  void record(String name, String destination, List<Integer> numbers) throws IOException {
    Catalog catalog = workspace.catalog();
    Image image = catalog.image(name);
    if (image == null
        || !workspace.isWritable()
        || !workspace.permissions().mayAdd(name, image.owner(), image.details())) {
      return;
    }
    List<Long> versions = new ArrayList<>();
    for (long number : new TreeSet<>(numbers).tailSet(1)) {
      if (catalog.version(new VersionId(image.id(), number)) != null) {
        versions.add(number);
      }
    }
    save(new Entry(image.id(), BackupCheck.detailOf(destination), versions));
  }

  private static String file(long imageId) {
    return FOLDER + Long.toHexString(imageId % FILES);
  }

  private void save(Entry seen) throws IOException {
    String file = file(seen.imageId);
    if (!new BackupFiles(workspace).readIfIntact(LIST, file).contains(seen)) {
      ServiceFiles.changeOrBeginAnew(
          workspace, file, text -> LIST.encode(with(seen, LIST.decode(file, text))));
    }
  }

  private static List<Entry> with(Entry seen, List<Entry> entries) {
    entries.removeIf(
        each -> each.imageId == seen.imageId && each.destination.equals(seen.destination));
    List<Entry> others = entries.stream().filter(each -> each.imageId == seen.imageId).toList();
    if (others.size() >= MAX_DESTINATIONS) {
      entries.remove(others.getFirst());
    }
    entries.add(seen);
    return entries;
  }

  /** Adds a reported copy to the destination's list, if it has one. */
  void add(long imageId, BackupCheck copy) throws IOException {
    for (Entry entry : new BackupFiles(workspace).readIfIntact(LIST, file(imageId))) {
      if (entry.imageId == imageId && entry.destination.equals(copy.detail())) {
        Set<Long> versions = new TreeSet<>(entry.versions);
        versions.add((long) copy.version());
        save(new Entry(imageId, entry.destination, List.copyOf(versions)));
      }
    }
  }
}
