package io.intarsia.library.transfer;

import io.intarsia.bytes.text.NameList;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replicates all images of a store, with their details, to another store. Images that exist only at
 * the destination are kept. A repeated run sends only the differences.
 *
 * @param from the sender
 * @param to the receiver, opened for an administrator
 * @param refused told when the receiver accepts versions but not details; null to fail instead
 */
public record PushAll(
    Transfer from, Transfer to, Progress progress, @Nullable Runnable refused, RateLimit limit) {
  /** Notified of each transferred version. */
  @FunctionalInterface
  public interface Listener {
    void sent(PushResult result);
  }

  private record Pending(ReplicatedImage image, ReplicatedImage.Entry version) {}

  /**
   * Sends all versions in the order in which they were added.
   *
   * @return the images whose owner, permissions and description were changed at the destination and
   *     were kept
   */
  public List<String> run(Listener listener) throws IOException {
    Map<String, ReplicatedImage> atDestination = atDestination();
    // OpenStack records are copied only between local stores.
    List<ReplicatedImage> images =
        from instanceof LocalTransfer local && to instanceof LocalTransfer
            ? local.imagesWithAllGrants()
            : from.images();
    requireNoNameConflict(images, atDestination);
    List<Pending> missing = new ArrayList<>();
    boolean isChanged = false;
    for (ReplicatedImage image : images) {
      ReplicatedImage other = atDestination.get(image.name());
      Set<Instant> known = other == null ? Set.of() : created(other);
      Set<Instant> damaged = other == null ? Set.of() : damaged(other);
      boolean isComplete = true;
      for (ReplicatedImage.Entry version : image.versions()) {
        if (!known.contains(version.created())
            || (damaged.contains(version.created()) && !version.damaged())) {
          missing.add(new Pending(image, version));
          isComplete = false;
        }
      }
      if (other != null && image.chosenDefault() == null && other.chosenDefault() != null) {
        adopt(
            image.unlocked().withoutVersions(),
            false); // or new releases would arrive as candidates
        isChanged = true;
      } else if (other != null && other.locked() && !isComplete) {
        adopt(other.unlocked().withoutVersions(), false);
      }
    }
    missing.sort(Comparator.comparingLong(each -> each.version.order()));
    Set<String> createdImages = new HashSet<>();
    for (Pending next : missing) {
      String name = next.image.name();
      ImageReference version = new ImageReference(name, next.version.number());
      listener.sent(new PushVersion(from, to, progress, limit).runAlone(version));
      if (!atDestination.containsKey(name) && createdImages.add(name)) {
        adopt(next.image.unlocked().withoutVersions(), true);
      }
    }
    isChanged |= !missing.isEmpty();
    Map<String, ReplicatedImage> copies = isChanged ? atDestination() : atDestination;
    List<ReplicatedImage> differing = withOtherDetails(images, copies);
    List<String> kept = sendDetails(differing);
    sendStatuses(images, differing.size() == kept.size() ? copies : atDestination());
    for (ReplicatedImage image : images) {
      new PushVersion(from, to, progress, limit).sendOptions(image.name(), image.options());
    }
    return kept;
  }

  /**
   * Sends the versions again whose status has changed since they arrived. No data is transferred.
   */
  private void sendStatuses(List<ReplicatedImage> images, Map<String, ReplicatedImage> copies)
      throws IOException {
    for (ReplicatedImage image : images) {
      ReplicatedImage copy = copies.get(image.name());
      if (copy == null || copy.locked()) {
        continue;
      }
      Map<Instant, @Nullable VersionStatus> known = new HashMap<>();
      copy.versions().forEach(each -> known.put(each.created(), each.status()));
      for (ReplicatedImage.Entry version : image.versions()) {
        VersionStatus own = version.status();
        VersionStatus other = known.get(version.created());
        if (own != null && other != null && !own.newerThan(other).equals(VersionStatus.NONE)) {
          new PushVersion(from, to, progress, limit)
              .runAlone(new ImageReference(image.name(), version.number()));
        }
      }
    }
  }

  private List<String> sendDetails(List<ReplicatedImage> images) throws IOException {
    List<String> kept = new ArrayList<>();
    for (ReplicatedImage image : images) {
      if (!adopt(image.withoutVersions(), false)) {
        kept.add(image.name());
      }
    }
    return kept;
  }

  private List<ReplicatedImage> withOtherDetails(
      List<ReplicatedImage> images, Map<String, ReplicatedImage> copies) {
    List<ReplicatedImage> differing = new ArrayList<>();
    for (ReplicatedImage image : images) {
      ReplicatedImage copy = copies.get(image.name());
      if (copy != null) {
        compareOrder(image, copy);
      }
      if (copy == null || !image.withoutVersions().equals(copy.withoutVersions())) {
        differing.add(image);
      }
    }
    return differing;
  }

  /** A transfer never reorders versions, since either store may be the one that is wrong. */
  private void compareOrder(ReplicatedImage source, ReplicatedImage copy) {
    List<ReplicatedImage.Entry> originals = common(source, copy);
    List<ReplicatedImage.Entry> copies = common(copy, source);
    if (!originals.isEmpty() && !originals.getLast().created().equals(copies.getLast().created())) {
      progress.note(
          "the stores disagree on the newest version that both have: %1$s@%2$d at the source, but %1$s@%3$d at the destination; check both before you restore or remove versions"
              .formatted(source.name(), originals.getLast().number(), copies.getLast().number()));
    }
  }

  private static List<ReplicatedImage.Entry> common(ReplicatedImage image, ReplicatedImage other) {
    Set<Instant> known = created(other);
    return image.versions().stream().filter(each -> known.contains(each.created())).toList();
  }

  private boolean adopt(ReplicatedImage image, boolean isNew) throws IOException {
    try {
      return to.adopt(image, isNew);
    } catch (NotAllowedException e) {
      if (refused == null) {
        throw e;
      }
      refused.run();
      return true;
    }
  }

  private Map<String, ReplicatedImage> atDestination() throws IOException {
    Map<String, ReplicatedImage> atDestination = new HashMap<>();
    to.images().forEach(image -> atDestination.put(image.name(), image));
    return atDestination;
  }

  /** The versions that are sent again to repair them. */
  private static Set<Instant> damaged(ReplicatedImage image) {
    return image.versions().stream()
        .filter(ReplicatedImage.Entry::damaged)
        .map(ReplicatedImage.Entry::created)
        .collect(Collectors.toSet());
  }

  private static Set<Instant> created(ReplicatedImage image) {
    return image.versions().stream()
        .map(ReplicatedImage.Entry::created)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Checks, before anything is sent, that no name refers to a different image at the destination.
   */
  private static void requireNoNameConflict(
      List<ReplicatedImage> images, Map<String, ReplicatedImage> atDestination)
      throws LibraryException {
    List<String> conflicts = new ArrayList<>();
    for (ReplicatedImage image : images) {
      ReplicatedImage other = atDestination.get(image.name());
      if (other != null && created(image).stream().noneMatch(created(other)::contains)) {
        conflicts.add("'" + image.name() + "'");
      }
    }
    if (!conflicts.isEmpty()) {
      throw new LibraryException(
          "the destination already has "
              + (conflicts.size() == 1
                  ? "a different image with the same name"
                  : "different images with the same names")
              + ": "
              + NameList.of(conflicts, ", ").inMessage("run 'intarsia list' in both stores")
              + "; rename the images in either store, or push individual versions with --as NAME");
    }
  }
}
