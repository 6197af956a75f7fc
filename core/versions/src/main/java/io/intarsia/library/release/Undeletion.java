package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.record.VersionRecordCodec;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives an undeleted version the place that it had, unless another version has been released since.
 * The result does not depend on the order in which versions are undeleted.
 */
final class Undeletion {
  private final Catalog catalog;
  private final ReleaseStates states;
  private final Image image;
  private final Version version;

  /** The numbers of the image's versions, including the removed ones, oldest first. */
  private final List<Long> order;

  /** The version that was released last; null if that was simply the newest. */
  private @Nullable Long chosen;

  /** The version that a user has pinned since that release, if any. */
  private @Nullable Long pinned;

  Undeletion(Catalog catalog, ReleaseStates states, Image image, Version version)
      throws IOException {
    this.catalog = catalog;
    this.states = states;
    this.image = image;
    this.version = version;
    this.order =
        catalog.versions(image.id(), true).stream().map(each -> each.id().number()).toList();
    findLastRelease();
  }

  /** A removal ends the pin in the catalog, so only the records still have it. */
  private void findLastRelease() throws IOException {
    for (long number = catalog.lastRecord(); number > version.recordNumber(); number--) {
      byte[] payload = catalog.record(number);
      switch (payload == null ? null : VersionRecordCodec.decode(payload).change()) {
        case CatalogChange.VersionAdded added when added.id().imageId() == image.id() -> {
          long other = added.id().number();
          if (!isNewerThan(other) && !states.wasNeverReleased(image, other)) {
            return;
          }
        }
        case DefaultSet set when set.imageId() == image.id() -> {
          pinned = pinned != null || set.isAutomatic() ? pinned : set.number();
          if (set.isChoice()) {
            chosen = set.number();
            return;
          }
        }
        case null, default -> {}
      }
    }
  }

  /** Whether the image has gone back to an earlier version without recording that in this one. */
  boolean wasRolledBack() throws IOException {
    return states.wasReleased(version)
        && !states.isSuperseded(version.id())
        && chosen != null
        && isNewerThan(chosen);
  }

  /** The undelete with the pin that it needs. */
  List<CatalogChange> complete(CatalogChange undelete) throws IOException {
    long number = version.id().number();
    Long current = image.defaultVersion();
    boolean followsNewest =
        current == null || (image.chosenDefault() == null && isNewerThan(current));
    if (current != null && !replaces(current)) {
      return followsNewest
          ? List.of(ReleaseRules.automaticPin(image), undelete)
          : List.of(undelete);
    }
    boolean isManual = Objects.equals(pinned, number) || states.isPinnedByUser(image);
    return followsNewest && !isManual
        ? List.of(undelete)
        : List.of(undelete, new DefaultSet(image.id(), number, !isManual, true, List.of()));
  }

  /** Without any release, an image's name refers to its first version. */
  private boolean replaces(long number) throws IOException {
    Version current = Objects.requireNonNull(catalog.version(new VersionId(image.id(), number)));
    boolean isRelease = states.wasReleased(version) && !wasRolledBack();
    if (!states.wasReleased(current)) {
      return isRelease || !isNewerThan(number);
    }
    return isRelease && states.wasReleasedAfter(version, current, isNewerThan(number));
  }

  private boolean isNewerThan(long number) {
    return order.indexOf(version.id().number()) > order.indexOf(number);
  }
}
