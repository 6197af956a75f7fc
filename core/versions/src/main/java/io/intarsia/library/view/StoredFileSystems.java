package io.intarsia.library.view;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The indexed file systems of a stored version, and which of them a path without a partition refers
 * to.
 */
public final class StoredFileSystems {
  /** The partition name under which the attachments appear in paths. */
  public static final String ATTACHMENTS = "attachments";

  /** Where the composefs backend of bootc keeps its systems. */
  private static final byte[] COMPOSEFS = "/composefs/images".getBytes(StandardCharsets.UTF_8);

  private final ObjectSource objects;
  private final @Nullable ChunkReader reader;
  private final StoredImage image;
  private final List<Named> named = new ArrayList<>();

  /** File systems of partitions and volumes, except overlays and the disks of nested VMs. */
  private final List<Named> onDisks = new ArrayList<>();

  /** The file systems that are not in boot or recovery partitions. */
  private final List<Named> ordinary = new ArrayList<>();

  /** File systems on a partitioned disk inside a logical volume. */
  private final List<Named> nested = new ArrayList<>();

  /** Why other places have no indexed files, as a message suffix. */
  private final StringBuilder problems = new StringBuilder();

  private @Nullable Root root;
  private boolean searched;
  private @Nullable List<UnreadPlace> unreadPlaces;
  private volatile @Nullable List<String> targets;

  /** A file system and the name of its place in paths. */
  public record Named(String partition, FileSystemManifest fileSystem) {}

  /**
   * The root file system, and the root of its Linux system if it has one.
   *
   * @param overlay the place whose changes are merged into it, or null
   */
  public record Root(Named named, @Nullable SystemRoot system, @Nullable String overlay) {

    Root(Named named, @Nullable SystemRoot system) {
      this(named, system, null);
    }
  }

  /** Looks for the root by names alone. */
  public StoredFileSystems(ObjectSource objects, StoredImage image) {
    this(objects, null, image);
  }

  /** Looks for the root also by what {@code /etc/fstab} and the boot menu say. */
  public StoredFileSystems(ChunkReader reader, StoredImage image) {
    this(
        null,
        image.places().stream().anyMatch(RootOverlay::isLower) ? new MergedTree(reader) : reader,
        image);
  }

  private StoredFileSystems(
      @Nullable ObjectSource objects, @Nullable ChunkReader reader, StoredImage image) {
    this.objects = objects != null ? objects : Objects.requireNonNull(reader)::readObject;
    this.reader = reader;
    this.image = image;
    for (StoredPlace place : image.places()) {
      if (place.fileSystem() != null) {
        Named each = new Named(place.name(), place.fileSystem());
        named.add(each);
        if (place.type().matches(".*partition on (linear|striped|thin).*")) {
          nested.add(each);
        } else if (place.kind() != StoredPlace.Kind.FILE && !RootOverlay.isOverlay(place)) {
          onDisks.add(each);
          if (!UnreadPlaces.isBootPartition(place)) {
            ordinary.add(each);
          }
        }
      } else if (place.problem() != null) {
        problems
            .append("; ")
            .append(place.name())
            .append(": ")
            .append(NoteText.of(place.problem()));
      }
    }
    if (image.attachments() != null) {
      named.add(new Named(ATTACHMENTS, image.attachments()));
    }
  }

  /** All file systems, as they are stored. */
  public List<Named> all() {
    return List.copyOf(named);
  }

  /** Like {@link #all}, but with an overlay merged into the root file system. */
  public List<Named> merged() throws IOException {
    Root found = systemRoot();
    return found == null
        ? all()
        : named.stream()
            .filter(each -> !each.partition.equals(found.overlay))
            .map(each -> each.partition.equals(found.named.partition) ? found.named : each)
            .toList();
  }

  /** The reader for these trees. Unlike the store's, it has the directories of a merged root. */
  public ChunkReader reader() {
    return Objects.requireNonNull(reader);
  }

  /** Whether the root file system differs from its partition, because an overlay covers it. */
  public boolean hasOverlay() throws IOException {
    Root found = systemRoot();
    return found != null && found.overlay != null;
  }

  /** The places whose files are missing or uncertain. */
  public List<UnreadPlace> unread() throws IOException {
    List<UnreadPlace> all = new ArrayList<>(unreadPlaces());
    Root found = systemRoot();
    String doubt = found == null || found.system == null ? null : found.system.doubt();
    if (found != null && doubt != null) {
      String name = found.named.partition;
      all.add(
          new UnreadPlace(
              name,
              UnreadPlace.Kind.UNCERTAIN_SYSTEM,
              name + " may not show the system that boots: " + doubt));
    }
    return all;
  }

  private synchronized List<UnreadPlace> unreadPlaces() throws IOException {
    if (unreadPlaces == null) {
      unreadPlaces = new UnreadPlaces(objects, image).find();
    }
    return unreadPlaces;
  }

  /** The unread places that could be the root file system. */
  private List<String> possibleRoots() throws IOException {
    return unreadPlaces().stream()
        .filter(place -> place.kind() == UnreadPlace.Kind.POSSIBLE_ROOT)
        .map(UnreadPlace::name)
        .toList();
  }

  /** The libvirt targets of the disks, in their order; empty if the version is not a VM backup. */
  public List<String> diskTargets() throws IOException {
    List<String> known = targets;
    if (known == null) {
      known = reader == null ? List.of() : DiskNames.stored(reader, image);
      targets = known;
    }
    return known;
  }

  /**
   * The first that exists of these; a file system in a file is none of them:
   *
   * <ol>
   *   <li>one with Linux, but not a rescue system or copied files beside Windows;
   *   <li>the one with Windows;
   *   <li>the only one, or the only one in a partition that does more than start or rescue a
   *       system.
   * </ol>
   *
   * <p>Beside an unread place that could be the root, only a system in an ordinary partition or
   * volume counts.
   */
  public @Nullable Named root() throws IOException {
    Root found = systemRoot();
    return found == null ? null : found.named();
  }

  /** The root file system, with the directory that holds the system. */
  public synchronized @Nullable Root systemRoot() throws IOException {
    if (!searched) {
      root = findRoot();
      if (root != null && reader instanceof MergedTree tree) {
        root = new RootOverlay(tree, image).apply(root);
      }
      searched = true;
    }
    return root;
  }

  private @Nullable Root findRoot() throws IOException {
    Named windows = windows(ordinary);
    Root linux =
        linux(
            windows == null
                ? onDisks
                : ordinary.stream().filter(each -> !isWindowsType(each)).toList());
    if (linux != null && !ordinary.contains(linux.named) && !possibleRoots().isEmpty()) {
      linux = linux(ordinary);
    }
    if (linux != null) {
      return linux;
    }
    if (windows != null) {
      return new Root(windows, null);
    }
    return possibleRoots().isEmpty() ? guessRoot() : null;
  }

  private @Nullable Root guessRoot() throws IOException {
    Named windows = windows(onDisks);
    if (windows != null) {
      return new Root(windows, null);
    }
    List<Named> candidates = ordinary.isEmpty() ? onDisks : ordinary;
    if (candidates.size() != 1) {
      return linux(nested);
    }
    Named only = candidates.getFirst();
    if (TreePath.find(objects, only.fileSystem, COMPOSEFS, false) == null) {
      return new Root(only, null);
    }
    SystemRoot top = new SystemRoot(TreePath.top(only.fileSystem), Map.of());
    return new Root(
        only, top.withDoubt("that system is in a composefs image, which is not supported"));
  }

  private static boolean isWindowsType(Named candidate) {
    return MountedPath.ignoresCase(candidate.fileSystem());
  }

  /** The first candidate with the highest {@link WindowsScore} score. */
  private @Nullable Named windows(List<Named> candidates) throws IOException {
    Named best = null;
    int bestScore = 0;
    for (Named candidate : candidates) {
      int score =
          isWindowsType(candidate) ? WindowsScore.count(objects, candidate.fileSystem()) : 0;
      if (score > bestScore) {
        best = candidate;
        bestScore = score;
      }
    }
    return best;
  }

  /** The first with {@code /etc/os-release}, else the first with a system in a directory. */
  private @Nullable Root linux(List<Named> candidates) throws IOException {
    Root inside = null;
    for (Named candidate : candidates) {
      List<FileSystemManifest> others =
          onDisks.stream()
              .filter(each -> !each.partition.equals(candidate.partition))
              .map(Named::fileSystem)
              .toList();
      SystemRoot system =
          new SystemRootFinder(objects, reader, candidate.fileSystem(), others).find();
      if (system != null && !system.isInside()) {
        return new Root(candidate, system);
      }
      if (system != null && inside == null) {
        inside = new Root(candidate, system);
      }
    }
    return inside;
  }

  /** The file system of a partition, or the root one for null; errors list the available ones. */
  public Named require(@Nullable String partition) throws IOException {
    if (partition == null) {
      Named root = root();
      if (root != null) {
        return root;
      }
      throw new LibraryException(whyNoRoot() + problems);
    }
    Named found = find(partition);
    found = found != null ? found : find(DiskNames.partition(diskTargets(), partition));
    if (found != null) {
      return found;
    }
    throw new NotFoundException(
        "no supported file system was found on '"
            + partition
            + "'; this image has file systems on: "
            + names()
            + problems);
  }

  private String whyNoRoot() throws IOException {
    if (named.isEmpty()) {
      return "no supported file system was found in this image version";
    }
    return possibleRoots().isEmpty()
        ? "this version has several file systems but no recognizable root file system; specify one of "
            + names()
        : "the root file system may be in "
            + String.join(" or ", possibleRoots())
            + ", which could not be read; for other files, specify one of "
            + names();
  }

  private @Nullable Named find(String partition) {
    return named.stream().filter(each -> each.partition.equals(partition)).findFirst().orElse(null);
  }

  /** The name of a partition with its disk's target, as in {@code vdb/p1}; null if it has none. */
  public @Nullable String targetName(String partition) throws IOException {
    StoredPlace place = image.place(partition);
    if (place == null || place.kind() != StoredPlace.Kind.PARTITION || diskTargets().isEmpty()) {
      return null;
    }
    return diskTargets().get(place.disk()) + "/" + partition.substring(partition.indexOf('/') + 1);
  }

  private String names() throws IOException {
    List<String> names = new ArrayList<>();
    for (Named each : named) {
      String other = targetName(each.partition);
      names.add(other == null ? each.partition : each.partition + " (" + other + ")");
    }
    return names.isEmpty() ? "none" : String.join(", ", names);
  }
}
