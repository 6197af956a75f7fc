package io.intarsia.library.cloud;

import io.intarsia.catalog.Image;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How OpenStack sees a version.
 *
 * @param status {@code damaged} if its record cannot be read
 * @param used whether retention spares the version
 * @param firmware the property {@code hw_firmware_type}; null if it is not set
 */
public record CloudVersion(
    int version,
    String id,
    String name,
    String status,
    String visibility,
    boolean hidden,
    String diskFormat,
    boolean used,
    @Nullable String firmware) {

  /** The versions of an image that have an OpenStack ID, by number. */
  public static List<CloudVersion> all(CloudCatalog cloud, Image image) throws IOException {
    List<CloudVersion> all = new ArrayList<>();
    for (long number : cloud.state(image).present) {
      CloudImage found = cloud.resolve(cloud.record(image, number));
      String lostId = found == null ? cloud.usedAs(image, number) : null;
      if (found != null) {
        all.add(of((int) number, found.image()));
      } else if (lostId != null) {
        all.add(
            new CloudVersion((int) number, lostId, "", "damaged", "private", true, "", true, null));
      }
    }
    return all;
  }

  private static CloudVersion of(int number, GlanceImage image) {
    return new CloudVersion(
        number,
        image.id(),
        Objects.toString(image.properties().get("name"), ""),
        image.status(),
        image.visibility(),
        image.is("os_hidden"),
        Objects.toString(image.properties().get("disk_format"), ""),
        image.has(GlanceImage.Mark.USED),
        Objects.toString(image.properties().get("hw_firmware_type"), null));
  }

  public static @Nullable CloudVersion find(List<CloudVersion> all, int number) {
    return all.stream().filter(each -> each.version == number).findAny().orElse(null);
  }

  /** Such as {@code ID (debian, public, qcow2, hidden)}. */
  public String text() {
    return Stream.of(
            name,
            visibility,
            diskFormat,
            hidden ? "hidden" : "",
            status.equals(GlanceImage.ACTIVE) ? "" : status)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(", ", id + " (", ")"));
  }
}
