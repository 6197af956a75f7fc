package io.intarsia.library.history;

import io.intarsia.catalog.ImageDetails;
import java.util.List;

/**
 * A line of {@code list}.
 *
 * @param defaultVersion what the bare name means
 * @param virtualBytes size of the default version's disk
 * @param created RFC 3339, of the default version
 * @param damagedVersions those of which the last verification or repair found something lost,
 *     ascending
 * @param details who may use the image, and what people say of it
 * @param id stays when the image is renamed, and no other image of the store ever has it; 0 if it
 *     is not known
 */
public record ImageSummary(
    String name,
    String owner,
    int versions,
    int defaultVersion,
    long virtualBytes,
    String created,
    boolean locked,
    List<Integer> damagedVersions,
    ImageDetails details,
    long id) {

  /** An image whose id is not known. */
  public ImageSummary(
      String name,
      String owner,
      int versions,
      int defaultVersion,
      long virtualBytes,
      String created,
      boolean locked,
      List<Integer> damagedVersions,
      ImageDetails details) {
    this(
        name,
        owner,
        versions,
        defaultVersion,
        virtualBytes,
        created,
        locked,
        damagedVersions,
        details,
        0);
  }

  /** An image of which nothing is said. */
  public ImageSummary(
      String name,
      String owner,
      int versions,
      int defaultVersion,
      long virtualBytes,
      String created,
      boolean locked,
      List<Integer> damagedVersions) {
    this(
        name,
        owner,
        versions,
        defaultVersion,
        virtualBytes,
        created,
        locked,
        damagedVersions,
        ImageDetails.NONE);
  }
}
