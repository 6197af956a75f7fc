package io.intarsia.library.guest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.signature.Containers;
import io.intarsia.formats.partition.PartitionTypes;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ListingGap;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.view.LegacyGaps;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.NoteText;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.view.UnreadPlace.Reach;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what the file listings of a version do not cover. Every warning about that comes from
 * here. The cost does not depend on the number of files. Not thread-safe.
 */
public final class VersionCoverage {
  private static final Set<String> MEMBERS =
      Set.of(Containers.MD, Containers.LVM, PartitionTypes.LDM);

  private final VersionTree tree;
  private final StoredImage image;
  private final boolean recordsGaps;
  private boolean metDamage;

  VersionCoverage(VersionTree tree, StoredImage image, Fingerprint manifest) throws IOException {
    this.tree = tree;
    this.image = image;
    this.recordsGaps = ImageManifest.get(tree.reader()::readObject, manifest).recordsGaps();
  }

  /** Whether damage in the store has affected an answer, which a repair may then change. */
  public boolean metDamage() {
    return metDamage;
  }

  /** Everything that is missing or uncertain. */
  public List<UnreadPlace> all() throws IOException {
    List<UnreadPlace> all = ofAllPlaces();
    all.addAll(ofMounts(_ -> true));
    return all;
  }

  /** What may hide files at or below a path, or make those shown wrong. The path need not exist. */
  public List<UnreadPlace> of(PathReference path) throws IOException {
    String partition = path.partition();
    if (partition != null) {
      return ofPartition(partition, path);
    }
    GuestFileSystems.Root root = tree.fileSystems().systemRoot();
    if (root == null) {
      return all();
    }
    MountedPath file = tree.find(path, true);
    if (file == null || file.entry().type() == FileType.DIRECTORY || file.problem() != null) {
      // Not all mounts are in fstab, so every unread place is at least worth a notice.
      List<UnreadPlace> found = ofAllPlaces();
      List<String> reasons =
          file == null
              ? Stream.ofNullable(tree.whyMissing(path)).toList()
              : file.problems().stream().map(MountedPath.Problem::reason).toList();
      found.addAll(ofMounts(mount -> reasons.contains(mount.reason())));
      if (!found.isEmpty()) {
        PathReach reach = PathReach.of(tree, path, root.overlay());
        List<UnreadPlace> own = ofPlace(reach.partition(), null);
        found.replaceAll(place -> own.contains(place) ? place : place.limitedTo(reach.of(place)));
      }
      if (file != null && file.entry().type() != FileType.DIRECTORY) {
        tree.system().covering(file).forEach(mount -> found.add(describe(mount)));
      }
      return found;
    }
    List<UnreadPlace> found = ofPlace(file.fileSystem().partition(), file);
    if (root.overlay() != null) {
      found.addAll(ofPlace(root.overlay(), file));
    }
    found.addAll(unlisted(each -> each.kind() == Kind.UNCERTAIN_SYSTEM));
    return found;
  }

  private List<UnreadPlace> ofPartition(String given, PathReference path) throws IOException {
    String name =
        image.place(given) != null
            ? given
            : DiskNames.partition(tree.fileSystems().diskTargets(), given);
    StoredPlace place = image.place(name);
    return ofPlace(
        name, place == null || place.fileSystem() == null ? null : tree.find(path, true));
  }

  private List<UnreadPlace> ofAllPlaces() throws IOException {
    List<UnreadPlace> found = unlisted(_ -> true);
    for (StoredPlace place : image.places()) {
      found.addAll(ofListing(place, false));
    }
    return found;
  }

  /** What affects one place, and the given entry of it if there is one. */
  private List<UnreadPlace> ofPlace(String name, @Nullable MountedPath file) throws IOException {
    StoredPlace place = image.place(name);
    boolean isFile = file != null && file.entry().type() != FileType.DIRECTORY;
    List<UnreadPlace> found =
        unlisted(each ->
            each.isUnread()
                && (each.name().equals(name) || (place != null && mayMirror(each, place))));
    if (place != null) {
      found.addAll(ofListing(place, isFile));
    }
    if (isFile) {
      found.removeIf(each -> each.kind() == Kind.ABSENT_DATA); // reading such a file fails
    }
    return found;
  }

  /** Manifests do not list a mirror's members, so any unread member may be its diverged half. */
  private boolean mayMirror(UnreadPlace unread, StoredPlace volume) {
    StoredPlace member = image.place(unread.name());
    return member != null
        && member.signature() != null
        && MEMBERS.contains(member.signature())
        && (volume.type().contains("raid1") || volume.type().contains("mirrored"));
  }

  /** Selects from the places without a listing, and the doubts about which system boots. */
  private List<UnreadPlace> unlisted(Predicate<UnreadPlace> isWanted) throws IOException {
    return new ArrayList<>(tree.fileSystems().unread().stream().filter(isWanted).toList());
  }

  private List<UnreadPlace> ofMounts(Predicate<MountedPath.Problem> isWanted) throws IOException {
    if (tree.fileSystems().systemRoot() == null) {
      return List.of();
    }
    MountedSystem system = tree.system();
    metDamage |= system.metDamage();
    return system.unfollowed().stream().filter(isWanted).map(VersionCoverage::describe).toList();
  }

  /**
   * @param isFile whether the question concerns only one file, which is listed
   */
  private List<UnreadPlace> ofListing(StoredPlace place, boolean isFile) throws IOException {
    FileSystemManifest fs = place.fileSystem();
    if (fs == null) {
      return List.of();
    }
    String container = PartitionTypes.container(place.type());
    if (container != null) {
      String message =
          "%s belongs to a volume manager (%s), but an earlier release read it as a plain file system, so its files may be wrong; run 'intarsia reindex'"
              .formatted(place.name(), container);
      return List.of(new UnreadPlace(place.name(), Kind.PARTIAL, message));
    }
    List<ListingGap> gaps =
        fs.gaps() != null ? fs.gaps() : recordsGaps ? List.of() : legacyGaps(place, fs);
    return gaps.stream()
        .map(gap -> describe(place.name(), fs.type(), gap).limitedTo(reach(gap, isFile)))
        .toList();
  }

  private List<ListingGap> legacyGaps(StoredPlace place, FileSystemManifest fs) throws IOException {
    List<ListingGap> gaps = new ArrayList<>(LegacyGaps.decode(fs, place.problem()));
    try {
      ListingGap signature = LegacyGaps.secondSignature(tree.reader(), image, place);
      if (signature != null) {
        gaps.add(signature);
      }
    } catch (DamagedException
        | MissingChunkException
        | InvalidObjectException
        | LibraryException e) {
      metDamage = true;
    }
    return gaps;
  }

  private static UnreadPlace describe(MountedPath.Problem mount) {
    return UnreadPlace.ofMount(new String(mount.path(), StandardCharsets.UTF_8), mount.reason());
  }

  private static UnreadPlace describe(String place, String type, ListingGap gap) {
    String reason =
        switch (gap.cause()) {
          case READ_ERROR ->
              Objects.requireNonNull(NoteText.of(NoteText.withoutPlace(place, gap.detail())));
          case UNAPPLIED_CHANGES ->
              "its journal was not fully replayed"
                  + (type.equals("ntfs") ? " or Windows is hibernated" : "")
                  + ", so recent changes may be missing";
          case ABSENT_DATA -> "the data of some files is encrypted or stored elsewhere";
          case SECOND_SIGNATURE ->
              "it has the signatures of %1$s and %2$s; only %1$s was read, and it may be stale"
                  .formatted(type, gap.detail());
        };
    Kind kind = gap.cause() == ListingGap.Cause.ABSENT_DATA ? Kind.ABSENT_DATA : Kind.PARTIAL;
    return new UnreadPlace(place, kind, place + " was not examined completely: " + reason);
  }

  private static Reach reach(ListingGap gap, boolean isFile) {
    return switch (gap.cause()) {
      // Every backup of a running Windows has such a log, and its disk is exact.
      case UNAPPLIED_CHANGES -> Reach.NONE;
      case READ_ERROR -> isFile ? Reach.NONE : Reach.PATH;
      case ABSENT_DATA, SECOND_SIGNATURE -> Reach.PATH;
    };
  }
}
