package io.intarsia.server.glance;

import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The Image API's record of an image.
 *
 * @param properties as clients see them, including custom ones
 * @param members status by project: {@code pending}, {@code accepted} or {@code rejected}
 * @param stored the unique ID of the library image that holds the data; 0 until there is one
 * @param version the version number in that image
 */
record GlanceImage(
    Map<String, @Nullable Object> properties,
    Map<String, Member> members,
    long stored,
    int version) {
  static final String QUEUED = "queued";
  static final String STAGED = "uploading";
  static final String ACTIVE = "active";
  static final String DEACTIVATED = "deactivated";

  GlanceImage {
    properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
  }

  /** A project that an image is shared with. Times are as clients see them. */
  record Member(String status, String created, String updated) {}

  /** A new image without data. */
  static GlanceImage create(String id, String owner) {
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
    return new GlanceImage(properties, Map.of(), 0, 0);
  }

  /** The current time in the API's format. */
  static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  String id() {
    return text("id");
  }

  String status() {
    return text("status");
  }

  String visibility() {
    return text("visibility");
  }

  /** A non-null property. */
  String text(String name) {
    return Objects.requireNonNull(properties.get(name), name).toString();
  }

  boolean is(String name) {
    return Boolean.TRUE.equals(properties.get(name));
  }

  List<String> tags() {
    List<String> tags = new ArrayList<>();
    if (properties.get("tags") instanceof List<?> list) {
      list.forEach(tag -> tags.add(String.valueOf(tag)));
    }
    return tags;
  }

  boolean hasData() {
    return status().equals(ACTIVE) || status().equals(DEACTIVATED);
  }

  /** Returns a copy with these properties changed and the modification time updated. */
  GlanceImage with(Map<String, ? extends @Nullable Object> changes) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(properties);
    all.putAll(changes);
    all.put("updated_at", now());
    return new GlanceImage(all, members, stored, version);
  }

  GlanceImage with(String name, Object value) {
    return with(Map.of(name, value));
  }

  GlanceImage withMembers(Map<String, Member> all) {
    return new GlanceImage(properties, all, stored, version);
  }

  /** Returns a copy that points to its data in the library. */
  GlanceImage storedAs(long image, int number) {
    return new GlanceImage(properties, members, image, number);
  }

  /** Returns a copy with the library's owner and protection. */
  GlanceImage as(@Nullable ImageSummary image) {
    if (image == null) {
      return this;
    }
    Map<String, @Nullable Object> all = new LinkedHashMap<>(properties);
    all.put("owner", Projects.project(image.owner()));
    all.put("protected", image.locked());
    return new GlanceImage(all, members, stored, version);
  }

  String toJson() {
    Map<String, Object> members = new LinkedHashMap<>();
    this.members.forEach((project, member) ->
        members.put(project, List.of(member.status, member.created, member.updated)));
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("properties", properties);
    all.put("members", members);
    all.put("image", stored);
    all.put("version", version);
    return Json.write(all);
  }

  static GlanceImage ofJson(String json) throws IOException {
    Map<String, @Nullable Object> all = Json.object(json);
    Map<String, Member> members = new LinkedHashMap<>();
    for (Map.Entry<String, @Nullable Object> entry : Json.asObject(all.get("members")).entrySet()) {
      List<?> member = (List<?>) Objects.requireNonNull(entry.getValue());
      members.put(
          entry.getKey(),
          new Member(
              String.valueOf(member.get(0)),
              String.valueOf(member.get(1)),
              String.valueOf(member.get(2))));
    }
    return new GlanceImage(
        Json.asObject(all.get("properties")),
        members,
        number(all.get("image")),
        (int) number(all.get("version")));
  }

  private static long number(@Nullable Object value) {
    return value instanceof Long number ? number : 0;
  }
}
