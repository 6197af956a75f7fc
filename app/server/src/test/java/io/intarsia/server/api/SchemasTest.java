package io.intarsia.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The API's schemas must match docs/reference/json.md. If they do not, the test regenerates them:
 * review the difference, and commit it.
 */
class SchemasTest {
  private static final Path SCHEMAS =
      Path.of("../../app/server/src/main/resources/io/intarsia/server/api/schemas.json");

  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final Pattern LINK = Pattern.compile("\\[[^]]+]\\(#([^)]+)\\)");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final String LIST = "list of ";

  private final ObjectNode schemas = MAPPER.createObjectNode();

  private final Set<String> commands = new HashSet<>();

  @Test
  void schemasMatchTheJsonReference() throws IOException {
    readDocument();
    addWarnings();
    assertThat(schemas.findValuesAsString("$ref"))
        .as("link targets; the heading of a schema contains no spaces")
        .allMatch(target -> schemas.has(target.substring(target.lastIndexOf('/') + 1)));
    String expected =
        schemas.properties().stream()
            .map(each -> "\"" + each.getKey() + "\":" + each.getValue())
            .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
    String found = Files.exists(SCHEMAS) ? Files.readString(SCHEMAS) : "";
    if (!found.equals(expected)) {
      Files.writeString(SCHEMAS, expected);
    }
    assertThat(found.equals(expected))
        .as("%s did not match docs/reference/json.md and was regenerated", SCHEMAS)
        .isTrue();
  }

  private void readDocument() throws IOException {
    String section = "";
    for (String line : Files.readAllLines(Path.of("../../docs/reference/json.md"))) {
      if (line.startsWith("## ")) {
        section = line.substring(3);
      } else if (line.startsWith("All keys of ")) {
        schemas.set(section, schemas.get(section(line)).deepCopy());
      } else if (line.startsWith("| `")) {
        String[] cells = line.split(" *\\| *", -1);
        List<String> names = CODE.matcher(cells[1]).results().map(name -> name.group(1)).toList();
        boolean isAnswer = section.isEmpty() || section.equals("http");
        for (String name : names) {
          if (isAnswer) {
            String answer =
                "answer." + name.replace(" --", "-").replace("--", "").replace(' ', '-');
            schemas.set(answer, schema(cells[2]));
            if (section.isEmpty()) {
              commands.add(answer);
            }
          } else {
            key(section, name, cells[2]);
          }
        }
      }
    }
  }

  /** Any command whose document is an object may add its warnings and gaps. */
  private void addWarnings() {
    for (String name : commands) {
      JsonNode answer = schemas.get(name);
      String target =
          (answer.has("anyOf") ? answer.at("/anyOf/0") : answer).path("$ref").asString("");
      if (!target.isEmpty()) {
        schemas
            .withObject(target.substring(target.lastIndexOf('/')) + "/properties")
            .set("warnings", schema("list of text"))
            .set("gaps", schema("list of [gap](#gap)"));
      }
    }
  }

  private void key(String section, String name, String type) {
    ObjectNode object = schemas.withObject("/" + section);
    object.put("type", "object");
    ObjectNode properties = object.withObject("/properties");
    properties.set(name, schema(type));
    if (type.startsWith("text") && !properties.has(name + "Bytes")) {
      properties.putObject(name + "Bytes").put("type", "string").put("contentEncoding", "base64");
    }
    if (!type.contains("or missing")) {
      ArrayNode required = object.withArray("/required");
      required.add(name);
    }
  }

  private static String section(String text) {
    Matcher link = LINK.matcher(text);
    assertThat(link.find()).as(text).isTrue();
    return link.group(1);
  }

  private static ObjectNode schema(String text) {
    ObjectNode schema = MAPPER.createObjectNode();
    String type = text.split("[,;] ", 2)[0];
    if (text.contains("or null")) {
      schema.putArray("anyOf").add(schema(type)).addObject().put("type", "null");
    } else if (type.startsWith(LIST)) {
      schema.put("type", "array").set("items", schema(type.substring(LIST.length())));
    } else if (type.startsWith("[")) {
      schema.put("$ref", "#/components/schemas/" + section(type));
    } else if (!type.equals("document")) {
      schema.put("type", type.equals("text") ? "string" : type);
    }
    return schema;
  }
}
