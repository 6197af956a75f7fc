package io.intarsia.maintain.rebase.merge;

import static io.intarsia.library.compare.EntryDifference.equalsIgnoringTimes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.text.SettingsMerge;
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
public final class TreeMerge {
  private final SystemFiles common;
  private final SystemFiles ours;
  private final SystemFiles theirs;
  private final boolean prefersTheirs;
  private final Conflict.@Nullable Resolution winner;
  private final PackageFiles packages;
  private final boolean isRebuilt;
  private final List<Change.Removal> removals = new ArrayList<>();
  private final SortedMap<String, Change> changes = new TreeMap<>();
  private final List<PathConflict> conflicts = new ArrayList<>();
  private final boolean keepsSnaps;
  private boolean hasSkippedSnaps;
  private final List<String> keptDatabases = new ArrayList<>();

  /** The entries of the three trees at one path. */
  private record Entries(
      String path,
      @Nullable DirectoryEntry before,
      @Nullable DirectoryEntry our,
      @Nullable DirectoryEntry their) {}

  /**
   * Leaves {@code packages} to their manager; {@code prefersTheirs} lets the new base win
   * conflicts.
   */
  public TreeMerge(ThreeTrees trees, PackageFiles packages, boolean prefersTheirs)
      throws IOException {
    this.common = trees.commonFiles();
    this.ours = trees.ourFiles();
    this.theirs = trees.theirFiles();
    this.prefersTheirs = prefersTheirs;
    this.winner = prefersTheirs ? Conflict.Resolution.THEIRS : null;
    this.packages = packages;
    this.isRebuilt = trees.isRebuilt();
    this.keepsSnaps = Snaps.haveChanged(common, ours);
  }

  /** The changes of the base that {@link #run} left out. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (hasSkippedSnaps) {
      warnings.add(
          "snapd has run in the image, so the base image's changes to snaps were not applied; run 'snap refresh' in the guest");
    }
    for (String path : keptDatabases) {
      warnings.add(
          "the image keeps its database in " + path + ", without the base image's changes to it");
    }
    return warnings;
  }

  public MergePlan run() throws IOException {
    mergeDirectory("", 0);
    restoreParentDirectories();
    return new MergePlan(removals, List.copyOf(changes.values()), conflicts);
  }

  private void mergeDirectory(String directory, int depth) throws IOException {
    if (depth > SystemFiles.MAX_DEPTH) {
      throw new LibraryException(
          "directories are nested too deeply to be merged; the limit is "
              + SystemFiles.MAX_DEPTH
              + " levels");
    }
    Map<String, TreeEntry> our = ours.children(directory);
    Map<String, TreeEntry> their = theirs.children(directory);
    Set<String> names = new TreeSet<>(our.keySet());
    names.addAll(their.keySet());
    for (String name : names) {
      merge(directory + "/" + name, our.get(name), their.get(name), depth);
    }
  }

  private void merge(String path, @Nullable TreeEntry our, @Nullable TreeEntry their, int depth)
      throws IOException {
    if (keepsSnaps && Snaps.isManaged(path)) {
      hasSkippedSnaps = hasSkippedSnaps || !SystemFiles.isSameBelow(path, common, theirs, depth);
      return;
    }
    if (isRebuilt
        && StateFile.isDatabase(path)
        && !SystemFiles.isSameBelow(path, common, ours, depth)) {
      if (!SystemFiles.isSameBelow(path, common, theirs, depth)) {
        keptDatabases.add(path);
      }
      return;
    }
    Entries entries =
        new Entries(
            path,
            common.stored(path),
            our == null ? null : our.stored(),
            their == null ? null : their.stored());
    boolean isOurDirectory = isDirectory(entries.our);
    boolean isTheirDirectory = isDirectory(entries.their);
    if (our != null && their != null && isOurDirectory != isTheirDirectory) {
      mergeTypeChange(entries, depth);
      return;
    }
    if (isOurDirectory
        && isTheirDirectory
        && ours.hasNoMountsBelow(path)
        && theirs.hasNoMountsBelow(path)
        && hasSameFiles(entries)) {
      return;
    }
    if (isOurDirectory || isTheirDirectory) {
      mergeDirectory(path, depth + 1);
    }
    decide(entries);
  }

  private static boolean hasSameFiles(Entries entries) {
    DirectoryEntry our = entries.our;
    DirectoryEntry their = entries.their;
    return our != null
        && their != null
        && our.requireDirectory().equals(their.requireDirectory())
        && equalsIgnoringTimes(our, their);
  }

  private void decide(Entries entries) throws IOException {
    DirectoryEntry our = entries.our;
    DirectoryEntry their = entries.their;
    String path = entries.path;
    if (equalsIgnoringTimes(our, their)) {
      return;
    }
    if (StateFile.isExcluded(path)
        || (isRebuilt
            && StateFile.isUniqueToBuild(path)
            && their != null
            && (our != null || entries.before != null))
        || (ours.isMountPoint(path) && !theirs.isMountPoint(path))) {
      return;
    }
    RecordFile records = RecordFile.of(path);
    if (records != null && isFile(our) && isFile(their)) {
      mergeRecords(entries, records);
      return;
    }
    PackageFiles.Choice choice =
        isDirectory(our) && isDirectory(their)
            ? PackageFiles.Choice.MERGE
            : packages.choose(path, entries.before, our, their);
    switch (choice) {
      case MERGE -> mergeThreeWay(entries);
      case LEAVE -> {}
      case THEIRS -> takeTheirs(entries);
      case CONFLICT -> mergeBothChanges(entries);
    }
  }

  private void mergeThreeWay(Entries entries) throws IOException {
    if (equalsIgnoringTimes(entries.before, entries.their)) {
      return;
    }
    if (equalsIgnoringTimes(entries.before, entries.our)) {
      takeTheirs(entries);
    } else if (!StateFile.isCache(entries.path)) {
      mergeBothChanges(entries);
    }
  }

  /** Merges a path that is a directory on only one side. */
  private void mergeTypeChange(Entries entries, int depth) throws IOException {
    if (StateFile.isExcluded(entries.path)
        || packages.has(entries.path) // a package changes it, as usrmerge does with /bin
        || SystemFiles.isSameBelow(entries.path, common, theirs, depth)) {
      return;
    }
    if (!SystemFiles.isSameBelow(entries.path, common, ours, depth)) {
      conflicts.add(new PathConflict(entries.path, Set.of(), null));
      return;
    }
    removeBelow(entries.path);
    removals.add(new Change.Removal(entries.path));
    takeTheirs(entries);
    for (String name : theirs.children(entries.path).keySet()) {
      String path = entries.path + "/" + name;
      merge(path, null, theirs.find(path), depth + 1);
    }
  }

  private void removeBelow(String directory) throws IOException {
    for (String name : ours.children(directory).keySet()) {
      removeBelow(directory + "/" + name);
      removals.add(new Change.Removal(directory + "/" + name));
    }
  }

  private void mergeRecords(Entries entries, RecordFile records) throws IOException {
    String path = entries.path;
    String their = theirs.read(path);
    RecordFile.Merged merged =
        records.merge(common.read(path), ours.read(path), their, prefersTheirs);
    write(entries, merged.text());
    if (!merged.conflicts().isEmpty() && !StateFile.isCache(path)) {
      conflicts.add(new PathConflict(path, merged.conflicts(), winner));
    }
  }

  private void write(Entries entries, String text) throws IOException {
    DirectoryEntry attributes = entries.our == null ? entries.their : entries.our;
    if (attributes != null && !text.equals(ours.read(entries.path))) {
      changes.put(entries.path, new Change.Write(entries.path, attributes, text));
    }
  }

  private void mergeBothChanges(Entries entries) throws IOException {
    String path = entries.path;
    if (SettingsMerge.handles(path)
        && isFile(entries.before)
        && isFile(entries.our)
        && isFile(entries.their)) {
      String text =
          SettingsMerge.merge(path, common.read(path), ours.read(path), theirs.read(path));
      if (text != null) {
        write(entries, text);
        return;
      }
    }
    conflicts.add(new PathConflict(entries.path, Set.of(), winner));
    if (prefersTheirs) {
      takeTheirs(entries);
    }
  }

  private void takeTheirs(Entries entries) {
    DirectoryEntry their = entries.their;
    if (their == null) {
      removals.add(new Change.Removal(entries.path));
    } else {
      changes.put(entries.path, new Change.Copy(entries.path, their));
    }
  }

  /** Restores directories that the image removed, if new files need them as parents. */
  private void restoreParentDirectories() throws IOException {
    for (String path : List.copyOf(changes.keySet())) {
      int slash = path.lastIndexOf('/');
      while (slash > 0) {
        String directory = path.substring(0, slash);
        DirectoryEntry their = theirs.stored(directory);
        if (ours.find(directory) != null || their == null || changes.containsKey(directory)) {
          break;
        }
        changes.put(directory, new Change.Copy(directory, their));
        slash = directory.lastIndexOf('/');
      }
    }
  }

  private static boolean isDirectory(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.DIRECTORY;
  }

  private static boolean isFile(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.FILE;
  }
}
