package io.intarsia.library.cloud;

import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.GlanceImage.Data;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Member;
import io.intarsia.library.cloud.GlanceImage.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds the records of versions that were not uploaded. Every process computes the same ones. */
final class NewImages {
  /** Formats whose files are the disk's bytes. */
  private static final Set<String> PLAIN = Set.of("raw", "iso", "ami", "ari", "aki");

  /**
   * Properties that describe the bytes of one file. Nova would also pass {@code base_image_ref} on
   * to the snapshots of the successor's VMs, instead of the successor's ID.
   */
  private static final Pattern NOT_INHERITED =
      Pattern.compile(
          "(img_)?signature(_(hash_method|key_type|certificate_uuid|verified))?|os_glance_.*"
              + "|owner_specified\\.(openstack|shade)\\.(md5|sha256)|vmware_disktype"
              + "|base_image_ref|patchlevel");

  private static final long GIB = 1L << 30;

  private NewImages() {}

  /**
   * A version without a predecessor, with the name and access of its library image.
   *
   * @param base supplies the format and the boot properties; without one, it is a raw disk
   */
  static GlanceImage first(
      ImageState state, Version version, @Nullable GlanceImage base, Member joining) {
    GlanceImage blank =
        GlanceImage.create("", "")
            .showing(Map.of("name", state.name, "status", GlanceImage.ACTIVE))
            .showing(Map.of("disk_format", "raw"));
    GlanceImage template = base == null ? blank : blank.showing(formatOf(base));
    return Visibility.following(successor(template, version, base), state.granted, joining);
  }

  /** What is derived from an ISO image, a kernel or a RAM disk is an ordinary disk. */
  private static Map<String, @Nullable Object> formatOf(GlanceImage base) {
    Map<String, @Nullable Object> format = new LinkedHashMap<>(base.properties());
    if (Set.of("iso", "aki", "ari").contains(String.valueOf(format.get("disk_format")))) {
      return Map.of();
    }
    format.keySet().retainAll(Set.of("disk_format", "container_format", "virtual_size"));
    return format;
  }

  /**
   * Whether an uploaded file, such as an encrypted qcow2 file, is stored in place of a disk. A
   * successor would present that file as a disk.
   */
  static boolean holdsNoDisk(GlanceImage image, Version version) {
    Map<String, @Nullable Object> all = image.properties();
    boolean isStoredAsIs =
        image.data() == Data.FILE
            && version.sourceFormat().equals("raw")
            && PlainJson.number(all.get("size")) == version.sizes().virtualBytes();
    return isStoredAsIs
        && (!PLAIN.contains(String.valueOf(all.get("disk_format")))
            || "docker".equals(all.get("container_format")));
  }

  /** The record of a version that replaces another, and that may be built on a new base. */
  static GlanceImage successor(GlanceImage earlier, Version version, @Nullable GlanceImage base) {
    GlanceImage predecessor = base == null ? earlier : BootProperties.following(earlier, base);
    Map<String, @Nullable Object> all = new LinkedHashMap<>(predecessor.properties());
    all.keySet().removeIf(NOT_INHERITED.asMatchPredicate());
    Data data =
        PLAIN.contains(String.valueOf(all.get("disk_format")))
            ? Data.ZEROED_RAW
            : Data.ZEROED_QCOW2;
    long bytes = version.sizes().virtualBytes();
    if (!data.isRaw()) {
      all.put("disk_format", "qcow2");
      bytes = Math.ceilDiv(bytes, 512) * 512;
    }
    if (!PLAIN.contains(String.valueOf(all.get("container_format")))) {
      all.put("container_format", "bare");
    }
    long minDisk = PlainJson.number(all.get("min_disk"));
    if (minDisk > 0 && bytes > PlainJson.number(all.get("virtual_size"))) {
      all.put("min_disk", Math.max(minDisk, Math.ceilDiv(bytes, GIB)));
    }
    all.put("virtual_size", bytes);
    // Nova rotates backups by age, and would delete newer ones in favor of a patched one.
    if (!"backup".equals(all.get("image_type"))) {
      all.put("created_at", GlanceImage.time(version.created()));
    }
    all.put("updated_at", GlanceImage.time(version.created()));
    all.replace(
        "image_build_date", LocalDate.ofInstant(version.created(), ZoneOffset.UTC).toString());
    // Earlier releases serve the exact disk under the ID without the last word.
    all.put("id", id(identity(version) + (data.isRaw() ? "" : " qcow2") + " zeroed"));
    return predecessor
        .withProperties(all)
        .withSource(new Source(version, data))
        .withMark(Mark.USED, false)
        .unhashed();
  }

  /** Gives the record of a raw disk the ID and the exact data that release 0.6.0 served. */
  static GlanceImage exact(GlanceImage raw, Version version) {
    return raw.showing(Map.of("id", id(identity(version))))
        .withSource(new Source(version, Data.RAW));
  }

  private static String identity(Version version) {
    return version.id().imageId() + "@" + version.id().number() + " " + version.created();
  }

  /** Saves a new record under the first ID that is free, unless an interrupted run has done so. */
  static String save(CloudFiles files, GlanceImage image) throws IOException {
    String id = image.id();
    while (files.isTaken(id)) {
      GlanceImage holder = files.image(id);
      if (holder != null && Objects.equals(holder.source(), image.source())) {
        return id;
      }
      id = id(id);
    }
    files.save(image.showing(Map.of("id", id)));
    return id;
  }

  private static String id(String identity) {
    return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
