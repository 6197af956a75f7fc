package io.intarsia.maintain.update;

import io.intarsia.catalog.Omission;
import io.intarsia.library.checkin.CheckInResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an update.
 *
 * @param pending sorted: {@code NAME VERSION} for each package to install, and {@code NAME removed}
 * @param omissions what is not updated, apart from the packages that the user holds or locks
 * @param version null if nothing was pending, or if the caller declined
 */
public record UpdateResult(
    List<String> pending, List<Omission> omissions, @Nullable CheckInResult version) {
  public UpdateResult {
    pending = List.copyOf(pending);
    omissions = Omission.bounded(omissions);
  }
}
