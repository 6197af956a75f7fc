package io.intarsia.library.cloud;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Source;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The OpenStack images of one store, to be added to another that has received its versions. Images
 * are matched by name, and versions by their time.
 */
public final class CloudCopy {
  private final List<Copied> withoutVersion = new ArrayList<>();
  private final List<Versions> images = new ArrayList<>();

  private record Copied(GlanceImage image, boolean isDeleted) {}

  private record Versions(
      String name, Map<Instant, Optional<Copied>> records, @Nullable Instant offered) {}

  public CloudCopy(CloudCatalog from) throws IOException {
    if (!from.exists()) {
      return;
    }
    CloudFiles files = from.start();
    for (Image image : from.catalog().images()) {
      ImageState state = from.state(image);
      Map<Instant, Optional<Copied>> records = new HashMap<>();
      Instant offered = null;
      for (Version version : from.catalog().versions(image.id(), true)) {
        String id = state.ids.get(version.id().number());
        GlanceImage record = files.last(id);
        if (id == null) {
          records.put(version.created(), Optional.empty());
        } else if (record != null && record.isOf(version)) {
          records.put(version.created(), Optional.of(new Copied(record, files.isDeleted(id))));
        }
        offered = version.id().number() == state.offered ? version.created() : offered;
      }
      if (!state.ids.isEmpty()) {
        images.add(new Versions(image.name(), records, offered));
      }
    }
    Set<String> deleted = files.deletedIds();
    Set<String> ids = files.ids();
    ids.addAll(deleted);
    for (String id : ids) {
      GlanceImage record = files.last(id);
      if (record != null && (record.source() == null || deleted.contains(id))) {
        withoutVersion.add(new Copied(record.withUpload(null), deleted.contains(id)));
      }
    }
  }

  public boolean isEmpty() {
    return images.isEmpty() && withoutVersion.isEmpty();
  }

  /**
   * Requires the destination's commit lock.
   *
   * @param differing the times of the versions in which the destination zeroes other ranges
   */
  public void addTo(CloudCatalog to, Set<Instant> differing) throws IOException {
    CloudFiles files = to.start();
    for (Versions versions : images) {
      Image image = to.catalog().image(versions.name());
      if (image != null) {
        add(versions, to, image, differing);
      }
    }
    for (Copied copied : withoutVersion) {
      GlanceImage record = copied.image();
      if (!fits(files, record)) {
        continue;
      }
      if (copied.isDeleted()) {
        files.delete(record.withSource(null));
      } else if (!record.equals(files.image(record.id()))) {
        files.save(record);
      }
    }
  }

  private static void add(Versions versions, CloudCatalog to, Image image, Set<Instant> differing)
      throws IOException {
    CloudFiles files = to.start();
    ImageState state = to.state(image);
    String before = state.encode();
    long offered = state.offered;
    boolean offersOwnVersion = false;
    for (Version version : to.catalog().versions(image.id(), false)) {
      long number = version.id().number();
      Optional<Copied> copied = versions.records().get(version.created());
      if (copied == null) {
        offersOwnVersion |= number == state.offered;
      } else if (copied.isEmpty()) {
        to.detach(state, number);
      } else if (fits(files, copied.get().image())) {
        GlanceImage record = copied.get().image();
        GlanceImage.Data data = Objects.requireNonNull(record.data());
        record = record.withSource(new Source(version, data));
        if (data.isZeroed() && differing.contains(version.created())) {
          record = record.unhashed();
        }
        record =
            record.withMark(Mark.USED, record.has(Mark.USED) || to.usedAs(image, number) != null);
        to.attach(record, version);
        if (copied.get().isDeleted()) {
          files.delete(record);
        }
        offered = version.created().equals(versions.offered()) ? number : offered;
      }
    }
    GlanceImage received = to.record(image, offered);
    if (!offersOwnVersion) {
      state.offered = offered;
    } else if (offered != state.offered && received != null) {
      files.save(received.superseded(true));
    }
    if (!state.encode().equals(before)) {
      files.saveState(state);
    }
  }

  /** False if the destination has deleted the ID, or uses it for other data. */
  private static boolean fits(CloudFiles files, GlanceImage record) throws IOException {
    GlanceImage own = files.image(record.id());
    Source held = own == null ? null : own.source();
    if (held != null) {
      Source sent = record.source();
      return sent != null && sent.created() == held.created() && sent.data() == held.data();
    }
    return !files.isDeleted(record.id());
  }
}
