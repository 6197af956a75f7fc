package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** {@code package.json} of a Node package. */
public final class NodePackage {
  private static final JsonFactory JSON = new JsonFactory();

  /** Below these, a package.json outside the usual places is a stub or test data. */
  private static final Pattern NOT_AN_APPLICATION =
      Pattern.compile("/(?:node_modules|_*fixtures_*|testdata)/");

  private NodePackage() {}

  public static boolean mayHoldApplication(String directory) {
    return !NOT_AN_APPLICATION.matcher(directory + "/").find();
  }

  /** Reads a package in {@code node_modules}. */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    try {
      parse(TextFile.read(source), packages, packages);
    } catch (JacksonException e) {
      throw new InvalidFileException("invalid JSON: " + e.getOriginalMessage());
    }
  }

  /** Reads an unpacked application, unless npm's package of that name must be another one. */
  public static void readApplication(ByteSource source, PackageSink packages) throws IOException {
    try {
      parse(TextFile.read(source), packages, _ -> {});
    } catch (JacksonException _) {
      // A template or another program's file; Node would not load it.
    }
  }

  /**
   * @param unpublished receives private packages and VS Code's extensions, which npm does not have
   */
  private static void parse(String text, PackageSink published, PackageSink unpublished)
      throws IOException {
    boolean isUnpublished = false;
    String name = null;
    String version = null;
    String licence = null;
    try (JsonParser json =
        JSON.createParser(
            ObjectReadContext.empty(), text.startsWith("\uFEFF") ? text.substring(1) : text)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return;
      }
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String key = json.currentName();
        json.nextToken();
        switch (key) {
          case "name" -> name = text(json);
          case "version" -> version = text(json);
          case "license", "licenses" -> licence = licence(json);
          case "private" -> {
            isUnpublished |= json.currentToken() == JsonToken.VALUE_TRUE;
            json.skipChildren();
          }
          case "engines" -> isUnpublished |= hasKey(json, "vscode");
          default -> json.skipChildren();
        }
      }
    }
    if (name != null && version != null) {
      (isUnpublished ? unpublished : published)
          .add(InstalledPackage.of("node", name, version).withLicence(licence));
    }
  }

  private static boolean hasKey(JsonParser json, String key) {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      json.skipChildren();
      return false;
    }
    boolean isFound = false;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      isFound |= key.equals(json.currentName());
      json.nextToken();
      json.skipChildren();
    }
    return isFound;
  }

  private static @Nullable String text(JsonParser json) {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      json.skipChildren();
      return null;
    }
    String value = TextFile.value(json.getString());
    return value.isEmpty() ? null : value;
  }

  /** A string, or the deprecated form: objects with a {@code type}. */
  private static @Nullable String licence(JsonParser json) {
    if (json.currentToken() == JsonToken.VALUE_STRING) {
      return text(json);
    }
    StringBuilder all = new StringBuilder();
    int depth = json.currentToken().isStructStart() ? 1 : 0;
    while (depth > 0) {
      JsonToken token = json.nextToken();
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (token == JsonToken.VALUE_STRING
          && (json.currentName() == null || "type".equals(json.currentName()))) {
        all.append(all.isEmpty() ? "" : " or ").append(json.getString());
      }
    }
    return all.isEmpty() ? null : TextFile.value(all.toString());
  }
}
