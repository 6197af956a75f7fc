package io.intarsia.catalog;

/** A permanent identifier of a version. Both numbers start at 1 and are never reused. */
public record VersionId(long imageId, long number) {
  public VersionId {
    if (imageId < 1 || number < 1) {
      throw new IllegalArgumentException(
          "image ids and version numbers start at 1: " + imageId + ", " + number);
    }
  }
}
