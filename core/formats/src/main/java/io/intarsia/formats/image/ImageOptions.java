package io.intarsia.formats.image;

/**
 * How images are opened.
 *
 * @param unpacking takes what is compressed
 * @param checksManifests whether the files of an appliance must have the digests of its manifest
 */
public record ImageOptions(Unpacking unpacking, boolean checksManifests) {
  /** Nothing is unpacked, all is checked. */
  public static final ImageOptions PLAIN = new ImageOptions(Unpacking.none(), true);
}
