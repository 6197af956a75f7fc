package io.intarsia.library.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The versions that were removed, or would be in a dry run.
 *
 * @param versions their numbers in ascending order
 * @param warnings for the user, such as a date that suggests a wrong clock
 * @param neededBases those of the versions that derived images need; each also has a warning
 */
public record RemoveResult(
    String image,
    List<Integer> versions,
    boolean dryRun,
    List<String> warnings,
    List<NeededBase> neededBases) {
  /** Returns a copy with the versions that derived images need, and a warning for each. */
  public RemoveResult withNeededBases(List<NeededBase> needed) {
    List<String> all = new ArrayList<>(warnings);
    needed.forEach(base -> all.add(base.warning(!dryRun)));
    return new RemoveResult(image, versions, dryRun, List.copyOf(all), needed);
  }
}
