package io.intarsia.library.view;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredFileSystems.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory of a version, together with the file systems that are mounted below it.
 *
 * @param path its position in its own file system
 * @param problem why the guest may see other files here than the version shows; null if it does not
 */
public record MountedPath(
    TreePath path, Named fileSystem, MountTable mounts, @Nullable String problem) {
  /** A mount point whose files are not shown, with the reason as a complete clause. */
  public record Problem(byte[] path, String reason) {}

  /** The root of a file system in which nothing is mounted. */
  public static MountedPath top(Named fileSystem) {
    return new MountedPath(
        new TreePath(new byte[] {'/'}, fileSystem.fileSystem().root()),
        fileSystem,
        new MountTable(),
        null);
  }

  /** For callers that do not need the partition's name. */
  public static MountedPath top(FileSystemManifest fileSystem) {
    return top(new Named("", fileSystem));
  }

  public DirectoryEntry entry() {
    return path.entry();
  }

  /** The path that listings print. */
  public byte[] shown() {
    return path.shown();
  }

  /** The problem of exactly this mount point, ignoring those above it. */
  @Nullable String ownProblem() {
    return mounts.problem(shown());
  }

  /** Whether names in its file system are compared without regard to case. */
  public boolean ignoresCase() {
    return ignoresCase(fileSystem.fileSystem());
  }

  /** Whether a file system type is one of those of Windows, whose names are case-insensitive. */
  public static boolean ignoresCase(FileSystemManifest fileSystem) {
    return Set.of("ntfs", "exfat", "vfat").contains(fileSystem.type());
  }

  /** An entry of this directory, or what is mounted on that entry. */
  public MountedPath child(DirectoryEntry entry) {
    byte[] shown = Paths.child(shown(), entry.name());
    MountedPath source = mounts.source(shown);
    if (source != null && source.entry().type() == entry.type()) {
      return mounted(source, source.entry().withName(entry.name()), shown);
    }
    String own = mounts.problem(shown);
    TreePath child = new TreePath(Paths.child(path.path(), entry.name()), entry, shown);
    return new MountedPath(child, fileSystem, mounts, own == null ? problem : own);
  }

  private MountedPath mounted(MountedPath source, DirectoryEntry entry, byte[] point) {
    TreePath at = new TreePath(source.path.path(), entry, point);
    return new MountedPath(at, source.fileSystem, mounts, source.problem);
  }

  /** The problem that may explain why this directory has no entry of that name. */
  @Nullable String problemOfMissing(byte[] name) {
    byte[] missing = Paths.child(shown(), name);
    String own = mounts.problem(missing);
    return own != null
        ? own
        : mounts.problemsBelow(missing).values().stream().findFirst().orElse(problem);
  }

  /** What is mounted below this directory, outer mounts first. */
  public List<MountedPath> mountsBelow() {
    return mounts.sourcesBelow(shown()).entrySet().stream()
        .map(each ->
            mounted(each.getValue(), each.getValue().entry(), MountTable.path(each.getKey())))
        .toList();
  }

  /** Its own problem, if any, and those of the mount points below it. */
  public List<Problem> problems() {
    List<Problem> all = new ArrayList<>();
    if (problem != null) {
      all.add(new Problem(shown(), problem));
    }
    mounts
        .problemsBelow(shown())
        .forEach((point, reason) -> all.add(new Problem(MountTable.path(point), reason)));
    return all;
  }

  /** Whether it is a mount point, or has mounts or problems below it. */
  public boolean involvesMounts() {
    return mounts.source(shown()) != null || !mountsBelow().isEmpty() || !problems().isEmpty();
  }
}
