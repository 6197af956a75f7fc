package io.intarsia.server.glance;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An image of the Image API, and the one of the library that has its data. Owner and access list
 * are those of the library, where it knows the image.
 *
 * @param stored null while there is none
 * @param isSaved whether the Image API keeps something of it; else it was checked in by other ways
 */
record FoundImage(GlanceImage image, @Nullable ImageSummary stored, boolean isSaved) {
  FoundImage {
    image = image.as(stored);
  }

  /** The user of the library who owns the image. */
  String owner() throws GlanceException {
    return stored == null ? Projects.user(image.text("owner")) : stored.owner();
  }

  /** Whether a user has a right to the image, by the rules of the library. */
  boolean allows(Principal user, AccessRight needed) throws GlanceException {
    return new ImageRights(user).has(needed, storedName(), owner(), details());
  }

  /** Whether a user may give the image its data. */
  boolean allowsData(Principal user) throws GlanceException {
    return new ImageRights(user).mayAdd(storedName(), owner(), details());
  }

  /** Empty for one without data: no token is for that alone. */
  private String storedName() {
    return stored == null ? "" : stored.name();
  }

  private ImageDetails details() throws GlanceException {
    return stored == null
        ? new ImageDetails(access(image), null, Map.of(), null)
        : stored.details();
  }

  /** The access list that visibility and members mean. */
  static Map<String, AccessRight> access(GlanceImage image) throws GlanceException {
    Map<String, AccessRight> access = new TreeMap<>();
    switch (image.visibility()) {
      case "public", "community" -> access.put(ImageRights.EVERYBODY, AccessRight.READ);
      case "shared" -> {
        for (String member : image.members().keySet()) {
          access.put(Projects.user(member), AccessRight.READ);
        }
      }
      default -> {}
    }
    return access;
  }

  /** The version that has the data. */
  ImageReference version() throws GlanceException {
    if (stored == null) {
      throw GlanceException.missing("image " + image.id() + " has no data");
    }
    return new ImageReference(stored.name(), image.version());
  }

  /** As clients see it. */
  Map<String, @Nullable Object> document() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(image.properties());
    String self = "/v2/images/" + image.id();
    document.put("self", self);
    document.put("file", self + "/file");
    document.put("schema", "/v2/schemas/image");
    return document;
  }
}
