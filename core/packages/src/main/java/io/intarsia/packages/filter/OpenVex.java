package io.intarsia.packages.filter;

import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads <a href="https://github.com/openvex/spec">OpenVEX</a> 0.2, and the plain strings of 0.0.1.
 */
final class OpenVex {
  private static final Set<String> PRODUCT_KEYS =
      Set.of("@id", "@type", "identifiers", "hashes", "supplier", "subcomponents");

  private OpenVex() {}

  static List<VexStatement> read(FilterDocument file) throws IOException {
    JsonValue document = JsonValue.parse(file.name(), file.text());
    if (!document.get("@context").text().startsWith("https://openvex.dev/ns")) {
      throw document.error(
          "not an OpenVEX document: expected \"@context\": \"https://openvex.dev/ns/v0.2.0\"");
    }
    JsonValue issued = document.get("timestamp");
    List<VexStatement> statements = new ArrayList<>();
    for (JsonValue each : document.get("statements").required().elements()) {
      statements.add(
          new VexStatement(
              each.place(),
              names(each.get("vulnerability").required()),
              products(each),
              suppresses(each),
              effectiveTime(each, issued)));
    }
    return statements;
  }

  private static List<String> names(JsonValue vulnerability) throws IOException {
    if (vulnerability.isText()) {
      return List.of(vulnerability.text());
    }
    List<String> names = new ArrayList<>(List.of(vulnerability.get("name").required().text()));
    for (JsonValue alias : vulnerability.get("aliases").elements()) {
      names.add(alias.text());
    }
    return names;
  }

  private static boolean suppresses(JsonValue statement) throws IOException {
    JsonValue status = statement.get("status").required();
    return switch (status.text()) {
      case "affected", "under_investigation" -> false;
      case "fixed" -> true;
      case "not_affected" -> {
        if (statement.get("justification").text().isEmpty()
            && statement.get("impact_statement").text().isEmpty()) {
          throw status.error("not_affected requires a 'justification' or an 'impact_statement'");
        }
        yield true;
      }
      default ->
          throw status.error(
              "invalid status: expected not_affected, affected, fixed or under_investigation");
    };
  }

  /** Editing an old exception must not reinstate it, so only revocations use last_updated. */
  private static Instant effectiveTime(JsonValue statement, JsonValue issued) throws IOException {
    JsonValue timestamp = statement.get("timestamp");
    Instant stated = time(timestamp.isAbsent() ? issued : timestamp);
    JsonValue updated = statement.get("last_updated");
    return updated.isAbsent() || suppresses(statement) || time(updated).isBefore(stated)
        ? stated
        : time(updated);
  }

  private static Instant time(JsonValue timestamp) throws IOException {
    try {
      return OffsetDateTime.parse(timestamp.required().text()).toInstant();
    } catch (DateTimeParseException e) {
      throw timestamp.error("invalid timestamp: expected a time such as 2030-01-31T12:00:00Z");
    }
  }

  private static List<VexStatement.Product> products(JsonValue statement) throws IOException {
    List<VexStatement.Product> shared = subcomponents(statement);
    List<VexStatement.Product> products = new ArrayList<>();
    for (JsonValue each : statement.get("products").required().elements()) {
      List<VexStatement.Product> own = each.isText() ? List.of() : subcomponents(each);
      // A misspelled "subcomponents" would extend the statement to the whole product.
      for (String key : each.keys()) {
        if (!PRODUCT_KEYS.contains(key)) {
          throw each.error(
              "unknown key '" + key + "': expected @id, identifiers, hashes or subcomponents");
        }
      }
      products.add(new VexStatement.Product(url(each), own.isEmpty() ? shared : own));
    }
    return products;
  }

  private static List<VexStatement.Product> subcomponents(JsonValue parent) throws IOException {
    List<VexStatement.Product> subcomponents = new ArrayList<>();
    for (JsonValue each : parent.get("subcomponents").elements()) {
      subcomponents.add(new VexStatement.Product(url(each), List.of()));
    }
    return subcomponents;
  }

  /** The purl, or else the ID, which may also be {@code NAME@V}, as in the image's SBOM. */
  private static @Nullable Purl url(JsonValue component) throws IOException {
    JsonValue id = component;
    if (!component.isText()) {
      JsonValue purl = component.get("identifiers").get("purl");
      id = purl.text().isEmpty() ? component.get("@id") : purl;
    }
    boolean isUrl = id.text().startsWith("pkg:");
    Purl url = Purl.parse(isUrl ? id.text() : "pkg:generic/" + id.text());
    if (url == null && isUrl) {
      throw id.error("invalid package URL: expected one such as pkg:deb/debian/openssl");
    }
    return url;
  }
}
