package io.intarsia.server.api;

import io.intarsia.command.table.CommandHelp;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;

/** Generates the OpenAPI document from {@link Routes}. */
record OpenApi(JsonGenerator json) {
  static final Endpoint ENDPOINT =
      Endpoint.of(
          Description.of("Describes this API in OpenAPI 3.1 format.", null),
          request ->
              request.enter(false, (_, _) -> JobDocument.send(request, 200, document() + "\n")));

  private static final Pattern PART = Pattern.compile("\\{([a-z]+)(\\.\\.\\.)?}");
  private static final String ERROR = "answer.error";

  static String document() throws IOException {
    String schemas = schemas();
    return JobDocument.text(json -> new OpenApi(json).write(schemas));
  }

  private void write(String schemas) {
    json.writeStartObject();
    json.writeStringProperty("openapi", "3.1.0");
    json.writeObjectPropertyStart("info");
    json.writeStringProperty("title", "Intarsia");
    json.writeStringProperty("version", "1");
    json.writeStringProperty("description", "A deduplicating library for virtual machine images.");
    json.writeEndObject();
    json.writeArrayPropertyStart("servers");
    json.writeStartObject();
    json.writeStringProperty("url", ServerUrl.path("/").replaceFirst("(.)/$", "$1"));
    json.writeEndObject();
    json.writeEndArray();
    json.writeObjectPropertyStart("paths");
    Map<String, List<Route>> byPath = new LinkedHashMap<>();
    for (Route route : Routes.ALL) {
      byPath.computeIfAbsent(path(route), _ -> new ArrayList<>()).add(route);
    }
    byPath.forEach((path, routes) -> {
      json.writeObjectPropertyStart(path);
      routes.forEach(this::operation);
      json.writeEndObject();
    });
    json.writeEndObject();
    json.writeObjectPropertyStart("components");
    json.writeName("schemas");
    json.writeRawValue(schemas);
    json.writeName("securitySchemes");
    json.writeRawValue("{\"token\":{\"type\":\"http\",\"scheme\":\"bearer\"}}");
    json.writeEndObject();
    json.writeName("security");
    json.writeRawValue("[{\"token\":[]}]");
    json.writeEndObject();
  }

  private static String path(Route route) {
    return "/api/" + String.join("/", route.path().parts()).replace("...}", "}");
  }

  /** SchemasTest generates them from the records that are printed. */
  private static String schemas() throws IOException {
    try (InputStream in = OpenApi.class.getResourceAsStream("schemas.json")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void operation(Route route) {
    Description description = route.endpoint().describe();
    json.writeObjectPropertyStart(route.method().toLowerCase(Locale.ROOT));
    json.writeStringProperty("summary", description.summary());
    json.writeArrayPropertyStart("parameters");
    List<String> pathParameters = new ArrayList<>();
    PART.matcher(path(route))
        .results()
        .forEach(part -> {
          pathParameters.add(part.group(1));
          parameter("path", new CommandHelp.Option(part.group(1), "", false));
        });
    for (CommandHelp.Option option : description.parameters()) {
      if (!pathParameters.contains(option.name())) {
        parameter("query", option);
      }
    }
    json.writeEndArray();
    if (description.body() != null) {
      json.writeObjectPropertyStart("requestBody");
      json.writeStringProperty("description", description.body());
      json.writeName("content");
      json.writeRawValue("{\"application/octet-stream\":{}}");
      json.writeEndObject();
    }
    json.writeObjectPropertyStart("responses");
    response(Integer.toString(description.status()), "The result.", description);
    if (description.mayBeJob()) {
      response(
          "202",
          "The job that will produce the result, if the request has the header 'Prefer:"
              + " respond-async'.",
          Description.of("", "answer.job"));
    }
    response("default", "The error.", Description.of("", ERROR));
    json.writeEndObject();
    json.writeEndObject();
  }

  private void parameter(String location, CommandHelp.Option option) {
    json.writeStartObject();
    json.writeStringProperty("name", option.name());
    json.writeStringProperty("in", location);
    if (!option.description().isEmpty()) {
      json.writeStringProperty("description", option.description());
    }
    json.writeBooleanProperty("required", location.equals("path"));
    json.writeObjectPropertyStart("schema");
    json.writeStringProperty("type", option.isFlag() ? "boolean" : "string");
    json.writeEndObject();
    json.writeEndObject();
  }

  private void response(String status, String text, Description description) {
    json.writeObjectPropertyStart(status);
    json.writeStringProperty("description", text);
    if (description.document() != null) {
      json.writeObjectPropertyStart("content");
      json.writeObjectPropertyStart("application/json");
      json.writeObjectPropertyStart("schema");
      json.writeStringProperty("$ref", "#/components/schemas/" + description.document());
      json.writeEndObject();
      json.writeEndObject();
      json.writeEndObject();
    }
    json.writeEndObject();
  }
}
