package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
 * The key tables of docs/reference/json.md must match the records that are printed, and the API's
 * schemas must match those tables. If they do not, the test regenerates them: review the
 * difference, and commit it.
 */
class SchemasTest {
  private static final Path SCHEMAS =
      Path.of("../../app/server/src/main/resources/io/intarsia/server/api/schemas.json");

  private static final Path REFERENCE = Path.of("../../docs/reference/json.md");
  private static final Pattern TABLE = Pattern.compile("(?m)^(All keys of .*\\n\\n)?(\\|.*\\n)+");

  /** An index of responses, and the envelope that the remote protocol puts around an error. */
  private static final Set<String> WITHOUT_RECORD = Set.of("http", "error");

  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final Pattern LINK = Pattern.compile("\\[[^]]+]\\(#([^)]+)\\)");
  private static final Pattern DOCUMENT = Pattern.compile("\\| \\[([a-z-]+)]");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final String LIST = "list of ";

  private final ObjectNode schemas = MAPPER.createObjectNode();

  private final Set<String> commands = new HashSet<>();

  /** For each section that has all keys of another, that other section. */
  private final Map<String, String> bases = new HashMap<>();

  @Test
  void theReferenceAndTheSchemasMatchTheRecords() throws Exception {
    String reference = withTables(Files.readString(REFERENCE));
    boolean wasCurrent = update(REFERENCE, reference);
    readDocument(reference);
    addWarnings();
    assertThat(schemas.findValuesAsString("$ref"))
        .as("link targets; the heading of a schema contains no spaces")
        .allMatch(target -> schemas.has(target.substring(target.lastIndexOf('/') + 1)));
    String expected =
        schemas.properties().stream()
            .map(each -> "\"" + each.getKey() + "\":" + each.getValue())
            .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
    wasCurrent &= update(SCHEMAS, expected);
    assertThat(wasCurrent)
        .as("%s or %s was stale, and has been regenerated", REFERENCE, SCHEMAS)
        .isTrue();
  }

  /** Returns whether the file had that text already. */
  private static boolean update(Path file, String text) throws IOException {
    boolean isCurrent = Files.exists(file) && Files.readString(file).equals(text);
    if (!isCurrent) {
      Files.writeString(file, text);
    }
    return isCurrent;
  }

  /** Replaces the table of each section, keeps its other text, and appends the missing sections. */
  private static String withTables(String reference) throws Exception {
    List<String> parts = List.of(reference.split("(?m)^(?=## )", -1));
    Set<String> documents =
        DOCUMENT
            .matcher(parts.getFirst())
            .results()
            .map(link -> link.group(1))
            .collect(Collectors.toSet());
    Map<String, String> tables = new KeyTables(documents).all();
    StringBuilder text = new StringBuilder(parts.getFirst());
    for (String part : parts.subList(1, parts.size())) {
      String section = part.substring(3, part.indexOf('\n'));
      String table = tables.remove(section);
      assertThat(table != null || WITHOUT_RECORD.contains(section))
          .as("a record has the section %s", section)
          .isTrue();
      text.append(
          table == null ? part : TABLE.matcher(part).replaceFirst(Matcher.quoteReplacement(table)));
    }
    tables.forEach((section, table) -> text.append("\n## " + section + "\n\n" + table));
    return text.toString();
  }

  private void readDocument(String reference) {
    String section = "";
    for (String line : reference.lines().toList()) {
      if (line.startsWith("## ")) {
        section = line.substring(3);
      } else if (line.startsWith("All keys of ")) {
        bases.put(section, section(line));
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
            key(section, name, cells[2], cells[3]);
          }
        }
      }
    }
    List.copyOf(bases.keySet()).forEach(this::addBase);
  }

  private void addBase(String section) {
    String base = bases.remove(section);
    if (base != null) {
      addBase(base);
      JsonNode own = schemas.get(section);
      ObjectNode all = (ObjectNode) schemas.get(base).deepCopy();
      all.withObject("/properties").setAll((ObjectNode) own.get("properties"));
      own.path("required").forEach(all.withArray("/required")::add);
      schemas.set(section, all);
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

  private void key(String section, String name, String type, String description) {
    ObjectNode object = schemas.withObject("/" + section);
    object.put("type", "object");
    ObjectNode properties = object.withObject("/properties");
    ObjectNode schema = schema(type);
    if (!description.isEmpty()) {
      schema.put("description", description.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1"));
    }
    properties.set(name, schema);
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
