package io.intarsia.library.checkin;

import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.view.NoteText;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a check-in recognized in one partition or volume.
 *
 * @param disk {@code d0} is the first
 * @param partition its name on that disk: {@code p1}; {@code p0} without a partition table
 * @param place the name used in paths, such as {@code d1/p1}
 * @param filesystem according to its signature
 * @param files regular files stored by content
 * @param problem why all or part of it was stored as raw blocks
 */
public record Understood(
    String disk,
    String partition,
    String place,
    @Nullable String filesystem,
    long files,
    @Nullable String problem) {

  /** Whether an image has neither a partition table nor a known signature. */
  public static boolean isNothing(List<Understood> places) {
    return places.stream().allMatch(each -> each.filesystem == null && each.partition.equals("p0"));
  }

  static List<Understood> of(List<RegionPlan> regions) {
    List<Understood> understood = new ArrayList<>();
    for (RegionPlan plan : regions) {
      DiskRegion region = plan.region();
      understood.add(
          new Understood(
              "d" + region.disk(),
              region instanceof DiskRegion.OfPartition at ? at.partition().name() : region.name(),
              region.name(),
              plan.signature(),
              plan.fileCount(),
              NoteText.of(NoteText.withoutPlace(region.name(), plan.problem()))));
    }
    return understood;
  }

  /**
   * Describes the places of a stored image.
   *
   * @param fileSystems the catalog's entries for its version
   */
  static List<Understood> of(StoredImage image, List<VersionFileSystem> fileSystems) {
    List<Understood> understood = new ArrayList<>();
    for (StoredPlace place : image.places()) {
      String partition =
          place.kind() == StoredPlace.Kind.PARTITION
              ? place.name().substring(DiskRegion.diskPrefix(place.disk()).length())
              : place.name();
      long files = 0;
      for (VersionFileSystem fs : fileSystems) {
        if (fs.disk() == place.disk() && fs.partition().equals(partition)) {
          files = fs.files();
        }
      }
      understood.add(
          new Understood(
              "d" + place.disk(),
              partition,
              place.name(),
              place.signature(),
              files,
              NoteText.of(place.problem())));
    }
    return understood;
  }
}
