package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.Library;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.edited.EditedFiles;
import io.intarsia.library.edited.FileEdit;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.rebase.dpkg.DpkgDatabase;
import io.intarsia.maintain.rebase.dpkg.DpkgShippedFiles;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.packages.ShippedFiles;
import io.intarsia.maintain.rebase.rpm.RpmFrontEnd;
import io.intarsia.maintain.rebase.rpm.RpmShippedFiles;
import io.intarsia.maintain.rebase.rpm.RpmSystem;
import java.io.IOException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A version's files. A path may lead through links, as one does after /bin has become a link. */
final class Side {
  static final int MAX_TEXT_BYTES = 1 << 20;

  private final ImageReference version;
  private final SystemFiles files;
  private final Library library;
  private @Nullable ShippedFiles shipped;
  private @Nullable EditedFiles edits;

  Side(Library library, GuestSystem system) {
    this.library = library;
    this.version = system.version();
    this.files = system.files();
  }

  SystemFiles files() {
    return files;
  }

  @Nullable DirectoryEntry at(String path) throws IOException {
    return files.stored(files.resolveParent(path));
  }

  /** The version's name, or null if it lacks the path. */
  @Nullable String nameIfItHas(String path) throws IOException {
    return at(path) == null ? null : version.toString();
  }

  /** Whether both lack the path, or have the same type and content there. */
  boolean hasSameContent(Side other, String path) throws IOException {
    DirectoryEntry one = at(path);
    DirectoryEntry two = other.at(path);
    return (one == null || two == null)
        ? one == null && two == null
        : EntryDifference.haveSameContent(one, two);
  }

  /** Empty for a missing file, and null for anything else but a small text file. */
  @Nullable String text(String path) throws IOException {
    DirectoryEntry entry = at(path);
    if (entry != null && (entry.type() != FileType.FILE || entry.size() > MAX_TEXT_BYTES)) {
      return null;
    }
    String text = files.read(files.resolveParent(path));
    return text.indexOf(0) < 0 ? text : null;
  }

  ShippedFiles shipped() throws IOException {
    if (shipped == null) {
      boolean usesRpm = RpmFrontEnd.of(files) != null && files.read(DpkgDatabase.STATUS).isBlank();
      shipped =
          usesRpm
              ? new RpmShippedFiles(RpmSystem.read(files, version))
              : new DpkgShippedFiles(files);
    }
    return shipped;
  }

  EditedFiles edits() throws IOException {
    if (edits == null) {
      edits = library.editedFiles(version);
    }
    return edits;
  }

  /** What the recorded edits have done to a file. */
  FileEdit edit(String path) throws IOException {
    return edits().of(files.resolveParent(path));
  }

  /** Whether an existing configuration file differs from its package's. */
  boolean isEditedConfiguration(String path) throws IOException {
    String real = files.resolveParent(path);
    return shipped().isConfiguration(real) && shipped().isEdited(real);
  }

  boolean ships(String path) throws IOException {
    return owner(path) != null;
  }

  /** Whether neither has a package with the path, or both have the same version of it. */
  boolean hasSamePackage(Side other, String path) throws IOException {
    return Objects.equals(owner(path), other.owner(path));
  }

  private @Nullable String owner(String path) throws IOException {
    return shipped().owner(files.resolveParent(path));
  }

  /** Whether an existing file differs from its package's. Links are judged by an earlier side. */
  boolean isEdited(String path, Side earlier) throws IOException {
    DirectoryEntry entry = at(path);
    return entry != null
        && (shipped().isEdited(files.resolveParent(path))
            || (entry.type() == FileType.SYMLINK
                && !hasSameContent(earlier, path)
                && hasSamePackage(earlier, path)));
  }

  /** The paths that differ in more than their times, apart from the skipped ones and all below. */
  SortedSet<String> differences(Side other, Predicate<String> isSkipped) throws IOException {
    SortedSet<String> paths = new TreeSet<>();
    compare("", other.files, isSkipped, paths, 0);
    return paths;
  }

  private void compare(
      String directory,
      SystemFiles other,
      Predicate<String> isSkipped,
      Set<String> paths,
      int depth)
      throws IOException {
    Set<String> names = new HashSet<>(files.children(directory).keySet());
    names.addAll(other.children(directory).keySet());
    for (String name : names) {
      String path = directory + "/" + name;
      DirectoryEntry one = files.stored(path);
      DirectoryEntry two = other.stored(path);
      boolean differs = !EntryDifference.equalsIgnoringTimes(one, two);
      boolean differsBelow =
          !Objects.equals(
                  one == null ? null : one.directory(), two == null ? null : two.directory())
              || !files.hasNoMountsBelow(path)
              || !other.hasNoMountsBelow(path);
      if ((differs || differsBelow) && !isSkipped.test(path)) {
        if (differs && !files.isMountPoint(path) && !other.isMountPoint(path)) {
          paths.add(path);
        }
        if (differsBelow && depth < SystemFiles.MAX_DEPTH) {
          compare(path, other, isSkipped, paths, depth + 1);
        }
      }
    }
  }
}
