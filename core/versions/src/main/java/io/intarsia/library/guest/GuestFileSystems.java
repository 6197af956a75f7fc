package io.intarsia.library.guest;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.view.NoteText;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlaces;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The indexed file systems of a stored version, and which of them a path without a partition refers
 * to.
 */
public final class GuestFileSystems {
  private final ObjectSource objects;
  private final @Nullable ChunkReader reader;
  private final StoredImage image;
  private final List<Named> named = new ArrayList<>();

  /** Why other places have no indexed files, as a message suffix. */
  private final StringBuilder problems = new StringBuilder();

  private final @Nullable GuestDisks disks;
  private @Nullable SystemChoice choice;
  private @Nullable List<UnreadPlace> unreadPlaces;

  /**
   * The root file system, and the root of its Linux system if it has one.
   *
   * @param overlay the place whose changes are merged into it, or null
   */
  public record Root(Named named, @Nullable SystemRoot system, @Nullable String overlay) {

    Root(Named named, @Nullable SystemRoot system) {
      this(named, system, null);
    }

    public String partition() {
      return named.partition();
    }

    /** The directory that the guest mounts as {@code /}; null for the top of the file system. */
    public @Nullable String directory() {
      return system == null || !system.isInside()
          ? null
          : new String(system.directory().path(), StandardCharsets.UTF_8);
    }
  }

  /** Looks for the root by names alone. */
  public GuestFileSystems(ObjectSource objects, StoredImage image) {
    this(objects, null, image);
  }

  /** Looks for the root also by what {@code /etc/fstab} and the boot menu say. */
  public GuestFileSystems(ChunkReader reader, StoredImage image) {
    this(
        null,
        image.places().stream().anyMatch(RootOverlay::isLower) ? new MergedTree(reader) : reader,
        image);
  }

  private GuestFileSystems(
      @Nullable ObjectSource objects, @Nullable ChunkReader reader, StoredImage image) {
    this.objects = objects != null ? objects : Objects.requireNonNull(reader)::readObject;
    this.reader = reader;
    this.image = image;
    this.disks = reader == null ? null : new GuestDisks(reader, image);
    for (StoredPlace place : image.places()) {
      if (place.fileSystem() != null) {
        named.add(new Named(place.name(), place.fileSystem()));
      } else if (place.problem() != null) {
        problems
            .append("; ")
            .append(place.name())
            .append(": ")
            .append(NoteText.of(place.problem()));
      }
    }
    if (image.attachments() != null) {
      named.add(new Named(StoredFileSystems.ATTACHMENTS, image.attachments()));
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
            .filter(each -> !each.partition().equals(found.overlay))
            .map(each -> each.partition().equals(found.named.partition()) ? found.named : each)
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
    String whyUncertain = systems().whyUncertain();
    if (found != null && whyUncertain != null) {
      all.add(new UnreadPlace(found.partition(), UnreadPlace.Kind.UNCERTAIN_SYSTEM, whyUncertain));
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
  List<String> possibleRoots() throws IOException {
    return unreadPlaces().stream()
        .filter(place -> place.kind() == UnreadPlace.Kind.POSSIBLE_ROOT)
        .map(UnreadPlace::name)
        .toList();
  }

  /** The libvirt targets of the disks, in their order; empty if the version is not a VM backup. */
  public List<String> diskTargets() throws IOException {
    return disks == null ? List.of() : disks.targets();
  }

  GuestDisks disks() {
    return Objects.requireNonNull(disks);
  }

  /** Resolves the entries of the system whose root is in a given partition or volume. */
  public FstabDevices devices(String root, List<Fstab.Line> fstab) {
    return new FstabDevices(image, disks(), Objects.requireNonNull(image.place(root)), fstab);
  }

  /** The root file system of the system that boots; never a file system in a file. */
  public @Nullable Named root() throws IOException {
    Root found = systemRoot();
    return found == null ? null : found.named();
  }

  /** The root file system, with the directory that holds the system. */
  public @Nullable Root systemRoot() throws IOException {
    return systems().root();
  }

  /** All systems, and which of them boots. */
  public synchronized SystemChoice systems() throws IOException {
    if (choice == null) {
      SystemChoice found = new SystemFinder(objects, reader, image, this).find();
      List<Root> systems = new ArrayList<>(found.systems());
      if (!systems.isEmpty() && reader instanceof MergedTree tree) {
        systems.set(0, new RootOverlay(tree, image).apply(systems.getFirst()));
      }
      choice = new SystemChoice(List.copyOf(systems), found.candidates(), found.cause());
    }
    return choice;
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
    return named.stream()
        .filter(each -> each.partition().equals(partition))
        .findFirst()
        .orElse(null);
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
      String other = targetName(each.partition());
      names.add(other == null ? each.partition() : each.partition() + " (" + other + ")");
    }
    return names.isEmpty() ? "none" : String.join(", ", names);
  }
}
