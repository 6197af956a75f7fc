package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the changes that a stored result lacks. It compares versions, and trusts no merge. */
final class ResultCheck {
  private static final List<String> SAVED = List.of(".dpkg-old", ".dpkg-bak", ".rpmsave");

  private final Changes changes;
  private final Side common;
  private final Side ours;
  private final Side theirs;
  private final Side result;
  private final OwnChanges own;
  private final FileLocks locks;
  private final SortedSet<String> changed;
  private final Set<ContentId> written = new HashSet<>();

  /** The copies of edited configuration files, and the programs' data that scripts took away. */
  final List<String> saved = new ArrayList<>();

  final List<String> moved = new ArrayList<>();

  ResultCheck(Changes changes, Side result, OwnChanges own, FileLocks locks) throws IOException {
    this.changes = changes;
    this.common = changes.common();
    this.ours = changes.ours();
    this.theirs = changes.theirs();
    this.result = result;
    this.own = own;
    this.locks = locks;
    this.changed = ours.differences(result, changes::isUnchecked);
    for (String path : changed) {
      DirectoryEntry now = result.at(path);
      if (now != null && now.type() == FileType.FILE && now.size() > 0) {
        written.add(now.content());
      }
    }
  }

  /** The paths in which the result differs from the image. */
  SortedSet<String> changed() {
    return changed;
  }

  boolean lacksOurs(String path) throws IOException {
    return (!ours.hasSameContent(result, path) && lacksOurContent(path))
        || lacksPermissions(path, ours);
  }

  private boolean lacksOurContent(String path) throws IOException {
    DirectoryEntry our = ours.at(path);
    DirectoryEntry now = result.at(path);
    boolean isOwn = !ours.hasSameContent(common, path);
    if (isDirectory(our == null ? now : our)) {
      return false;
    }
    if (our == null && ours.ships(path)) {
      return changes.staysDeleted(path);
    }
    if (RecordFile.of(path) != null) {
      return lacksAccounts(ours, path);
    }
    if (our != null && now != null && isEditedConfiguration(path)) {
      boolean isReset =
          ours.ships(path) && theirs.hasSameContent(common, path) && !result.isEdited(path, result);
      return (isReset || own.isConfigurationUndone(path, result.text(path)))
          && !isSaved(path, our, SAVED.subList(0, 1));
    }
    if (!isOwn && !theirs.hasSameContent(common, path)) {
      return false;
    }
    if (our == null) {
      return !result.ships(path)
          && changes.isAdministered(ours, path)
          && !Places.isDerived(result, path)
          && (isOwn || own.isEditUndone(path, result));
    }
    if ((ours.ships(path) || ours.shipped().isConfiguration(path))
        && !ours.isEdited(path, common)) {
      return false;
    }
    if (now == null ? wasPutAside(path, our, isOwn) : hasChange(ours, theirs, path)) {
      return false;
    }
    if (now != null && ours.ships(path) && isSaved(path, our, SAVED.subList(0, 1))) {
      return false; // the image's dpkg is set to replace configuration files
    }
    if (isReplacedByPackage(path, our, isOwn) || (locks.of(path) != 0 && !isOwn)) {
      return true;
    }
    return !StateFile.belongsToPrograms(path)
        && !(Places.isDerived(ours, path) && (now == null || Places.isDerived(result, path)))
        && ((isOwn && !mayBeFromOwnPackage(path))
            || isEditedConfiguration(path)
            || own.isEditUndone(path, result));
  }

  /** Some packages mark as configuration what their own programs compile, such as policies. */
  private boolean isEditedConfiguration(String path) throws IOException {
    return ours.isEditedConfiguration(path)
        && !(path.startsWith("/etc/") && StateFile.belongsToPrograms(path));
  }

  /** Whether the base has no such file, and a package that it lacks too has been updated. */
  private boolean mayBeFromOwnPackage(String path) throws IOException {
    if (common.at(path) != null || theirs.at(path) != null) {
      return false;
    }
    for (String each : changed) {
      if (ours.ships(each)
          && !common.ships(each)
          && !theirs.ships(each)
          && !ours.hasSamePackage(result, each)) {
        return true;
      }
    }
    return false;
  }

  /** A package's file that differs from the shipped one again was rewritten by a script. */
  private boolean isReplacedByPackage(String path, DirectoryEntry our, boolean isOwn)
      throws IOException {
    if (!result.ships(path)) {
      return ours.ships(path) && result.at(path) == null;
    }
    return (ours.ships(path) || our.type() == FileType.FILE)
        && (!result.isEdited(path, result) || (isOwn && result.hasSameContent(theirs, path)));
  }

  /** Whether a file that is gone was saved or moved, or was of no use any more. */
  private boolean wasPutAside(String path, DirectoryEntry our, boolean isOwn) throws IOException {
    byte[] target = our.target();
    if (target != null) {
      String text = SystemFiles.text(target);
      String parent = text.startsWith("/") ? "" : ImageFiles.parent(path);
      String other = SystemFiles.normalize(parent + "/" + text);
      return result.at(other) == null && ours.at(other) != null;
    }
    if (isSaved(path, our, SAVED)) {
      return true;
    }
    boolean isState = path.startsWith("/var/lib/") && !ours.ships(path);
    boolean wasMoved = isState || written.contains(our.content());
    if (wasMoved && isOwn && (isState || !StateFile.belongsToPrograms(path))) {
      moved.add(path);
    }
    return wasMoved;
  }

  private boolean isSaved(String path, DirectoryEntry our, List<String> suffixes)
      throws IOException {
    for (String suffix : suffixes) {
      DirectoryEntry copy = result.at(path + suffix);
      if (copy != null && EntryDifference.haveSameContent(our, copy)) {
        saved.add(path + suffix);
        return true;
      }
    }
    return false;
  }

  /**
   * @param wasMerged whether the merge has dealt with the path, so that only a script can have
   *     undone the change
   */
  boolean lacksTheirs(String path, boolean wasMerged) throws IOException {
    return (!theirs.hasSameContent(common, path)
            && !theirs.hasSameContent(result, path)
            && lacksTheirContent(path, wasMerged))
        || lacksPermissions(path, theirs);
  }

  private boolean lacksTheirContent(String path, boolean wasMerged) throws IOException {
    DirectoryEntry their = theirs.at(path);
    if (isDirectory(their == null ? result.at(path) : their)) {
      return false;
    }
    if (RecordFile.of(path) != null) {
      return lacksAccounts(theirs, path);
    }
    if (theirs.ships(path)) {
      return lacksTheirEdit(path);
    }
    if (ours.ships(path) || common.ships(path) || result.ships(path)) {
      return false;
    }
    if (their != null && result.at(path) != null && hasChange(theirs, ours, path)) {
      return false;
    }
    if (changes.isAdministered(theirs, path)) {
      return their != null || !Places.isDerived(result, path);
    }
    return !wasMerged && result.hasSameContent(ours, path) && !path.matches("/(boot|efi)/.*");
  }

  /** The choice between two builds of a package is reported as such, and not file by file. */
  private boolean lacksTheirEdit(String path) throws IOException {
    if (result.at(path) == null
        || !(theirs.hasSamePackage(common, path) || theirs.hasSamePackage(result, path))) {
      return false;
    }
    return theirs.at(path) == null
        || (theirs.isEdited(path, common)
            && !hasChange(theirs, ours, path)
            && (!StateFile.belongsToPrograms(path)
                || result.hasSameContent(ours, path)
                || !result.isEdited(path, result)));
  }

  private boolean hasChange(Side side, Side other, String path) throws IOException {
    return !side.hasSameContent(common, path)
        && Lines.haveChange(
            result.text(path), common.text(path), side.text(path), other.text(path));
  }

  /** Scripts may change the fields of accounts, unless that grants {@link Privileges}. */
  private boolean lacksAccounts(Side side, String path) throws IOException {
    Set<String> added = accounts(side, path);
    added.removeAll(accounts(common, path));
    return !accounts(result, path).containsAll(added)
        || Privileges.areRegained(changes, result, path);
  }

  private static Set<String> accounts(Side side, String path) throws IOException {
    return side.files()
        .read(path)
        .lines()
        .filter(line -> line.contains(":"))
        .map(line -> line.substring(0, line.indexOf(':')))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private boolean lacksPermissions(String path, Side side) throws IOException {
    DirectoryEntry entry = side.at(path);
    DirectoryEntry now = result.at(path);
    if (entry == null || now == null || now.type() != entry.type()) {
      return false;
    }
    Permissions wanted = Permissions.of(entry);
    Permissions actual = Permissions.of(now);
    return now.type() != FileType.SYMLINK
        && !actual.include(wanted)
        && (changes.setIn(side, path) != null
            || (changes.changedIn(side, path) != null
                && !wanted.areOrdinary()
                && side.hasSamePackage(result, path))
            || wanted.equals(changes.required(path, actual, now.size())));
  }

  private static boolean isDirectory(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.DIRECTORY;
  }
}
