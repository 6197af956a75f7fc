package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * What happens if a user makes a version the default.
 *
 * @param imageId tells the image from another that takes its name
 * @param status the version's
 * @param from the number of the present default version
 * @param withdrawn the numbers of the newer releases, which are rolled back. Releasing a candidate
 *     withdraws none
 * @param pins false if it undoes a rollback, and with it the pin that the rollback has set
 */
public record DefaultChange(
    long imageId,
    ImageReference version,
    VersionStatus status,
    int from,
    List<Integer> withdrawn,
    boolean pins) {

  public static DefaultChange of(Catalog catalog, Image image, Version chosen) throws IOException {
    ReleaseStates states = new ReleaseStates(catalog);
    VersionStatus status = states.status(image, chosen);
    boolean undoesRollback = status.state() == ReleaseState.WITHDRAWN;
    for (Version newer : catalog.versions(image.id(), false).reversed()) {
      if (newer.id().equals(chosen.id())) {
        break;
      }
      undoesRollback &= states.status(image, newer).state().wasNeverReleased();
    }
    List<Version> withdrawn =
        status.state().wasNeverReleased() ? List.of() : states.replacedBy(image, chosen);
    return new DefaultChange(
        image.id(),
        new ImageReference(image.name(), (int) chosen.id().number()),
        status,
        Objects.requireNonNull(image.defaultVersion()).intValue(),
        withdrawn.stream().filter(Version::present).map(each -> (int) each.id().number()).toList(),
        !undoesRollback || wasPinnedBeforeRollback(catalog, chosen));
  }

  /** Finds the last record that made this version, or a later one, the default. */
  private static boolean wasPinnedBeforeRollback(Catalog catalog, Version version)
      throws IOException {
    for (long number = catalog.lastRecord(); number > version.recordNumber(); number--) {
      byte[] payload = catalog.record(number);
      if (payload != null
          && VersionRecordCodec.decode(payload).change() instanceof CatalogChange.DefaultSet set
          && set.imageId() == version.id().imageId()) {
        Long pin = set.number();
        if (pin == null || pin >= version.id().number()) {
          return pin != null && !set.isAutomatic();
        }
      }
    }
    return false;
  }

  public boolean isRollback() {
    return !withdrawn.isEmpty();
  }
}
