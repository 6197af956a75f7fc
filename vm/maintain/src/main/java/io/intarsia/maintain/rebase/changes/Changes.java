package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.StateFile;
import java.io.IOException;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * What the image and its base have changed, judged by the stored versions and their package
 * databases. In an update, all three sides are the image.
 */
record Changes(Side common, Side ours, Side theirs, boolean isRebuilt) {
  boolean isUnchecked(String path) {
    return Places.isUnchecked(path) || (isRebuilt && StateFile.isUniqueToBuild(path));
  }

  SortedSet<String> ofImage() throws IOException {
    return common.differences(ours, this::isUnchecked);
  }

  SortedSet<String> ofBase() throws IOException {
    return common.differences(theirs, this::isUnchecked);
  }

  /** Whether somebody has deleted a package's file, and nobody wants it back. */
  boolean staysDeleted(String path) throws IOException {
    if (ours.at(path) == null) {
      return ours.ships(path)
          && !(common.at(path) == null && theirs.at(path) != null && common.ships(path));
    }
    return theirs.at(path) == null
        && common.at(path) != null
        && theirs.ships(path)
        && (ours.hasSameContent(common, path) || !ours.isEdited(path, common));
  }

  /** Whether somebody has removed a file's capabilities, and nobody has given it new ones. */
  boolean staysWithoutCapabilities(String path) throws IOException {
    if (setIn(ours, path) != null) {
      return Permissions.lostCapabilities(common.at(path), ours.at(path));
    }
    return changedIn(theirs, path) == null
        ? hasLostCapabilities(ours, path)
        : Permissions.lostCapabilities(common.at(path), theirs.at(path));
  }

  private static boolean hasLostCapabilities(Side side, String path) throws IOException {
    DirectoryEntry entry = side.at(path);
    return entry != null
        && !Permissions.of(entry).attributes().containsKey(Permissions.CAPABILITIES)
        && side.edits().withoutCapabilities().contains(side.files().resolveParent(path));
  }

  /** Whether a side's file, or its absence, is an administrator's work rather than a package's. */
  boolean isAdministered(Side side, String path) throws IOException {
    if (side.ships(path)) {
      return side.isEdited(path, common);
    }
    return !StateFile.belongsToPrograms(path)
        && !Places.isDerived(side, path)
        && !(side.at(path) == null && common.ships(path));
  }

  /** A side's permissions, if it has changed them without changing the file's package. */
  @Nullable Permissions setIn(Side side, String path) throws IOException {
    Permissions changed = changedIn(side, path);
    return changed != null && side.hasSamePackage(common, path) ? changed : null;
  }

  @Nullable Permissions changedIn(Side side, String path) throws IOException {
    DirectoryEntry before = common.at(path);
    DirectoryEntry after = side.at(path);
    return before == null
            || after == null
            || before.type() != after.type()
            || Permissions.of(before).equals(Permissions.of(after))
        ? null
        : Permissions.of(after);
  }

  /** The permissions that a file must have, given its present ones; null if any will do. */
  @Nullable Permissions required(String path, Permissions now, long sizeBytes) throws IOException {
    DirectoryEntry our = ours.at(path);
    DirectoryEntry their = theirs.at(path);
    Permissions set = setIn(ours, path);
    set = set == null ? setIn(theirs, path) : set;
    if (set != null) {
      return set;
    }
    if (our != null && changedIn(theirs, path) == null) {
      return our.type() == FileType.SYMLINK ? null : inherited(path, our, now);
    }
    // A repacked package lacks ACLs and capabilities, and a script may reset a new file's mode.
    return their != null
            && their.type() == FileType.FILE
            && their.size() == sizeBytes
            && !Permissions.of(their).areOrdinary()
            && (theirs.ships(path) || !StateFile.belongsToPrograms(path))
        ? Permissions.of(their)
        : null;
  }

  /**
   * Where it is unknown whether the image's permissions are its owner's or its package's, they
   * stay. The exceptions are what a security fix or a new service account may need.
   */
  private @Nullable Permissions inherited(String path, DirectoryEntry our, Permissions now)
      throws IOException {
    Permissions before = Permissions.of(our);
    Boolean areShipped = ours.shipped().hasShippedPermissions(path);
    if (areShipped != null) {
      return areShipped && before.attributes().isEmpty() ? null : before;
    }
    boolean isSetByScript = our.type() == FileType.DIRECTORY || !ours.ships(path);
    if (isSetByScript
        && (StateFile.belongsToPrograms(path)
            || before.areOrdinary()
            || !(now.haveSameOwner(before) || now.belongToRoot()))) {
      return null;
    }
    return now.restrict(before) ? null : before;
  }

  /** Whether either a security fix or the loss of the owner's change explains a missing set-ID. */
  boolean isInDoubt(String path, Permissions required, Permissions now) throws IOException {
    return now.lackSetIdOf(required)
        && ours.ships(path)
        && ours.shipped().hasShippedPermissions(path) == null
        && setIn(ours, path) == null
        && changedIn(theirs, path) == null;
  }
}
