package io.intarsia.fuse.library;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.catalog.AccessRight;
import io.intarsia.fuse.node.ChangingDirectory;
import io.intarsia.fuse.node.ChangingDirectory.EntryKey;
import io.intarsia.fuse.node.ChangingDirectory.NodeFactory;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.library.LibraryServices;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Builds the directory tree of a mounted library. */
public final class LibraryFolder {
  private final LibraryServices library;
  private final OpenTrees trees;
  private final NodeContext top;
  private final IoConsumer<ImageReference> entered;
  private final Set<ImageReference> everEntered = ConcurrentHashMap.newKeySet();

  /** The users who alone decide whether the files of their images are public. */
  private final Set<String> administrators;

  private final Map<Rights, Access> known = new ConcurrentHashMap<>();
  private final Map<String, Access> images = new ConcurrentHashMap<>();

  /** The access to each image's candidates and rejected versions. */
  private final Map<String, Access> unreleased = new ConcurrentHashMap<>();

  /** The owner and the readers of an image, according to the library. */
  private record Rights(String owner, Set<String> subjects) {}

  /**
   * The mounting user, {@code uid}, owns whatever has no other owner.
   *
   * @param entered is told once of each version whose files are read through {@link #all}
   */
  public LibraryFolder(
      LibraryServices library,
      OpenTrees trees,
      IoConsumer<ImageReference> entered,
      long uid,
      long gid)
      throws IOException {
    this.library = library;
    this.entered = entered;
    this.trees = trees;
    Access mounter = Access.ofMounter(uid, gid);
    this.top = new NodeContext(PathNumber.ROOT, () -> mounter, System.currentTimeMillis() / 1000);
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
  public FuseNode all(LiveImages liveImages, Flush flush) {
    Directory images = new ChangingDirectory(this::images);
    NodeContext live = top.child("live");
    Directory disks = new ChangingDirectory(() -> live(live, liveImages, flush));
    Map<String, FuseNode> nodes = new LinkedHashMap<>();
    nodes.put("images", new FolderNode(top.child("images"), () -> images));
    nodes.put("live", new FolderNode(live, () -> disks));
    return folder(top, nodes);
  }

  /** One file system; a null partition means the root file system. */
  public FuseNode files(ImageReference image, @Nullable String partition) throws IOException {
    return root(trees.version(image), partition, top);
  }

  /** Attachments hold a VM's keys and passwords, so they need the same permission as its disks. */
  private static FuseNode root(
      StoredVersion version, @Nullable String partition, NodeContext context) throws IOException {
    FileTree tree = version.tree(partition);
    StoredNode root = new StoredNode(tree, tree.root(), context.number());
    return StoredFileSystems.ATTACHMENTS.equals(partition)
        ? new FolderNode(context.with(() -> context.access().get().closed()), root::directory)
        : root;
  }

  private static FuseNode folder(NodeContext context, Map<String, FuseNode> nodes) {
    Directory directory = new FixedDirectory(nodes);
    return new FolderNode(context, () -> directory);
  }

  private Map<EntryKey, NodeFactory> images() throws IOException {
    Map<EntryKey, NodeFactory> entries = new LinkedHashMap<>();
    List<ImageSummary> all = library.list();
    Map<String, Set<String>> readers = trees.readers();
    for (ImageSummary image : all) {
      String name = image.name();
      Set<String> subjects = readers.getOrDefault(name, Set.of());
      images.put(name, access(image.owner(), subjects));
      unreleased.put(name, access(image.owner(), writers(image, subjects)).closed());
      NodeContext context =
          top.child("images")
              .child(name)
              .with(() -> Objects.requireNonNull(images.get(name)))
              .at(image.created());
      entries.put(
          new EntryKey(name, name),
          () -> {
            Directory versions = new ChangingDirectory(() -> versions(context, name));
            return new FolderNode(context, () -> versions);
          });
    }
    return entries;
  }

  private static Set<String> writers(ImageSummary image, Set<String> readers) {
    Set<String> writers = new HashSet<>(readers);
    Map<String, AccessRight> grants = image.details().access();
    writers.removeIf(each -> grants.getOrDefault(each, AccessRight.READ) == AccessRight.READ);
    return writers;
  }

  private Map<EntryKey, NodeFactory> versions(NodeContext image, String name) throws IOException {
    Map<EntryKey, NodeFactory> entries = new LinkedHashMap<>();
    List<VersionSummary> versions;
    try {
      versions = library.versions(name);
    } catch (NoSuchVersionException e) {
      return entries; // the image was removed a moment ago
    }
    for (VersionSummary version : versions) {
      String number = Integer.toString(version.version());
      boolean isHeld = version.status().state().wasNeverReleased();
      Map<String, Access> access = isHeld ? unreleased : images;
      NodeContext context =
          image
              .child(number)
              .with(() -> Objects.requireNonNull(access.get(name)))
              .at(version.created());
      entries.put(
          new EntryKey(number, List.of(version.id(), isHeld)),
          () -> new FolderNode(context, () -> version(context, name, version.version())));
    }
    return entries;
  }

  private Directory version(NodeContext context, String name, int number) throws IOException {
    ImageReference reference = new ImageReference(name, number);
    StoredVersion version = trees.version(reference);
    Map<String, FuseNode> nodes = new LinkedHashMap<>();
    List<Long> sizes = version.diskSizes();
    for (int i = 0; i < sizes.size(); i++) {
      int disk = i;
      String file = sizes.size() == 1 ? "disk.raw" : "disk" + i + ".raw";
      nodes.put(
          file,
          new DiskNode(
              context.child(file), sizes.get(i), null, () -> library.openDisk(reference, disk)));
      if (!version.diskTargets().isEmpty()) {
        String alias = version.diskTargets().get(i) + ".raw";
        nodes.putIfAbsent(alias, new LinkNode(context.child(alias), file));
      }
    }
    NodeContext files = context.child("files");
    FuseNode partitions = trees(files, version, version.partitions(), "");
    nodes.put("files", new FolderNode(files, () -> enter(reference, partitions)));
    if (!version.inFiles().isEmpty()) {
      nodes.put("inside", trees(context.child("inside"), version, version.inFiles(), ""));
    }
    return new FixedDirectory(nodes);
  }

  private Directory enter(ImageReference version, FuseNode files) throws IOException {
    if (everEntered.add(version)) {
      entered.accept(version);
    }
    return files.directory();
  }

  /** A version's trees, nested by the slashes in their names; {@code prefix} is "" or "dir/". */
  private static FuseNode trees(
      NodeContext context, StoredVersion version, List<String> names, String prefix)
      throws IOException {
    Map<String, FuseNode> nodes = new LinkedHashMap<>();
    for (String name : names) {
      String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
      int slash = rest.indexOf('/');
      String first = slash < 0 ? rest : rest.substring(0, slash);
      if (!first.isEmpty() && !nodes.containsKey(first)) {
        NodeContext below = context.child(first);
        nodes.put(
            first,
            slash < 0
                ? root(version, name, below)
                : trees(below, version, names, prefix + first + "/"));
      }
    }
    if (prefix.isEmpty()) {
      addTargetNames(context, version, names, nodes);
    }
    return folder(context, nodes);
  }

  /** Adds links such as {@code vdb/p1} for the partitions of a VM backup. */
  private static void addTargetNames(
      NodeContext context,
      StoredVersion version,
      List<String> partitions,
      Map<String, FuseNode> nodes)
      throws IOException {
    Map<String, Map<String, FuseNode>> disks = new LinkedHashMap<>();
    for (String partition : partitions) {
      String alias = version.targetName(partition);
      if (alias != null) {
        String[] names = alias.split("/", 2);
        disks
            .computeIfAbsent(names[0], _ -> new LinkedHashMap<>())
            .put(
                names[1], new LinkNode(context.child(names[0]).child(names[1]), "../" + partition));
      }
    }
    disks.forEach((disk, links) -> nodes.putIfAbsent(disk, folder(context.child(disk), links)));
  }

  private Map<EntryKey, NodeFactory> live(NodeContext context, LiveImages images, Flush flush)
      throws IOException {
    Map<EntryKey, NodeFactory> entries = new LinkedHashMap<>();
    for (LiveRecord image : library.liveRecords().list()) {
      if (!image.isHere()) {
        continue;
      }
      String file = image.name() + ".raw";
      Access owner = access(image.owner(), Set.of());
      entries.put(
          new EntryKey(file, image.virtualBytes()),
          () ->
              new DiskNode(
                  context.child(file).with(() -> owner),
                  image.virtualBytes(),
                  () -> flush.run(image.name()),
                  () -> images.open(image.name())));
    }
    return entries;
  }
}
