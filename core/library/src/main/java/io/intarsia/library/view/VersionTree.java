package io.intarsia.library.view;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The file trees of one version, asked by path. */
public final class VersionTree {
  private final ObjectSource objects;
  private final VersionFinder.Found found;
  private final StoredFileSystems fileSystems;

  public VersionTree(Workspace workspace, VersionFinder.Found found) throws IOException {
    this(
        workspace.objects(),
        found,
        new StoredFileSystems(
            workspace.store().reader(),
            StoredImage.of(workspace.objects(), Fingerprint.read(found.version().manifest(), 0))));
  }

  /** Of a version whose file systems are known. */
  public VersionTree(
      ObjectSource objects, VersionFinder.Found found, StoredFileSystems fileSystems) {
    this.objects = objects;
    this.found = found;
    this.fileSystems = fileSystems;
  }

  /** The file system that the path lies in. */
  public FileSystemManifest fileSystem(PathReference path) throws IOException {
    return fileSystems.require(path.partition()).fileSystem();
  }

  /** The partition that the path lies in, as {@code show} lists it. */
  public String partition(PathReference path) throws IOException {
    return fileSystems.require(path.partition()).partition();
  }

  /** Whether the file system that the path lies in takes names of another case for the same. */
  public boolean ignoresCase(PathReference path) throws IOException {
    return NameRule.of(fileSystem(path).type()) == NameRule.WITHOUT_CASE;
  }

  /** Whether something has that very path. */
  public boolean has(PathReference path) throws IOException {
    return find(path, false) != null;
  }

  /**
   * What a path leads to.
   *
   * @throws LibraryException when nothing is there
   */
  public TreePath require(PathReference path, boolean followLast) throws IOException {
    TreePath there = find(path, followLast);
    if (there == null) {
      requireNoLink(path);
      throw new NotFoundException(
          "there is no '"
              + text(path.path())
              + "' in "
              + found.name()
              + "; run 'intarsia ls "
              + found.name()
              + ":/' to list its files");
    }
    return there;
  }

  /**
   * Follows a path. Without a partition it begins at the root of the system, and where nothing is
   * there, or an empty directory, at that of the file system. Links stay in the system either way.
   *
   * @return null when nothing is there
   */
  public @Nullable TreePath find(PathReference path, boolean followLast) throws IOException {
    StoredFileSystems.Named named = fileSystems.require(path.partition());
    FileSystemManifest fs = named.fileSystem();
    TreePath top = TreePath.top(fs);
    StoredFileSystems.Root root = fileSystems.systemRoot();
    SystemRoot system =
        root != null && root.named().partition().equals(named.partition()) ? root.system() : null;
    if (system == null || !system.isInside()) {
      return walk(fs, top, top, Map.of()).find(path.path(), followLast);
    }
    TreePath directory = system.directory();
    TreePath inside =
        path.partition() == null
            ? walk(fs, directory, directory, system.mounts()).find(path.path(), followLast)
            : null;
    if (inside != null && !isEmpty(inside.entry())) {
      return inside;
    }
    TreePath outside = walk(fs, top, directory, system.mounts()).find(path.path(), followLast);
    return outside == null ? inside : outside;
  }

  private PathWalk walk(
      FileSystemManifest fs, TreePath start, TreePath root, Map<String, TreePath> mounts) {
    return new PathWalk(objects, NameRule.of(fs.type()), start, root, mounts);
  }

  private boolean isEmpty(DirectoryEntry entry) throws IOException {
    boolean[] empty = {entry.type() == FileType.DIRECTORY};
    if (empty[0]) {
      DirectoryObject.read(objects, entry.requireDirectory(), child -> empty[0] = false);
    }
    return empty[0];
  }

  /** A link that leads nowhere is there itself. */
  private void requireNoLink(PathReference path) throws IOException {
    TreePath link = find(path, false);
    byte[] target = link == null ? null : link.entry().target();
    if (target != null && target.length == 0) {
      throw new LibraryException(
          "'"
              + text(path.path())
              + "' in "
              + found.name()
              + " is a link whose target is encrypted");
    }
    if (target != null) {
      throw new NotFoundException(
          "'"
              + text(path.path())
              + "' in "
              + found.name()
              + " is a link to '"
              + text(target)
              + "', which does not exist");
    }
  }

  /**
   * The regular file that a path leads to, links followed.
   *
   * @throws LibraryException when there is none
   */
  public DirectoryEntry requireFile(PathReference path) throws IOException {
    DirectoryEntry entry = require(path, true).entry();
    if (entry.type() != FileType.FILE) {
      throw new LibraryException(
          "'"
              + text(path.path())
              + "' in "
              + found.name()
              + " is a "
              + entry.type().label()
              + ", not a regular file");
    }
    return entry;
  }

  private static String text(byte[] path) {
    return new String(path, StandardCharsets.UTF_8);
  }
}
