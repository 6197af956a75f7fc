package io.intarsia.fuse.library;

import io.intarsia.fuse.node.ChangingDirectory;
import io.intarsia.fuse.node.ChangingDirectory.Maker;
import io.intarsia.fuse.node.ChangingDirectory.Thing;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.Node;
import io.intarsia.library.Library;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.PathNumber;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Makes the directories of a mount out of a library. */
public final class LibraryFolder {
  private final Library library;
  private final OpenTrees trees;
  private final Place top;

  /** The users who alone decide whether the files of their images are public. */
  private final Set<String> administrators;

  private final Map<Rights, Access> known = new ConcurrentHashMap<>();
  private final Map<String, Access> images = new ConcurrentHashMap<>();

  /** The owner and the readers of an image, according to the library. */
  private record Rights(String owner, Set<String> subjects) {}

  /** The mounting user, {@code uid}, owns whatever has no other owner. */
  public LibraryFolder(Library library, OpenTrees trees, long uid, long gid) throws IOException {
    this.library = library;
    this.trees = trees;
    Access mounter = Access.ofMounter(uid, gid);
    this.top = new Place(PathNumber.ROOT, () -> mounter, System.currentTimeMillis() / 1000);
    this.administrators =
        Set.copyOf(
            List.of(Principal.ofProcess().name(), Files.getOwner(library.directory()).getName()));
  }

  private Access access(String owner, Set<String> subjects) {
    return known.computeIfAbsent(
        new Rights(owner, subjects),
        _ -> top.access().get().of(owner, subjects, administrators.contains(owner)));
  }

  @FunctionalInterface
  public interface Flush {
    /** Commits the live image and returns the version as {@code NAME@V}. */
    String run(String live) throws IOException;
  }

  /** The whole library. Reading a live image's {@code user.intarsia.flush} runs {@code flush}. */
  public Node all(LiveImages liveImages, Flush flush) {
    Directory images = new ChangingDirectory(this::images);
    Place live = top.child("live");
    Directory disks = new ChangingDirectory(() -> live(live, liveImages, flush));
    Map<String, Node> nodes = new LinkedHashMap<>();
    nodes.put("images", new FolderNode(top.child("images"), () -> images));
    nodes.put("live", new FolderNode(live, () -> disks));
    return folder(top, nodes);
  }

  /** One file system; a null partition means the root file system. */
  public Node files(ImageReference image, @Nullable String partition) throws IOException {
    return root(trees.version(image), partition, top);
  }

  /** Attachments hold a VM's keys and passwords, so they need the same permission as its disks. */
  private static Node root(StoredVersion version, @Nullable String partition, Place place)
      throws IOException {
    FileTree tree = version.tree(partition);
    StoredNode root = new StoredNode(tree, tree.root(), place.number());
    return StoredFileSystems.ATTACHMENTS.equals(partition)
        ? new FolderNode(place.with(() -> place.access().get().closed()), root::directory)
        : root;
  }

  private static Node folder(Place place, Map<String, Node> nodes) {
    Directory directory = new FixedDirectory(nodes);
    return new FolderNode(place, () -> directory);
  }

  private Map<Thing, Maker> images() throws IOException {
    Map<Thing, Maker> there = new LinkedHashMap<>();
    for (ImageSummary image : library.list()) {
      String name = image.name();
      images.put(name, access(image.owner(), image.details().access().keySet()));
      Place place =
          top.child("images")
              .child(name)
              .with(() -> Objects.requireNonNull(images.get(name)))
              .at(image.created());
      there.put(
          new Thing(name, name),
          () -> {
            Directory versions = new ChangingDirectory(() -> versions(place, name));
            return new FolderNode(place, () -> versions);
          });
    }
    return there;
  }

  private Map<Thing, Maker> versions(Place image, String name) throws IOException {
    Map<Thing, Maker> there = new LinkedHashMap<>();
    List<VersionSummary> versions;
    try {
      versions = library.versions(name);
    } catch (NoSuchVersionException e) {
      return there; // the image was removed a moment ago
    }
    for (VersionSummary version : versions) {
      String number = Integer.toString(version.version());
      Place place = image.child(number).at(version.created());
      there.put(
          new Thing(number, version.id()),
          () -> new FolderNode(place, () -> version(place, name, version.version())));
    }
    return there;
  }

  private Directory version(Place place, String name, int number) throws IOException {
    ImageReference reference = new ImageReference(name, number);
    StoredVersion version = trees.version(reference);
    Map<String, Node> nodes = new LinkedHashMap<>();
    List<Long> sizes = version.diskSizes();
    for (int i = 0; i < sizes.size(); i++) {
      int disk = i;
      String file = sizes.size() == 1 ? "disk.raw" : "disk" + i + ".raw";
      nodes.put(
          file,
          new DiskNode(
              place.child(file), sizes.get(i), null, () -> library.openDisk(reference, disk)));
      if (!version.diskTargets().isEmpty()) {
        String alias = version.diskTargets().get(i) + ".raw";
        nodes.putIfAbsent(alias, new LinkNode(place.child(alias), file));
      }
    }
    nodes.put("files", trees(place.child("files"), version, version.partitions(), ""));
    if (!version.inFiles().isEmpty()) {
      nodes.put("inside", trees(place.child("inside"), version, version.inFiles(), ""));
    }
    return new FixedDirectory(nodes);
  }

  /** A version's trees, nested by the slashes in their names; {@code around} is "" or "dir/". */
  private static Node trees(Place place, StoredVersion version, List<String> names, String around)
      throws IOException {
    Map<String, Node> nodes = new LinkedHashMap<>();
    for (String name : names) {
      String rest = name.startsWith(around) ? name.substring(around.length()) : "";
      int slash = rest.indexOf('/');
      String first = slash < 0 ? rest : rest.substring(0, slash);
      if (!first.isEmpty() && !nodes.containsKey(first)) {
        Place below = place.child(first);
        nodes.put(
            first,
            slash < 0
                ? root(version, name, below)
                : trees(below, version, names, around + first + "/"));
      }
    }
    if (around.isEmpty()) {
      addTargetNames(place, version, names, nodes);
    }
    return folder(place, nodes);
  }

  /** Adds links such as {@code vdb/p1} for the partitions of a VM backup. */
  private static void addTargetNames(
      Place place, StoredVersion version, List<String> partitions, Map<String, Node> nodes)
      throws IOException {
    Map<String, Map<String, Node>> disks = new LinkedHashMap<>();
    for (String partition : partitions) {
      String alias = version.targetName(partition);
      if (alias != null) {
        String[] names = alias.split("/", 2);
        disks
            .computeIfAbsent(names[0], _ -> new LinkedHashMap<>())
            .put(names[1], new LinkNode(place.child(names[0]).child(names[1]), "../" + partition));
      }
    }
    disks.forEach((disk, links) -> nodes.putIfAbsent(disk, folder(place.child(disk), links)));
  }

  private Map<Thing, Maker> live(Place place, LiveImages images, Flush flush) throws IOException {
    Map<Thing, Maker> there = new LinkedHashMap<>();
    for (LiveRecord image : library.liveRecords().list()) {
      if (!image.isHere()) {
        continue;
      }
      String file = image.name() + ".raw";
      Access owner = access(image.owner(), Set.of());
      there.put(
          new Thing(file, image.virtualBytes()),
          () ->
              new DiskNode(
                  place.child(file).with(() -> owner),
                  image.virtualBytes(),
                  () -> flush.run(image.name()),
                  () -> images.open(image.name())));
    }
    return there;
  }
}
