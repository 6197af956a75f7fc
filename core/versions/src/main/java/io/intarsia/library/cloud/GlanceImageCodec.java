package io.intarsia.library.cloud;

import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.GlanceImage.Data;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Member;
import io.intarsia.library.cloud.GlanceImage.Source;
import io.intarsia.library.cloud.GlanceImage.Upload;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The stored form of a {@link GlanceImage}: see docs/internals/formats/openstack.md. */
final class GlanceImageCodec {
  private GlanceImageCodec() {}

  static String encode(GlanceImage image) {
    Map<String, Object> members = new LinkedHashMap<>();
    image
        .members()
        .forEach((project, member) ->
            members.put(project, List.of(member.status(), member.created(), member.updated())));
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("properties", image.properties());
    all.put("members", members);
    all.put("marks", new TreeSet<>(image.marks()));
    Source source = image.source();
    if (source != null) {
      all.put("image", source.version().imageId());
      all.put("version", source.version().number());
      all.put("created", source.created());
      all.put("data", source.data());
    }
    Upload upload = image.upload();
    if (upload != null) {
      all.put("session", upload.session());
      all.put("target", upload.name());
    }
    if (!image.inherited().isEmpty()) {
      all.put("inherited", new TreeMap<>(image.inherited()));
    }
    return PlainJson.write(all);
  }

  /** Throws {@link IllegalArgumentException} if the text is invalid. */
  static GlanceImage decode(String json) {
    Map<String, @Nullable Object> all = PlainJson.parse(json);
    Map<String, @Nullable Object> properties = PlainJson.object(all.get("properties"));
    Map<String, Member> members = new LinkedHashMap<>();
    PlainJson.object(all.get("members"))
        .forEach((project, fields) -> members.put(project, member(fields)));
    Set<Mark> marks = EnumSet.allOf(Mark.class);
    marks.removeIf(mark -> !PlainJson.texts(all.get("marks")).contains(mark.name()));
    Upload upload =
        all.get("target") instanceof String name
            ? new Upload(PlainJson.number(all.get("session")), name)
            : null;
    Data implied = properties.get("checksum") == null ? Data.RAW : Data.FILE;
    return new GlanceImage(
        properties, members, source(all, implied), marks, upload, inherited(all));
  }

  private static Map<String, Object> inherited(Map<String, @Nullable Object> all) {
    Map<String, Object> inherited = new TreeMap<>();
    PlainJson.object(all.getOrDefault("inherited", Map.of()))
        .forEach((name, value) -> inherited.compute(name, (_, _) -> value));
    return inherited;
  }

  private static Member member(@Nullable Object value) {
    List<String> fields = PlainJson.texts(value);
    if (fields.size() < 3) {
      throw new IllegalArgumentException("incomplete member");
    }
    return new Member(fields.get(0), fields.get(1), fields.get(2));
  }

  private static @Nullable Source source(Map<String, @Nullable Object> all, Data implied) {
    long image = PlainJson.number(all.get("image"));
    return image == 0
        ? null
        : new Source(
            new VersionId(image, PlainJson.number(all.get("version"))),
            PlainJson.number(all.get("created")),
            all.get("data") instanceof String data ? Data.valueOf(data) : implied);
  }
}
