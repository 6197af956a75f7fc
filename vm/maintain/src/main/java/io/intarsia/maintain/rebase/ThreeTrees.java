package io.intarsia.maintain.rebase;

import io.intarsia.library.Library;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.maintain.mount.EditedSystem;
import io.intarsia.maintain.mount.SystemParts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The three sides of a rebase: the merge base, the image (ours) and the new base (theirs). */
record ThreeTrees(
    Library library,
    OpenTrees open,
    ImageReference common,
    ImageReference ours,
    ImageReference theirs,
    SystemFiles commonFiles,
    SystemFiles ourFiles,
    SystemFiles theirFiles)
    implements AutoCloseable {

  static ThreeTrees open(
      Library library, ImageReference common, ImageReference ours, ImageReference theirs)
      throws IOException {
    OpenTrees open = library.openTrees();
    try {
      return new ThreeTrees(
          library,
          open,
          common,
          ours,
          theirs,
          files(library, open, common),
          files(library, open, ours),
          files(library, open, theirs));
    } catch (IOException | RuntimeException e) {
      open.close();
      throw e;
    }
  }

  private static SystemFiles files(Library library, OpenTrees open, ImageReference version)
      throws IOException {
    StoredVersion stored = open.version(version);
    EditedSystem.requireCertain(
        stored, "to rebase it, first make one system the boot loader's default");
    SystemFiles files = new SystemFiles(stored.tree(null));
    List<Fstab.Line> fstab = Fstab.read(files.read("/etc/fstab"));
    String root = Objects.requireNonNull(VersionSystems.of(stored).root()).partition();
    Map<String, String> parts =
        SystemParts.byDirectory(
            library.show(version), VersionSystems.devices(stored, root, fstab), fstab);
    for (Map.Entry<String, String> part : parts.entrySet()) {
      files.mount(part.getKey(), stored.tree(part.getValue()));
    }
    return files;
  }

  /** The files of another version, which stay readable until this is closed. */
  SystemFiles files(ImageReference version) throws IOException {
    return files(library, open, version);
  }

  /** The remaining conflicts, ignoring files that were regenerated in {@code result}. */
  List<Conflict> conflicts(
      List<PathConflict> planned, SystemFiles result, Conflict.@Nullable Resolution resolution)
      throws IOException {
    List<Conflict> conflicts = new ArrayList<>();
    for (PathConflict conflict : planned) {
      String path = conflict.path();
      boolean isDecided = conflict.winner() != null;
      if (isDecided || !conflict.records().isEmpty() || isKept(path, result)) {
        conflicts.add(
            new Conflict(
                SystemFiles.bytes(path),
                name(common, commonFiles, path),
                name(ours, ourFiles, path),
                name(theirs, theirFiles, path),
                conflict.records(),
                isDecided ? conflict.winner() : resolution));
      }
    }
    return conflicts;
  }

  private boolean isKept(String path, SystemFiles result) throws IOException {
    return EntryDifference.equalsIgnoringTimes(ourFiles.stored(path), result.stored(path));
  }

  private static @Nullable String name(ImageReference version, SystemFiles files, String path)
      throws IOException {
    return files.find(path) == null ? null : version.toString();
  }

  @Override
  public void close() throws IOException {
    open.close();
  }
}
