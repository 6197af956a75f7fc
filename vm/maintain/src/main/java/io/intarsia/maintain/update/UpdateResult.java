package io.intarsia.maintain.update;

import io.intarsia.library.checkin.CheckInResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an update.
 *
 * @param pending sorted: {@code NAME VERSION} for each package to install, and {@code NAME removed}
 * @param keptBack the sorted names of packages whose update is prevented by a hold or a dependency
 * @param version null if nothing was pending, or if the caller declined
 */
public record UpdateResult(
    List<String> pending, List<String> keptBack, @Nullable CheckInResult version) {
  public UpdateResult {
    pending = List.copyOf(pending);
    keptBack = List.copyOf(keptBack);
  }
}
