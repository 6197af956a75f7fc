package io.intarsia.library.tree;

import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.SystemRoot;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The disks and file trees of a stored version. Thread-safe, as long as its trees are open. */
public final class StoredVersion {
  private final String name;
  private final StoredImage image;
  private final GuestFileSystems fileSystems;
  private final VersionTree paths;
  private final Fingerprint manifest;
  private final OpenTrees trees;

  StoredVersion(TreeSource.Found found, OpenTrees trees) throws IOException {
    this.name = found.name();
    this.manifest = found.manifest();
    this.trees = trees;
    ChunkReader reader = trees.reader();
    try {
      this.image = StoredImage.of(reader::readObject, manifest);
    } catch (DamagedException | MissingChunkException e) {
      throw new DamagedVersionException(found.name(), e);
    }
    this.paths = new VersionTree(reader, name, manifest, image);
    this.fileSystems = paths.fileSystems();
  }

  /** {@code NAME@V}. */
  public String name() {
    return name;
  }

  /** Sizes of the disks in bytes, from d0 on. */
  public List<Long> diskSizes() {
    return image.disks().stream().map((StoredDisk disk) -> disk.manifest().size()).toList();
  }

  /** The partitions and volumes whose files are known, as paths name them. */
  public List<String> partitions() {
    return fileSystems.all().stream()
        .map(StoredFileSystems.Named::partition)
        .filter(partition -> !isInFile(partition))
        .toList();
  }

  /** Files of these partitions that hold a file system of their own, as paths name them. */
  public List<String> inFiles() {
    return fileSystems.all().stream()
        .map(StoredFileSystems.Named::partition)
        .filter(this::isInFile)
        .toList();
  }

  private boolean isInFile(String partition) {
    StoredPlace place = image.place(partition);
    return place != null && place.kind() == StoredPlace.Kind.FILE;
  }

  /**
   * The files of a partition, volume or file.
   *
   * @param partition null for the root file system as the guest sees it, including its mounts from
   *     the same file system
   * @throws io.intarsia.library.error.LibraryException if it does not exist
   */
  public FileTree tree(@Nullable String partition) throws IOException {
    StoredFileSystems.Named named = fileSystems.require(partition);
    GuestFileSystems.Root root = partition == null ? fileSystems.systemRoot() : null;
    SystemRoot system = root == null ? null : root.system();
    return system == null || !system.isInside()
        ? new FileTree(this, named, MountedPath.top(named.fileSystem()).path(), Map.of())
        : new FileTree(this, named, system.directory(), system.mounts());
  }

  /** What a path leads to, links followed; null when nothing is there. */
  public @Nullable TreePath find(PathReference path) throws IOException {
    MountedPath found = paths.find(path, true);
    return found == null ? null : found.path();
  }

  /** The libvirt targets of the disks, in their order; empty if this is not a VM backup. */
  public List<String> diskTargets() throws IOException {
    return fileSystems.diskTargets();
  }

  /** The name of a partition with its disk's target, as in {@code vdb/p1}; null if it has none. */
  public @Nullable String targetName(String partition) throws IOException {
    return fileSystems.targetName(partition);
  }

  /** The reader for the directories of these trees. */
  ChunkReader reader() {
    return paths.reader();
  }

  VersionTree paths() {
    return paths;
  }

  OpenTrees trees() {
    return trees;
  }

  /** Protects this version from gc until the result is closed, even if it is removed. */
  Closeable keep() throws IOException {
    return trees.keep(manifest);
  }
}
