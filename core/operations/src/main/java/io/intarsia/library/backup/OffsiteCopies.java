package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupEntry.Made;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.mirror.MirrorContents;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides for every view which backups are off-site: those that a mirror or another store was last
 * seen to hold. It compares no times, and contacts no destination.
 */
final class OffsiteCopies {
  private final Workspace workspace;
  private final Catalog catalog;
  private final List<Copy> copies = new ArrayList<>();

  private static final class Copy {
    final String destination;
    final boolean isMirror;
    final Map<Long, NavigableSet<Long>> byImage = new TreeMap<>();
    boolean isExact = true;

    Copy(String destination, boolean isMirror) {
      this.destination = destination;
      this.isMirror = isMirror;
    }

    void add(VersionId id) {
      byImage.computeIfAbsent(id.imageId(), _ -> new TreeSet<>()).add(id.number());
    }

    NavigableSet<Long> versions(long imageId) {
      return byImage.getOrDefault(imageId, Collections.emptyNavigableSet());
    }
  }

  OffsiteCopies(Workspace workspace, Catalog catalog, List<StoredCheck> checks, DamageMarks marks)
      throws IOException {
    this.workspace = workspace;
    this.catalog = catalog;
    addStores(checks);
    new MirrorStatuses(workspace).entries().forEach(this::addMirror);
    if (workspace.location().isMirror()) {
      Copy itself = new Copy(workspace.location().name(), true);
      catalog.presentVersions().stream()
          .map(Version::id)
          .filter(id -> marks.lost(id) == 0)
          .forEach(itself::add);
      copies.add(itself);
    }
  }

  /** Releases up to 0.6.0 recorded only a check, which names a VM's newest copy. */
  private void addStores(List<StoredCheck> checks) throws IOException {
    Map<String, Copy> stores = new TreeMap<>();
    for (PushedCopies.Entry entry : new PushedCopies(workspace).all()) {
      Copy copy = stores.computeIfAbsent(entry.destination(), name -> new Copy(name, false));
      copy.byImage.put(entry.imageId(), new TreeSet<>(entry.versions()));
    }
    for (StoredCheck stored : checks) {
      BackupCheck check = stored.check();
      if (check.kind() == Kind.OFFSITE && check.outcome() == Outcome.PASSED) {
        Copy copy = stores.computeIfAbsent(check.detail(), name -> new Copy(name, false));
        if (!copy.byImage.containsKey(stored.imageId())) {
          copy.add(new VersionId(stored.imageId(), check.version()));
          copy.isExact = false;
        }
      }
    }
    copies.addAll(stores.values());
  }

  /** Any backup may need a damaged pack, so none counts until it has been replaced. */
  private void addMirror(MirrorStatuses.Entry entry) {
    MirrorStatus status = entry.status();
    MirrorContents contents = entry.contents();
    Copy copy = new Copy(status.destination(), true);
    if (contents == null || status.damaged().stream().anyMatch(StoreFile.PACK::matches)) {
      copy.isExact = false;
    } else {
      contents.versions().forEach(copy::add);
      copy.isExact = status.lastUpdate().result() != MirrorStatus.Result.DAMAGED;
    }
    copies.add(copy);
  }

  /**
   * The newest off-site backup in a VM's image; null if there is none.
   *
   * @param made its latest backups, newest first
   * @param pushed the check of its last push
   */
  @Nullable BackupCheck newest(long imageId, List<Made> made, @Nullable BackupCheck pushed)
      throws IOException {
    TreeMap<Long, Copy> held = new TreeMap<>();
    for (Copy copy : copies) {
      copy.versions(imageId).forEach(number -> held.putIfAbsent(number, copy));
    }
    Made newest = newestAmong(imageId, held.navigableKeySet(), made, pushed);
    if (newest == null) {
      return null;
    }
    long number = newest.version().number();
    if (pushed != null
        && pushed.version() == number
        && copies.stream()
            .anyMatch(copy ->
                copy.destination.equals(pushed.detail())
                    && copy.versions(imageId).contains(number))) {
      return pushed;
    }
    String where = name(Objects.requireNonNull(held.get(number)));
    return new BackupCheck(Kind.OFFSITE, (int) number, newest.time(), Outcome.PASSED, where, null);
  }

  private @Nullable Made newestAmong(
      long imageId, NavigableSet<Long> held, List<Made> made, @Nullable BackupCheck pushed)
      throws IOException {
    for (Made each : made) {
      if (each.version().imageId() == imageId && held.contains(each.version().number())) {
        return each;
      }
    }
    for (long number : held.descendingSet()) {
      Version version = catalog.version(new VersionId(imageId, number));
      if (version != null
          && ((pushed != null && pushed.version() == number)
              || BackupDescription.isBackup(version.message()))) {
        return new Made(version.id(), version.created());
      }
    }
    return null;
  }

  /** See {@link BackupRecords#copies}. */
  List<CopiedBackups> list() throws IOException {
    ImagesById images = new ImagesById(catalog);
    List<CopiedBackups> list = new ArrayList<>();
    for (Copy copy : copies) {
      List<String> versions = new ArrayList<>();
      Instant newest = null;
      for (long id : copy.byImage.keySet()) {
        Image image = images.get(id);
        NavigableSet<Long> numbers = copy.versions(id);
        if (image != null && !numbers.isEmpty() && workspace.permissions().maySee(image)) {
          numbers.forEach(number -> versions.add(image.name() + "@" + number));
          Version last = catalog.version(new VersionId(id, numbers.last()));
          if (last != null && (newest == null || last.created().isAfter(newest))) {
            newest = last.created();
          }
        }
      }
      if (!versions.isEmpty() || workspace.permissions().seesAll()) {
        list.add(new CopiedBackups(name(copy), copy.isMirror, versions, copy.isExact, newest));
      }
    }
    return list;
  }

  /** Only administrators see where a mirror is. */
  private String name(Copy copy) {
    return copy.isMirror && !workspace.permissions().seesAll() ? "mirror" : copy.destination;
  }
}
