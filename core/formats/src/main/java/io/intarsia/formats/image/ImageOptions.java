package io.intarsia.formats.image;

/** How to unpack compressed images, and whether to verify an appliance's manifest. */
public record ImageOptions(Unpacking unpacking, boolean checksManifests) {
  /** Nothing is unpacked, all is checked. */
  public static final ImageOptions PLAIN = new ImageOptions(Unpacking.none(), true);
}
