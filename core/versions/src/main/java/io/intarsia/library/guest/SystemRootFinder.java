package io.intarsia.library.guest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the directory that the guest mounts as {@code /}: the root of the file system, a btrfs
 * subvolume, or an OSTree deployment (Fedora CoreOS, Silverblue).
 *
 * <p>Without a reader, decides by names only.
 *
 * @param others the version's other file systems
 */
record SystemRootFinder(
    ObjectSource objects,
    @Nullable ChunkReader reader,
    FileSystemManifest fs,
    List<FileSystemManifest> others) {
  /** Each of these files marks a system. Those from before 2012 have no os-release. */
  private static final List<String> RELEASE_FILES =
      List.of(
          "/etc/os-release",
          "/usr/lib/os-release",
          "/etc/redhat-release",
          "/etc/debian_version",
          "/etc/lsb-release",
          "/etc/SuSE-release",
          "/etc/alpine-release",
          "/etc/gentoo-release",
          "/etc/slackware-version",
          "/etc/openwrt_release");

  /**
   * Subvolumes of btrfs that distributions mount as {@code /}: Ubuntu and Arch; Debian; Fedora;
   * SUSE with snapshots, whose system is the first one.
   */
  private static final List<String> SUBVOLUMES =
      List.of("/@", "/@rootfs", "/root", "/@/.snapshots/1/snapshot");

  /** For one of a version's file systems. */
  static SystemRootFinder of(
      ObjectSource objects, @Nullable ChunkReader reader, Named named, List<Named> all) {
    List<FileSystemManifest> others =
        all.stream()
            .filter(each -> !each.partition().equals(named.partition()))
            .map(Named::fileSystem)
            .toList();
    return new SystemRootFinder(objects, reader, named.fileSystem(), others);
  }

  /** The system at a path without a final slash, or null. */
  @Nullable SystemRoot inSubvolume(String path) throws IOException {
    if (!holdsSystem(path)) {
      return deployment(path);
    }
    SystemRoot root = root(path + "/", Map.of());
    return booted(path, deployments(path)).isEmpty()
        ? root
        : root.uncertain("the boot menu also starts an OSTree deployment in /ostree/deploy");
  }

  /** The most obvious system, or null if there is none. A btrfs may have more. */
  @Nullable SystemRoot find() throws IOException {
    List<String> usual = commonRoots();
    for (String path : usual) {
      if (holdsSystem(path)) {
        String named = subvolumes(path).getOrDefault("/", path);
        return inSubvolume((holdsSystem(named) ? named : path).replaceFirst("/$", ""));
      }
    }
    if (fs.type().equals("btrfs")) {
      for (String path : directories("")) {
        if (holdsSystem(path) && path.equals(subvolumes(path).get("/"))) {
          return root(path, Map.of());
        }
      }
    }
    for (String path : usual) {
      SystemRoot deployment = deployment(path.equals("/") ? "" : path);
      if (deployment != null) {
        return deployment;
      }
    }
    return null;
  }

  private List<String> commonRoots() {
    List<String> roots = new ArrayList<>();
    if (fs.defaultRoot() != null) {
      roots.add(new String(fs.defaultRoot(), StandardCharsets.UTF_8));
    }
    roots.add("/");
    if (fs.type().equals("btrfs")) {
      roots.addAll(SUBVOLUMES);
    }
    return roots;
  }

  private boolean holdsSystem(String path) throws IOException {
    String top = path.equals("/") ? "" : path;
    if (find(top + "/etc", false) == null) {
      return false;
    }
    for (String file : RELEASE_FILES) {
      if (find(top + file, false) != null) {
        return true;
      }
    }
    return find(top + "/etc/fstab", false) != null
        && (find(top + "/sbin/init", false) != null || find(top + "/bin/sh", false) != null);
  }

  private @Nullable TreePath find(String path, boolean follow) throws IOException {
    return PathWalk.findIn(objects, fs, path.getBytes(StandardCharsets.UTF_8), follow);
  }

  /** The deployment that boots, or else the newest. */
  private @Nullable SystemRoot deployment(String below) throws IOException {
    List<String> all = deployments(below);
    if (all.isEmpty()) {
      return null;
    }
    List<String> booted = booted(below, all);
    String path = booted.isEmpty() ? newest(all) : booted.getFirst();
    String whyUncertain = null;
    if (booted.size() > 1) {
      whyUncertain = OstreeBoot.maySelect(booted.get(1));
    } else if (booted.isEmpty() && all.size() > 1) {
      whyUncertain =
          "no default boot entry names one of its OSTree deployments, so the newest is used";
    }
    SystemRoot root =
        root(path, Map.of("/var", path.substring(0, path.lastIndexOf("/deploy/")) + "/var"));
    all.remove(path);
    all.add(below + "/ostree/repo");
    return new SystemRoot(root.directory(), root.mounts(), whyUncertain, all);
  }

  /** The deployments below a directory: {@code ostree/deploy/OS/deploy/COMMIT.N}. */
  private List<String> deployments(String below) throws IOException {
    List<String> all = new ArrayList<>();
    for (String os : directories(below + "/ostree/deploy")) {
      for (String path : directories(os + "/deploy")) {
        if (holdsSystem(path)) {
          all.add(path);
        }
      }
    }
    return all;
  }

  private List<String> booted(String below, List<String> deployments) throws IOException {
    return reader == null || deployments.isEmpty()
        ? List.of()
        : new OstreeBoot(reader, fs, below, others)
            .defaults().stream().filter(deployments::contains).toList();
  }

  private String newest(List<String> deployments) throws IOException {
    String newest = deployments.getFirst();
    long newestTime = Long.MIN_VALUE;
    for (String path : deployments) {
      TreePath origin = find(path + ".origin", false);
      long time = origin == null ? 0 : origin.entry().mtimeSeconds();
      if (time > newestTime) {
        newest = path;
        newestTime = time;
      }
    }
    return newest;
  }

  private List<String> directories(String path) throws IOException {
    List<String> directories = new ArrayList<>();
    TreePath parent = find(path, true);
    if (parent != null && parent.entry().type() == FileType.DIRECTORY) {
      DirectoryObject.read(
          objects,
          parent.entry().requireDirectory(),
          entry -> {
            if (entry.type() == FileType.DIRECTORY) {
              directories.add(path + "/" + new String(entry.name(), StandardCharsets.UTF_8));
            }
          });
    }
    return directories;
  }

  private SystemRoot root(String path, Map<String, String> defaultMounts) throws IOException {
    TreePath directory = find(path, true);
    if (directory == null) {
      throw new IllegalStateException("the root file system has disappeared");
    }
    Map<String, String> named = new HashMap<>(defaultMounts);
    named.putAll(subvolumes(path));
    Map<String, TreePath> mounts = new HashMap<>();
    for (Map.Entry<String, String> mount : named.entrySet()) {
      TreePath what = mount.getKey().equals("/") ? null : find(mount.getValue(), false);
      if (what != null) {
        byte[] where = mount.getKey().getBytes(StandardCharsets.UTF_8);
        mounts.put(new String(where, StandardCharsets.ISO_8859_1), what);
      }
    }
    return new SystemRoot(
        new TreePath(directory.path(), directory.entry(), new byte[] {'/'}), mounts);
  }

  /** The subvolumes that the system below a path mounts; empty if that cannot be read. */
  private Map<String, String> subvolumes(String path) throws IOException {
    boolean mayMount = reader != null && fs.type().equals("btrfs");
    TreePath file = mayMount ? find(path + "/etc/fstab", true) : null;
    if (reader == null || file == null) {
      return Map.of();
    }
    try {
      return Fstab.subvolumes(ContentBytes.text(reader, file.entry(), Fstab.MAX_BYTES), fs.uuid());
    } catch (LibraryException | DamagedException | MissingChunkException e) {
      return Map.of();
    }
  }
}
