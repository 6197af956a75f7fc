package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.Library;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PathConflict;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.text.SettingsMerge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the changes of an image and its base. In the result of a rebase or update, each must
 * be present, regenerated, left out by a rule, or resolved by the user. Any other is a conflict.
 */
public final class ChangeAccount {
  private static final int MAX_NAMES = 50;

  private final Library library;
  private final OpenTrees trees;
  private final GuestSystem image;
  private final Changes changes;
  private final FileLocks ourLocks;
  private final FileLocks locks;
  private final OwnChanges own;
  private final Merge merge;
  private final Map<String, PathConflict> planned = new HashMap<>();

  /**
   * How a rebase has divided its work.
   *
   * @param migrated the paths in which a script's files take precedence
   * @param isPackaged whether a path is left to the package manager
   */
  public record Merge(
      MergePlan plan,
      Set<String> migrated,
      Predicate<String> isPackaged,
      Conflict.@Nullable Resolution resolution) {}

  private ChangeAccount(
      Library library,
      OpenTrees trees,
      GuestSystem ours,
      Changes changes,
      UnaryOperator<FileLocks> mergeLocks,
      Merge merge)
      throws IOException {
    this.library = library;
    this.trees = trees;
    this.image = ours;
    this.changes = changes;
    this.own = new OwnChanges(changes);
    this.ourLocks = FileLocks.read(library, trees, ours);
    this.locks = mergeLocks.apply(ourLocks);
    this.merge = merge;
    merge.plan.conflicts().forEach(each -> planned.put(each.path(), each));
  }

  public static ChangeAccount ofUpdate(Library library, OpenTrees trees, ImageReference version)
      throws IOException {
    GuestSystem system = GuestSystem.open(library, trees, version, null);
    Side side = new Side(library, system);
    Merge none =
        new Merge(new MergePlan(List.of(), List.of(), List.of()), Set.of(), _ -> false, null);
    return new ChangeAccount(
        library, trees, system, new Changes(side, side, side, false), locks -> locks, none);
  }

  public static ChangeAccount ofRebase(ThreeTrees trees, Merge merge) throws IOException {
    FileLocks common = FileLocks.read(trees.library(), trees.open(), trees.commonSystem());
    FileLocks theirs = FileLocks.read(trees.library(), trees.open(), trees.theirSystem());
    Changes changes =
        new Changes(
            new Side(trees.library(), trees.commonSystem()),
            new Side(trees.library(), trees.ourSystem()),
            new Side(trees.library(), trees.theirSystem()),
            trees.isRebuilt());
    return new ChangeAccount(
        trees.library(),
        trees.open(),
        trees.ourSystem(),
        changes,
        locks -> locks.merge(common, theirs),
        merge);
  }

  /** Lifts the immutable and append-only flags, before anything is changed. */
  public void unlock(ImageFiles files) throws IOException {
    ourLocks.apply(files, false);
  }

  /** Sets the flags of the image and its base, after everything else. */
  public void lock(ImageFiles files) throws IOException {
    locks.apply(files, true);
  }

  /**
   * Restores permissions, deletions and the base's files after packages have changed.
   *
   * @param packages their names, with or without an architecture
   */
  public void restore(ImageFiles files, Collection<String> packages, Consumer<String> warnings)
      throws IOException {
    Set<String> names = new HashSet<>(packages);
    packages.forEach(name -> names.add(name.replaceFirst("[:.][^:.]*$", "")));
    new Restoration(
            changes, own, files, path -> isInConflict(path) || merge.migrated.contains(path))
        .run(names, merge.resolution == Conflict.Resolution.OURS, warnings);
  }

  /** Gives the text of a file in the installed version of a package; null if it is not at hand. */
  @FunctionalInterface
  public interface Originals {
    @Nullable String read(String packageName, String path) throws IOException;
  }

  /**
   * Gets the packages' copies of the edited configuration files that an update has changed. Without
   * them, every line of such a file counts as the owner's.
   */
  public void readOriginals(ImageFiles files, Collection<String> packages, Originals originals)
      throws IOException {
    Side ours = changes.ours();
    for (String name : packages) {
      for (String path : ours.shipped().pathsOf(Set.of(name.replaceFirst(":.*", "")))) {
        if (ours.isEditedConfiguration(path)
            && !Objects.equals(ours.text(path), files.read(path, Side.MAX_TEXT_BYTES))) {
          own.addOriginal(path, originals.read(name, path));
        }
      }
    }
  }

  private boolean isInConflict(String path) {
    return !path.isEmpty() && (planned.containsKey(path) || isInConflict(ImageFiles.parent(path)));
  }

  /** The conflicts that are known without a result. */
  public List<Conflict> plannedConflicts() throws IOException {
    List<Conflict> conflicts = new ArrayList<>();
    for (PathConflict each : merge.plan.conflicts()) {
      conflicts.add(conflict(each.path(), each.winner() == null ? ifOurs() : each.winner(), true));
    }
    return conflicts;
  }

  /** Compares the stored result with its sources, and returns all conflicts. */
  public List<Conflict> check(ImageReference version, Consumer<String> warnings)
      throws IOException {
    GuestSystem system = GuestSystem.open(library, trees, version, image.layout());
    Side result = new Side(library, system);
    ResultCheck check = new ResultCheck(changes, result, own, ourLocks);
    SortedMap<String, Conflict> conflicts = new TreeMap<>();
    for (Conflict each : plannedConflicts()) {
      String path = SystemFiles.text(each.path());
      // The merge has already dropped the conflicts that a generating program resolves.
      boolean stands = isDecided(path) || !each.records().isEmpty() || StateFile.isGenerated(path);
      if (stands || isKept(path, result)) {
        conflicts.put(path, conflict(path, each.resolution(), isKept(path, result)));
      }
    }
    Set<String> merged = merge.plan.paths();
    Set<String> ofBase = changes.ofBase();
    SortedSet<String> paths = new TreeSet<>(check.changed());
    paths.addAll(ofBase);
    for (String path : paths) {
      if (conflicts.containsKey(path)
          || isInConflict(ImageFiles.parent(path))
          || isMergedByKey(path, result)) {
        continue;
      }
      boolean wasMerged = merged.contains(path) || planned.containsKey(path);
      if (check.changed().contains(path) && check.lacksOurs(path)) {
        boolean isResolved = merge.resolution == Conflict.Resolution.THEIRS;
        conflicts.put(path, conflict(path, isResolved ? merge.resolution : null, false));
      } else if (ofBase.contains(path)
          && !merge.migrated.contains(path)
          && (changes.theirs().ships(path) || !merge.isPackaged.test(path))
          && check.lacksTheirs(path, wasMerged)) {
        conflicts.put(path, conflict(path, ifOurs(), isKept(path, result)));
      }
    }
    for (String path : unlocked(system, result)) {
      conflicts.putIfAbsent(path, conflict(path, null, false));
    }
    warn(
        warnings,
        "the upgrade replaced or removed modified configuration files, and saved the image's copies"
            + " as",
        check.saved);
    warn(
        warnings,
        "the upgrade moved or deleted these files, which the image had added or changed; the"
            + " previous version has them",
        check.moved);
    return List.copyOf(conflicts.values());
  }

  private boolean isDecided(String path) {
    PathConflict conflict = planned.get(path);
    return conflict != null && conflict.winner() != null;
  }

  private boolean isKept(String path, Side result) throws IOException {
    return EntryDifference.equalsIgnoringTimes(changes.ours().at(path), result.at(path));
  }

  /**
   * Such a file's lines can differ from those of both sides. Only the merged ones must be there.
   */
  private boolean isMergedByKey(String path, Side result) throws IOException {
    if (!SettingsMerge.handles(path)
        || planned.containsKey(path)
        || changes.ours().hasSameContent(changes.common(), path)) {
      return false;
    }
    String merged = changes.ours().text(path);
    for (Change change : merge.plan.changes()) {
      if (change instanceof Change.Write write && write.path().equals(path)) {
        merged = write.text();
      }
    }
    return Lines.haveChange(result.text(path), changes.common().text(path), merged, null);
  }

  private List<String> unlocked(GuestSystem system, Side result) throws IOException {
    List<String> paths = new ArrayList<>();
    if (!locks.flags().isEmpty()) {
      FileLocks found = FileLocks.read(library, trees, system);
      for (String path : locks.flags().keySet()) {
        DirectoryEntry entry = result.files().stored(path);
        if (entry != null && entry.type() != FileType.SYMLINK && found.of(path) != locks.of(path)) {
          paths.add(path);
        }
      }
    }
    return paths;
  }

  private Conflict.@Nullable Resolution ifOurs() {
    return merge.resolution == Conflict.Resolution.OURS ? merge.resolution : null;
  }

  private Conflict conflict(String path, Conflict.@Nullable Resolution resolution, boolean isKept)
      throws IOException {
    PathConflict conflict = planned.get(path);
    return new Conflict(
        SystemFiles.bytes(path),
        changes.common().nameIfItHas(path),
        changes.ours().nameIfItHas(path),
        changes.theirs().nameIfItHas(path),
        conflict == null ? Set.of() : conflict.records(),
        resolution,
        isKept);
  }

  static void warn(Consumer<String> warnings, String text, List<String> paths) {
    if (!paths.isEmpty()) {
      String names =
          paths.stream()
              .limit(MAX_NAMES)
              .map(path -> NameBytes.decode(SystemFiles.bytes(path)))
              .collect(Collectors.joining(", "));
      int more = paths.size() - MAX_NAMES;
      warnings.accept(
          text + ": " + names + (more > 0 ? " and " + more + " more; see 'intarsia compare'" : ""));
    }
  }
}
