package io.intarsia.library.checkin.plan;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Determines which files a plan need not list because a stored version already has them. */
@FunctionalInterface
public interface Keeping {

  /**
   * What is kept.
   *
   * @param files of each place, null where all of them are to be listed
   * @param renewed where the disk is mapped anew
   */
  record Kept(List<@Nullable KeptFiles> files, Renewed renewed) {}

  /**
   * Compares the places of a disk with those of the stored one.
   *
   * @return null when all is to be planned
   */
  @Nullable Kept of(List<PlacePlan> places) throws IOException;
}
