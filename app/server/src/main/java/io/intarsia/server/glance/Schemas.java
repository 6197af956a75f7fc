package io.intarsia.server.glance;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The JSON schemas that clients fetch before they send a document. */
final class Schemas {
  private static final Map<String, String> COLLECTIONS =
      Map.of("images", "image", "members", "member", "tasks", "task");

  /** The schema names for the documents of {@link Definitions}. */
  private static final Map<String, String> DEFINITIONS =
      Map.of(
          "resource_type", "resource_type_association",
          "resource_types", "resource_type_associations");

  private static final Set<String> PLAIN =
      Set.of(
          "namespace", "namespaces", "object", "objects", "property", "properties", "tag", "tags");

  private Schemas() {}

  static void showDefinition(GlanceCall call) throws IOException {
    String asked = call.part("element");
    String name = DEFINITIONS.getOrDefault(asked, asked);
    if (!PLAIN.contains(name) && !DEFINITIONS.containsKey(asked)) {
      throw GlanceException.missing("schema '" + asked + "' not found");
    }
    call.answer(200, Map.of("name", name, "properties", Map.of("name", text())));
  }

  static void show(GlanceCall call) throws IOException {
    String name = call.part("element");
    String element = COLLECTIONS.get(name);
    call.answer(200, element == null ? one(name) : collection(name, one(element)));
  }

  private static Map<String, Object> collection(String name, Map<String, Object> element) {
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("name", name);
    schema.put(
        "properties",
        Map.of(
            name,
            Map.of("type", "array", "items", element),
            "first",
            text(),
            "next",
            text(),
            "schema",
            text()));
    schema.put(
        "links",
        List.of(
            Map.of("rel", "first", "href", "{first}"),
            Map.of("rel", "next", "href", "{next}"),
            Map.of("rel", "describedby", "href", "{schema}")));
    return schema;
  }

  private static Map<String, Object> one(String name) throws GlanceException {
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("name", name);
    switch (name) {
      case "image" -> {
        Map<String, Object> properties = new LinkedHashMap<>();
        ImageProperty.ALL.forEach(
            (property, description) -> properties.put(property, description.schema()));
        schema.put("properties", properties);
        schema.put("additionalProperties", text());
        schema.put(
            "links",
            List.of(
                Map.of("rel", "self", "href", "{self}"),
                Map.of("rel", "enclosure", "href", "{file}"),
                Map.of("rel", "describedby", "href", "{schema}")));
      }
      case "member" ->
          schema.put(
              "properties",
              Map.of(
                  "member_id",
                  text(),
                  "image_id",
                  text(),
                  "created_at",
                  text(),
                  "updated_at",
                  text(),
                  "status",
                  Map.of("type", "string", "enum", List.of("pending", "accepted", "rejected")),
                  "schema",
                  text()));
      case "task" -> schema.put("properties", Map.of("id", text(), "type", text()));
      default -> throw GlanceException.missing("schema '" + name + "' not found");
    }
    return schema;
  }

  private static Map<String, Object> text() {
    return Map.of("type", "string");
  }
}
