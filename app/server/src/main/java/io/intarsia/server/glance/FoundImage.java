package io.intarsia.server.glance;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.cloud.Visibility;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An Image API image with the library image and version that hold its data.
 *
 * @param stored null, like {@code data}, until it has data
 */
record FoundImage(GlanceImage image, @Nullable Image stored, @Nullable Version data) {
  FoundImage(CloudImage found) {
    this(found.image(), found.stored(), found.version());
  }

  /** An image without data. */
  FoundImage(GlanceImage image) {
    this(image, null, null);
  }

  FoundImage showing(Map<String, Object> properties) {
    return new FoundImage(image.showing(properties), stored, data);
  }

  /** The library user who owns the image. */
  String owner() {
    return ProjectNames.user(image.text("owner"));
  }

  /** Whether a user has a permission on the image, by the library's rules. */
  boolean allows(Principal user, AccessRight needed) {
    return new ImagePermissions(user).has(needed, storedName(), owner(), details());
  }

  /** Whether a user may upload the image's data. */
  boolean allowsData(Principal user) {
    return new ImagePermissions(user).mayAdd(storedName(), owner(), details());
  }

  /** Empty for an image without data, so that no image-limited token matches it. */
  private String storedName() {
    return stored == null ? "" : stored.name();
  }

  private ImageDetails details() {
    Map<String, AccessRight> access =
        stored == null
            ? Visibility.subjects(image).stream()
                .collect(Collectors.toMap(each -> each, _ -> AccessRight.READ))
            : Visibility.applicable(image, stored.details().access());
    return new ImageDetails(access, null, Map.of(), null, Set.of());
  }

  /** The version that has the data. */
  ImageReference version() throws GlanceException {
    return new ImageReference(storedName(), (int) requireData().id().number());
  }

  /** That version's ID, which a concurrent rename does not affect. */
  String versionId() throws GlanceException {
    return HexFormat.of().formatHex(requireData().manifest());
  }

  Version requireData() throws GlanceException {
    if (data == null) {
      throw GlanceException.missing("image " + image.id() + " has no data");
    }
    return data;
  }

  Map<String, @Nullable Object> document() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(image.properties());
    String self = "/v2/images/" + image.id();
    document.put("self", self);
    document.put("file", self + "/file");
    document.put("schema", "/v2/schemas/image");
    return document;
  }
}
