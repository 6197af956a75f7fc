package io.intarsia.library.cloud;

import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The permanent record of an OpenStack image.
 *
 * @param properties as clients see them, including custom ones
 * @param members status by project: {@code pending}, {@code accepted} or {@code rejected}
 * @param source null until the image has data, and if that is empty
 * @param upload the latest upload, unless it has succeeded
 * @param inherited the boot properties that its base image had when it last followed that
 */
public record GlanceImage(
    Map<String, @Nullable Object> properties,
    Map<String, Member> members,
    @Nullable Source source,
    Set<Mark> marks,
    @Nullable Upload upload,
    Map<String, Object> inherited) {
  public static final String QUEUED = "queued";
  public static final String SAVING = "saving";
  public static final String STAGED = "uploading";
  public static final String ACTIVE = "active";
  public static final String DEACTIVATED = "deactivated";

  /** Shown, but never stored, while the version is known to be damaged. */
  public static final String KILLED = "killed";

  public GlanceImage {
    properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
    marks = Set.copyOf(marks);
    inherited = Map.copyOf(inherited);
  }

  /** The form in which a version is served. */
  public enum Data {
    /** The uploaded file. */
    FILE,
    /** The exact disk, in the records of releases up to 0.8.0. */
    RAW,
    /** The same in the fixed layout of published files. */
    QCOW2,
    /** The disk with zeros in its free blocks. */
    ZEROED_RAW,
    ZEROED_QCOW2;

    public boolean isZeroed() {
      return this == ZEROED_RAW || this == ZEROED_QCOW2;
    }

    public boolean isRaw() {
      return this == RAW || this == ZEROED_RAW;
    }
  }

  /**
   * The version that holds the data.
   *
   * @param created its time in milliseconds, since a restored store can assign its number again; 0
   *     in the records of release 0.6.0
   */
  public record Source(VersionId version, long created, Data data) {
    public Source(Version version, Data data) {
      this(version.id(), version.created().toEpochMilli(), data);
    }

    public boolean isOf(Version other) {
      return version.equals(other.id())
          && (created == 0 || created == other.created().toEpochMilli());
    }
  }

  /** Facts that clients do not see. */
  public enum Mark {
    /** It was uploaded or downloaded, so retention spares its version. */
    USED,
    /** It is hidden only because another version became the default. */
    SUPERSEDED,
    /** Its visibility and members have only ever come from the library's access list. */
    LIBRARY_ACCESS,
    /** Its hashes are still to be computed. */
    UNHASHED
  }

  /**
   * An upload to the library image {@code name}. It ends, at the latest, with its store session.
   */
  public record Upload(long session, String name) {}

  /** A project that an image is shared with. Times are as clients see them. */
  public record Member(String status, String created, String updated) {}

  /** A new image without data. */
  public static GlanceImage create(String id, String owner) {
    Map<String, @Nullable Object> properties = new LinkedHashMap<>();
    properties.put("id", id);
    properties.put("name", null);
    properties.put("status", QUEUED);
    properties.put("visibility", "shared");
    properties.put("protected", false);
    properties.put("os_hidden", false);
    properties.put("owner", owner);
    properties.put("container_format", null);
    properties.put("disk_format", null);
    properties.put("min_ram", 0L);
    properties.put("min_disk", 0L);
    properties.put("size", null);
    properties.put("virtual_size", null);
    properties.put("checksum", null);
    properties.put("os_hash_algo", null);
    properties.put("os_hash_value", null);
    properties.put("created_at", now());
    properties.put("updated_at", now());
    properties.put("tags", List.of());
    return new GlanceImage(properties, Map.of(), null, Set.of(), null, Map.of());
  }

  /** The current time in the API's format. */
  public static String now() {
    return time(Instant.now());
  }

  static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  public String id() {
    return text("id");
  }

  public String status() {
    return text("status");
  }

  public String visibility() {
    return text("visibility");
  }

  /** A non-null property. */
  public String text(String name) {
    return Objects.requireNonNull(properties.get(name), name).toString();
  }

  public boolean is(String name) {
    return Boolean.TRUE.equals(properties.get(name));
  }

  public List<String> tags() {
    return PlainJson.texts(properties.get("tags"));
  }

  public boolean hasData() {
    return status().equals(ACTIVE) || status().equals(DEACTIVATED);
  }

  /** Null without a version. */
  public @Nullable Data data() {
    return source == null ? null : source.data();
  }

  /** Whether this version holds the data. */
  public boolean isOf(Version version) {
    return source != null && source.isOf(version);
  }

  /** Whether release 0.6.0 wrote this record of a version. */
  public boolean isLegacy() {
    return source != null && source.created() == 0;
  }

  public boolean has(Mark mark) {
    return marks.contains(mark);
  }

  /** Returns a copy with these properties changed and the modification time updated. */
  public GlanceImage with(Map<String, ? extends @Nullable Object> changes) {
    return showing(changes).showing(Map.of("updated_at", now()));
  }

  public GlanceImage with(String name, Object value) {
    return with(Map.of(name, value));
  }

  /** Like {@link #with}, but leaves the modification time alone. */
  public GlanceImage showing(Map<String, ? extends @Nullable Object> changes) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(properties);
    all.putAll(changes);
    return withProperties(all);
  }

  public GlanceImage withProperties(Map<String, @Nullable Object> all) {
    return new GlanceImage(all, members, source, marks, upload, inherited);
  }

  public GlanceImage withMembers(Map<String, Member> all) {
    return new GlanceImage(properties, all, source, marks, upload, inherited);
  }

  public GlanceImage withSource(@Nullable Source other) {
    return new GlanceImage(properties, members, other, marks, upload, inherited);
  }

  public GlanceImage withUpload(@Nullable Upload other) {
    return new GlanceImage(properties, members, source, marks, other, inherited);
  }

  GlanceImage withInherited(Map<String, Object> other) {
    return new GlanceImage(properties, members, source, marks, upload, other);
  }

  public GlanceImage withMark(Mark mark, boolean isSet) {
    Set<Mark> all = new HashSet<>(marks);
    if (isSet) {
      all.add(mark);
    } else {
      all.remove(mark);
    }
    return new GlanceImage(properties, members, source, all, upload, inherited);
  }

  /**
   * Hides the image in favor of another version, or reverses that. A user's choice to hide it
   * stays.
   */
  GlanceImage superseded(boolean isSuperseded) {
    return is("os_hidden") && !has(Mark.SUPERSEDED)
        ? this
        : showing(Map.of("os_hidden", isSuperseded)).withMark(Mark.SUPERSEDED, isSuperseded);
  }

  /** Forgets what was computed from the data, so that a server computes it again. */
  GlanceImage unhashed() {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(properties);
    List.of("checksum", "os_hash_algo", "os_hash_value").forEach(key -> all.put(key, null));
    all.put("size", source != null && source.data().isRaw() ? all.get("virtual_size") : null);
    return withProperties(all).withMark(Mark.UNHASHED, true);
  }

  /** Hides the image until a user reverses that. */
  GlanceImage hidden() {
    return showing(Map.of("os_hidden", true)).withMark(Mark.SUPERSEDED, false);
  }
}
