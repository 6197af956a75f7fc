package io.intarsia.library.search;

import java.util.List;

/**
 * What a search found, with each path once.
 *
 * @param best by rank, then those that most versions have, then short ones, then by their bytes
 * @param total how many paths were found
 * @param searched how many versions the search was about
 * @param unread for a search for words: how many of these have text that was not read yet
 */
public record RankedPaths(List<Found> best, int total, int searched, int unread) {
  public RankedPaths {
    best = List.copyOf(best);
  }

  /**
   * A path.
   *
   * @param first the file in the first version that has it, by the names of the images
   * @param versions how many versions have it
   */
  public record Found(SearchHit first, int versions) {}
}
