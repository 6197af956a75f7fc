package io.intarsia.server.glance;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All images visible to the Image API: its own, and those checked in directly. The latter expose
 * their default version, under an ID derived from immutable attributes.
 */
final class ImageCatalogue {
  private final LocalServices library;
  private final SavedImages saved;

  /**
   * @param library with administrator permissions
   */
  ImageCatalogue(LocalServices library) {
    this.library = library;
    this.saved = new SavedImages(library);
  }

  SavedImages saved() {
    return saved;
  }

  /** Whether any user has a library image with this name. */
  boolean isTaken(String name) throws IOException {
    return library.list().stream().anyMatch(image -> image.name().equals(name));
  }

  /** Whether any user has a directly checked-in image with this ID. */
  boolean isCheckedInDirectly(String id) throws IOException {
    return library.list().stream().anyMatch(image -> describe(image).id().equals(id));
  }

  /** All images that a user can read. */
  List<FoundImage> all(Principal user) throws IOException {
    Map<Long, ImageSummary> stored = new HashMap<>();
    for (ImageSummary image : library.list()) {
      stored.put(image.id(), image);
    }
    List<FoundImage> found = new ArrayList<>();
    Set<String> versions = new HashSet<>();
    for (GlanceImage image : saved.all()) {
      ImageSummary storedImage = stored.get(image.stored());
      versions.add(image.stored() + "@" + image.version());
      if (storedImage != null || image.stored() == 0) {
        found.add(new FoundImage(image, storedImage, true));
      }
    }
    for (ImageSummary image : stored.values()) {
      if (!versions.contains(image.id() + "@" + image.defaultVersion())) {
        found.add(new FoundImage(describe(image), image, false));
      }
    }
    List<FoundImage> readable = new ArrayList<>();
    for (FoundImage image : found) {
      if (image.allows(user, AccessRight.READ)) {
        readable.add(image);
      }
    }
    return readable;
  }

  /**
   * Finds an image.
   *
   * @throws GlanceException if it does not exist or the user cannot read it
   */
  FoundImage get(Principal user, String id) throws IOException {
    GlanceImage image = saved.get(id);
    if (image != null && image.stored() == 0) {
      FoundImage found = new FoundImage(image, null, true);
      if (found.allows(user, AccessRight.READ)) {
        return found;
      }
    } else if (ImageProperty.isId(id)) {
      for (FoundImage found : all(user)) {
        if (found.image().id().equals(id)) {
          return found;
        }
      }
    }
    throw GlanceException.missing("no image found with ID " + id);
  }

  /** Describes a directly checked-in image as a raw disk. */
  private static GlanceImage describe(ImageSummary image) {
    String identity = image.id() + "@" + image.defaultVersion() + " " + image.created();
    String id = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString();
    Set<String> subjects = image.details().access().keySet();
    Map<String, @Nullable Object> properties = new LinkedHashMap<>();
    properties.put("name", image.name());
    properties.put("status", GlanceImage.ACTIVE);
    properties.put(
        "visibility",
        subjects.contains(ImagePermissions.EVERYBODY)
            ? "public"
            : subjects.isEmpty() ? "private" : "shared");
    properties.put("container_format", "bare");
    properties.put("disk_format", "raw");
    properties.put("size", image.virtualBytes());
    properties.put("virtual_size", image.virtualBytes());
    String created = Instant.parse(image.created()).truncatedTo(ChronoUnit.SECONDS).toString();
    Map<String, @Nullable Object> all =
        new LinkedHashMap<>(
            GlanceImage.create(id, Projects.project(image.owner())).with(properties).properties());
    all.put("created_at", created);
    all.put("updated_at", created);
    return new GlanceImage(all, Map.of(), image.id(), image.defaultVersion());
  }
}
