package io.intarsia.library.overview;

import io.intarsia.catalog.Image;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.cloud.Visibility;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.ReportCache;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The versions that an OpenStack project can find and boot.
 *
 * @param hasCloud whether the store has ever served a cloud
 */
public record CloudOffers(boolean hasCloud, Map<String, Offer> byImage) {
  public static final CloudOffers NONE = new CloudOffers(false, Map.of());

  /** An image's version in the cloud. It is usually the default version. */
  public record Offer(int version, String id, String visibility) {}

  /** Looks up these images, and ignores what the user may not read. */
  public static CloudOffers of(Workspaces workspaces, List<String> images) throws IOException {
    return workspaces.call(workspace ->
        workspaces
            .reports()
            .get(
                workspace,
                List.of(CloudOffers.class, images),
                ReportCache.cloudStamp(workspace),
                same -> same.read(catalog -> read(same.readable(catalog), images))));
  }

  private static CloudOffers read(ReadableVersions readable, List<String> images)
      throws IOException {
    if (!readable.cloud().exists()) {
      return NONE;
    }
    Map<String, Offer> offers = new HashMap<>();
    for (String name : images) {
      Image image = readable.catalog().image(name);
      Offer offer =
          image == null || image.versionCount() == 0 ? null : offer(readable.cloud(), image);
      if (image != null && offer != null && readable.contains(image, offer.version)) {
        offers.put(name, offer);
      }
    }
    return new CloudOffers(true, Map.copyOf(offers));
  }

  private static @Nullable Offer offer(CloudCatalog cloud, Image image) throws IOException {
    GlanceImage current = cloud.record(image, Objects.requireNonNull(image.defaultVersion()));
    List<GlanceImage> records =
        current == null || current.is("os_hidden")
            ? List.copyOf(cloud.records(image).values()).reversed()
            : List.of(current);
    for (GlanceImage record : records) {
      CloudImage found = cloud.resolve(record);
      if (found != null && found.version() != null && isListed(found.image(), image)) {
        return new Offer(
            (int) found.version().id().number(), record.id(), found.image().visibility());
      }
    }
    return null;
  }

  private static boolean isListed(GlanceImage shown, Image image) {
    return shown.status().equals(GlanceImage.ACTIVE)
        && !shown.is("os_hidden")
        && (ProjectNames.isProject(image.owner()) || !Visibility.subjects(shown).isEmpty());
  }
}
