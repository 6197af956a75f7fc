package io.intarsia.library.transfer;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.OrderLabels;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.status.ImageOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An image with all its details.
 *
 * @param chosenDefault the check-in time of the default version, whose number may differ between
 *     stores; null unless a user has pinned it
 * @param lock the lock holder, or null
 * @param access permissions by user, and by group prefixed with {@code @}
 * @param hasOnlyDefaultAccess whether the entry for {@code @everybody} comes from the setting
 *     {@code access.default} alone, so that it does not make the image public in OpenStack
 * @param options those of {@code patch}; null if none were ever saved. They are not a detail
 */
public record ReplicatedImage(
    String name,
    String owner,
    List<Entry> versions,
    @Nullable Instant chosenDefault,
    boolean locked,
    @Nullable ImageLock lock,
    @Nullable String description,
    Map<String, String> labels,
    Map<String, AccessRight> access,
    boolean hasOnlyDefaultAccess,
    @Nullable ImageOptions options) {
  public ReplicatedImage {
    versions = List.copyOf(versions);
    // The order of versions is each store's own, so no sender may set it.
    labels =
        labels.entrySet().stream()
            .filter(label -> !OrderLabels.isKey(label.getKey()))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    access = Map.copyOf(access);
  }

  /**
   * A version of an image.
   *
   * @param order increases with each version added to the store
   * @param damaged whether it is known to have lost data
   * @param status null if the store records none
   */
  public record Entry(
      int number, Instant created, long order, boolean damaged, @Nullable VersionStatus status) {}

  /** A copy without the lock, so that it accepts new versions. */
  ReplicatedImage unlocked() {
    return new ReplicatedImage(
        name,
        owner,
        versions,
        chosenDefault,
        false,
        null,
        description,
        labels,
        access,
        hasOnlyDefaultAccess,
        options);
  }

  /** A copy with a different owner. */
  ReplicatedImage ownedBy(String other) {
    return new ReplicatedImage(
        name,
        other,
        versions,
        chosenDefault,
        locked,
        lock,
        description,
        labels,
        access,
        hasOnlyDefaultAccess,
        options);
  }

  /** Whether the owner is its only detail. */
  boolean isBare() {
    return chosenDefault == null
        && !locked
        && description == null
        && labels.isEmpty()
        && access.isEmpty();
  }

  /** A copy with only the image's details. */
  ReplicatedImage withoutVersions() {
    return new ReplicatedImage(
        name,
        owner,
        List.of(),
        chosenDefault,
        locked,
        lock,
        description,
        labels,
        access,
        hasOnlyDefaultAccess,
        null);
  }
}
