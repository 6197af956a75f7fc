package io.intarsia.maintain.rebase;

import static io.intarsia.library.compare.EntryDifference.isSameButTimes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A three-way merge of the new base's changes into the image, ignoring times. Single use. */
final class TreeMerge {
  private static final int MAX_DEPTH = 1000;

  private final SystemFiles common;
  private final SystemFiles ours;
  private final SystemFiles theirs;
  private final boolean prefersTheirs;
  private final Conflict.@Nullable Resolution winner;
  private final PackageFiles packages;
  private final Accounts accounts;
  private final List<Change.Removal> removals = new ArrayList<>();
  private final SortedMap<String, Change> changes = new TreeMap<>();
  private final List<Clash> clashes = new ArrayList<>();
  private final boolean keepsSnaps;
  private boolean hasSkippedSnaps;

  /** The entries of the three trees at one path, with the new base's owners renumbered. */
  private record Place(
      String path,
      @Nullable DirectoryEntry before,
      @Nullable DirectoryEntry our,
      @Nullable DirectoryEntry their) {}

  /** Leaves {@code packages} to dpkg; {@code prefersTheirs} lets the new base win conflicts. */
  TreeMerge(
      SystemFiles common,
      SystemFiles ours,
      SystemFiles theirs,
      PackageFiles packages,
      boolean prefersTheirs)
      throws IOException {
    this.common = common;
    this.ours = ours;
    this.theirs = theirs;
    this.prefersTheirs = prefersTheirs;
    this.winner = prefersTheirs ? Conflict.Resolution.THEIRS : null;
    this.packages = packages;
    this.accounts = Accounts.of(common, ours, theirs);
    this.keepsSnaps = Snaps.haveChanged(common, ours);
  }

  /** Whether {@link #run} left out changes that the base made to its snaps. */
  boolean hasSkippedSnaps() {
    return hasSkippedSnaps;
  }

  MergePlan run() throws IOException {
    ForeignPackages.refuse(common, ours, theirs);
    mergeFolder("", 0);
    addFolders();
    return new MergePlan(removals, List.copyOf(changes.values()), clashes);
  }

  private void mergeFolder(String folder, int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new LibraryException(
          "directories are nested too deeply to be merged; the limit is " + MAX_DEPTH + " levels");
    }
    Map<String, TreeEntry> our = ours.children(folder);
    Map<String, TreeEntry> their = theirs.children(folder);
    Set<String> names = new TreeSet<>(our.keySet());
    names.addAll(their.keySet());
    for (String name : names) {
      merge(folder + "/" + name, our.get(name), their.get(name), depth);
    }
  }

  private void merge(String path, @Nullable TreeEntry our, @Nullable TreeEntry their, int depth)
      throws IOException {
    if (keepsSnaps && Snaps.own(path)) {
      hasSkippedSnaps = hasSkippedSnaps || !isSameBelow(path, common, theirs, depth);
      return;
    }
    Place place =
        new Place(
            path,
            common.stored(path),
            our == null ? null : our.stored(),
            their == null ? null : accounts.renumber(their.stored()));
    boolean isOurFolder = isFolder(place.our);
    boolean isTheirFolder = isFolder(place.their);
    if (our != null && their != null && isOurFolder != isTheirFolder) {
      replace(place, depth);
      return;
    }
    if (isOurFolder
        && isTheirFolder
        && ours.isWhole(path)
        && theirs.isWhole(path)
        && hasSameFiles(place)) {
      return;
    }
    if (isOurFolder || isTheirFolder) {
      mergeFolder(path, depth + 1);
    }
    decide(place);
  }

  private static boolean hasSameFiles(Place place) {
    DirectoryEntry our = place.our;
    DirectoryEntry their = place.their;
    return our != null
        && their != null
        && our.requireDirectory().equals(their.requireDirectory())
        && isSameButTimes(our, their);
  }

  private void decide(Place place) throws IOException {
    DirectoryEntry our = place.our;
    DirectoryEntry their = place.their;
    String path = place.path;
    if (isSameButTimes(our, their)) {
      return;
    }
    if (OwnFiles.isOwn(path)) {
      return;
    }
    RecordFile records = RecordFile.of(path);
    if (records != null && isFile(our) && isFile(their)) {
      mergeRecords(place, records);
      return;
    }
    switch (packages.choose(path, place.before, our, their)) {
      case MERGE -> mergeThreeWays(place);
      case DPKG -> {}
      case REMOVE -> take(place);
      case CONFLICT -> clash(place);
    }
  }

  private void mergeThreeWays(Place place) {
    if (isSameButTimes(place.before, place.their)) {
      return;
    }
    if (isSameButTimes(place.before, place.our)) {
      take(place);
    } else if (!OwnFiles.isRemade(place.path)) {
      clash(place);
    }
  }

  /** Both have something there, and one of them a directory. */
  private void replace(Place place, int depth) throws IOException {
    if (OwnFiles.isOwn(place.path)
        || packages.has(place.path) // a package changes it, as usrmerge does with /bin
        || isSameBelow(place.path, common, theirs, depth)) {
      return;
    }
    if (!isSameBelow(place.path, common, ours, depth)) {
      clashes.add(new Clash(place.path, Set.of(), null));
      return;
    }
    removeBelow(place.path);
    removals.add(new Change.Removal(place.path));
    take(place);
    for (String name : theirs.children(place.path).keySet()) {
      String path = place.path + "/" + name;
      merge(path, null, theirs.find(path), depth + 1);
    }
  }

  private static boolean isSameBelow(String path, SystemFiles a, SystemFiles b, int depth)
      throws IOException {
    if (depth > MAX_DEPTH || !isSameButTimes(a.stored(path), b.stored(path))) {
      return false;
    }
    Set<String> names = new TreeSet<>(a.children(path).keySet());
    names.addAll(b.children(path).keySet());
    for (String name : names) {
      if (!isSameBelow(path + "/" + name, a, b, depth + 1)) {
        return false;
      }
    }
    return true;
  }

  private void removeBelow(String folder) throws IOException {
    for (String name : ours.children(folder).keySet()) {
      removeBelow(folder + "/" + name);
      removals.add(new Change.Removal(folder + "/" + name));
    }
  }

  private void mergeRecords(Place place, RecordFile records) throws IOException {
    String path = place.path;
    String their = accounts.renumber(path, theirs.read(path));
    RecordFile.Merged merged =
        records.merge(common.read(path), ours.read(path), their, prefersTheirs);
    write(place, merged.text());
    if (!merged.conflicts().isEmpty() && !OwnFiles.isRemade(path)) {
      clashes.add(new Clash(path, merged.conflicts(), winner));
    }
  }

  private void write(Place place, String text) throws IOException {
    DirectoryEntry attributes = place.our == null ? place.their : place.our;
    if (attributes != null && !text.equals(ours.read(place.path))) {
      changes.put(place.path, new Change.Writing(place.path, attributes, text));
    }
  }

  private void clash(Place place) {
    clashes.add(new Clash(place.path, Set.of(), winner));
    if (prefersTheirs) {
      take(place);
    }
  }

  private void take(Place place) {
    DirectoryEntry their = place.their;
    if (their == null) {
      removals.add(new Change.Removal(place.path));
    } else {
      changes.put(place.path, new Change.Taking(place.path, their));
    }
  }

  /** Adds the directories that the image removed, and that something new needs. */
  private void addFolders() throws IOException {
    for (String path : List.copyOf(changes.keySet())) {
      int slash = path.lastIndexOf('/');
      while (slash > 0) {
        String folder = path.substring(0, slash);
        DirectoryEntry their = theirs.stored(folder);
        if (ours.find(folder) != null || their == null || changes.containsKey(folder)) {
          break;
        }
        changes.put(folder, new Change.Taking(folder, accounts.renumber(their)));
        slash = folder.lastIndexOf('/');
      }
    }
  }

  private static boolean isFolder(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.DIRECTORY;
  }

  private static boolean isFile(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.FILE;
  }
}
