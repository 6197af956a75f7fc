package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.MergeApplier;
import io.intarsia.maintain.rebase.merge.MergePlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Redoes in a mounted system the changes that packages and their scripts have undone. */
record Restoration(Changes changes, OwnChanges own, ImageFiles files, Predicate<String> isSettled) {
  private static final int EXECUTABLE = 0111;
  private static final int[] NO_ATTRIBUTE = {
    SystemCallException.ENODATA, SystemCallException.EOPNOTSUPP
  };

  /**
   * @param packages the names of those that have changed
   * @param prefersOurs whether the image's edited files replace those of packages
   */
  void run(Set<String> packages, boolean prefersOurs, Consumer<String> warnings)
      throws IOException {
    Side ours = changes.ours();
    SortedSet<String> ofBase = changes.ofBase();
    SortedSet<String> ofImage = changes.ofImage();
    SortedSet<String> paths = new TreeSet<>(ofBase);
    if (!packages.isEmpty()) {
      for (String path : ofBase) {
        if (ours.hasSameContent(changes.common(), path)
            && !ours.ships(path)
            && !changes.theirs().ships(path)
            && !isSettled.test(path)) {
          restoreContent(changes.theirs(), path);
        }
      }
      paths.addAll(ours.shipped().pathsOf(packages));
      addRestricted("/etc", paths, 0);
      for (String path : ofImage) {
        if (prefersOurs || changes.setIn(ours, path) != null) {
          paths.add(path);
        }
      }
    }
    List<String> kept = new ArrayList<>();
    for (String path : paths) {
      if (changes.isUnchecked(path)) {
        continue;
      }
      if (prefersOurs && (isOurs(path) || isUndone(path))) {
        restoreContent(ours, path);
      }
      if (!isSettled.test(path) && restoreAttributes(path)) {
        kept.add(path);
      }
      if (!isSettled.test(path) && !packages.isEmpty()) {
        removeCapabilities(path);
      }
    }
    ChangeAccount.warn(
        warnings, "these files keep their mode and owner, although a package set others", kept);
  }

  private boolean isOurs(String path) throws IOException {
    return !changes.ours().hasSameContent(changes.common(), path)
        || (changes.ours().ships(path) && changes.theirs().hasSameContent(changes.common(), path));
  }

  /** Whether an edited configuration file has lost a change, which may be older than the base. */
  private boolean isUndone(String path) throws IOException {
    return changes.ours().isEditedConfiguration(path)
        && own.isConfigurationUndone(path, files.read(path, Side.MAX_TEXT_BYTES));
  }

  private void addRestricted(String directory, Set<String> paths, int depth) throws IOException {
    for (Map.Entry<String, TreeEntry> each :
        changes.ours().files().children(directory).entrySet()) {
      String path = directory + "/" + each.getKey();
      DirectoryEntry entry = each.getValue().stored();
      if (entry.type() != FileType.SYMLINK && !Permissions.of(entry).areOrdinary()) {
        paths.add(path);
      }
      if (entry.type() == FileType.DIRECTORY && depth < SystemFiles.MAX_DEPTH) {
        addRestricted(path, paths, depth + 1);
      }
    }
  }

  /** Puts a side's file back, unless the present one has its changes. */
  private void restoreContent(Side side, String path) throws IOException {
    DirectoryEntry entry = side.at(path);
    if ((entry != null && entry.type() == FileType.DIRECTORY) || RecordFile.of(path) != null) {
      return;
    }
    FileStatus now = files.status(path);
    boolean isIntact =
        (now == null || entry == null) ? now == null && entry == null : is(now, entry);
    if (isIntact || (now != null && now.isDirectory()) || !changes.isAdministered(side, path)) {
      return;
    }
    String parent = ImageFiles.parent(path);
    if (entry == null) {
      files.delete(path);
    } else if (path.equals(side.files().resolveParent(path))
        && (parent.isEmpty() || (files.isDirectory(parent) && files.resolve(parent).equals(parent)))
        && (!hasChange(side, path) || isUndone(path))) {
      MergePlan copy = new MergePlan(List.of(), List.of(new Change.Copy(path, entry)), List.of());
      new MergeApplier(side.files()).run(copy, files, Progress.none());
    }
  }

  /** A file that was written within the same second has other nanoseconds. */
  private static boolean is(FileStatus now, DirectoryEntry entry) {
    return now.modified().equals(new FileStatus.Time(entry.mtimeSeconds(), entry.mtimeNanos()))
        && now.isFile()
        && now.size() == entry.size();
  }

  private boolean hasChange(Side side, String path) throws IOException {
    Side common = changes.common();
    return !side.hasSameContent(common, path)
        && Lines.haveChange(
            files.read(path, Side.MAX_TEXT_BYTES), common.text(path), side.text(path), null);
  }

  private void removeCapabilities(String path) throws IOException {
    DirectoryEntry our = changes.ours().at(path);
    byte[] name = SystemFiles.bytes(Permissions.CAPABILITIES);
    FileStatus now = our != null && (our.mode() & EXECUTABLE) != 0 ? files.status(path) : null;
    if (now != null
        && now.isFile()
        && files.attempt(NO_ATTRIBUTE, Call.GETXATTR, path, name)
        && changes.staysWithoutCapabilities(path)) {
      files.call(Call.REMOVEXATTR, path, name);
    }
  }

  /** Deletes a file again, or restores its permissions. Returns whether its mode was guessed. */
  private boolean restoreAttributes(String path) throws IOException {
    FileStatus status = files.status(path);
    if (status == null) {
      return false;
    }
    if (!status.isDirectory() && changes.staysDeleted(path)) {
      files.delete(path);
      return false;
    }
    DirectoryEntry our = changes.ours().at(path);
    if (status.isLink()
        || (our != null && our.type() != (status.isFile() ? FileType.FILE : FileType.DIRECTORY))) {
      return false;
    }
    Permissions now = Permissions.of(status);
    Permissions required = changes.required(path, now, status.size());
    if (required == null || now.include(required) || changes.isInDoubt(path, required, now)) {
      return false;
    }
    required.apply(files, path, now);
    return our != null
        && required.equals(Permissions.of(our))
        && changes.setIn(changes.ours(), path) == null
        && (now.mode() != required.mode() || !now.haveSameOwner(required));
  }
}
