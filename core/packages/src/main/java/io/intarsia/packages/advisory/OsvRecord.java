package io.intarsia.packages.advisory;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;

/** An advisory in the OSV schema, as osv.dev publishes them for all ecosystems. */
final class OsvRecord {
  /** Red Hat states its rating only as a link to the definition. */
  private static final String RATING_LINK = "/security/updates/classification/#";

  private static final String MALWARE_PREFIX = "MAL-";
  private static final String MALICIOUS_CODE = "CWE-506";

  private final JsonParser json;
  private final Findings findings;
  private final Set<String> aliases = new LinkedHashSet<>();
  private final List<String> related = new ArrayList<>();
  private final List<Affected> affected = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final List<String> vectors = new ArrayList<>();
  private @Nullable String id;
  private @Nullable String summary;
  private @Nullable String published;
  private @Nullable String modified;
  private boolean isWithdrawn;
  private boolean hasMaliciousCode;

  private OsvRecord(JsonParser json, Findings findings) {
    this.json = json;
    this.findings = findings;
  }

  /** Reads the rest of an object from its first value on; returns whether it was an advisory. */
  static boolean read(JsonParser json, Findings findings, FeedCensus census) {
    OsvRecord record = new OsvRecord(json, findings);
    record.field(json.currentName());
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.currentName();
      json.nextToken();
      record.field(name);
    }
    String id = record.id;
    if (id == null && !record.affected.isEmpty()) {
      throw new StreamReadException(json, "the record has no \"id\"");
    }
    if (id == null || (record.affected.isEmpty() && record.modified == null)) {
      return false;
    }
    // Ubuntu's Livepatch notices are about running kernels. Other records cover the packages.
    if (!record.isWithdrawn && !id.startsWith("LSN-")) {
      record.report(id, census);
    }
    return true;
  }

  private void report(String id, FeedCensus census) {
    // Entries for Git repositories name no package.
    affected.removeIf(each -> each.ecosystem.isEmpty() || each.ecosystem.equals("GIT"));
    Set<String> ecosystems = new HashSet<>();
    // A wildcard marks a release that is no longer tracked, so it is no evidence of coverage.
    affected.stream()
        .filter(each -> !each.isWildcard())
        .forEach(each -> ecosystems.add(each.ecosystem));
    census.add(ecosystems, day(published == null ? modified : published), day(modified));
    if (ecosystems.stream().anyMatch(Ecosystem::isDistribution)) {
      readNotice(id);
    }
    for (Affected each : affected) {
      each.words.addAll(words);
      if (each.vectors.isEmpty()) {
        each.vectors.addAll(vectors);
      }
    }
    boolean isMalware =
        hasMaliciousCode
            || id.startsWith(MALWARE_PREFIX)
            || aliases.stream().anyMatch(alias -> alias.startsWith(MALWARE_PREFIX));
    Rating rating = isMalware ? Rating.of(null).asMalware() : Rating.of(null);
    findings.add(new Advisory(id, List.copyOf(aliases), rating, summary, null, null), affected);
  }

  /** Distributions list the CVEs of an update as related, and may begin its title with a rating. */
  private void readNotice(String id) {
    if (Advisory.cve(id).isEmpty()
        && aliases.stream().map(Advisory::cve).allMatch(String::isEmpty)) {
      related.stream().map(Advisory::cve).filter(cve -> !cve.isEmpty()).forEach(aliases::add);
    }
    String prefix = summary == null ? "" : summary.split(":", 2)[0];
    if (Severity.of(prefix) != Severity.UNKNOWN) {
      addWord(words, prefix);
    }
  }

  private static @Nullable LocalDate day(@Nullable String time) {
    try {
      // LocalDate.parse would take a tenth of a scan's time.
      return time == null
          ? null
          : LocalDate.of(
              Integer.parseInt(time, 0, 4, 10),
              Integer.parseInt(time, 5, 7, 10),
              Integer.parseInt(time, 8, 10, 10));
    } catch (DateTimeException | NumberFormatException | IndexOutOfBoundsException _) {
      return null;
    }
  }

  /**
   * Programs that copy feeds may write a missing time as an empty string, as their zero time, or as
   * the end of time.
   */
  private static boolean hasCome(@Nullable LocalDate day) {
    return day != null
        && day.isAfter(LocalDate.EPOCH)
        && !day.isAfter(LocalDate.now(ZoneOffset.UTC));
  }

  private void field(String name) {
    switch (name) {
      case "id" -> id = JsonFields.text(json);
      case "summary" -> summary = JsonFields.text(json);
      case "published" -> published = JsonFields.text(json);
      case "modified" -> modified = JsonFields.text(json);
      case "withdrawn" -> isWithdrawn = hasCome(day(JsonFields.text(json)));
      case "aliases", "upstream" -> JsonFields.texts(json, aliases);
      case "related" -> JsonFields.texts(json, related);
      case "affected" -> JsonFields.each(json, this::affected);
      case "severity" -> severity(words, vectors);
      case "database_specific" -> JsonFields.visit(json, field -> ownField(words, field));
      case "references" -> references();
      default -> json.skipChildren();
    }
  }

  private void references() {
    if (id != null && !id.startsWith("RH")) {
      json.skipChildren();
      return;
    }
    JsonFields.textsOf(
        json,
        "url",
        url -> {
          if (url.contains(RATING_LINK)) {
            addWord(words, url.substring(url.indexOf('#') + 1));
          }
        });
  }

  /** A score is a CVSS vector or, for Ubuntu, a word. */
  private void severity(List<String> toWords, List<String> toVectors) {
    JsonFields.textsOf(
        json,
        "score",
        score -> {
          if (score.contains(":")) {
            toVectors.add(score);
          } else {
            addWord(toWords, score);
          }
        });
  }

  /** Publishers put their ratings in fields of their own, whose types the schema leaves open. */
  private void ownField(List<String> toWords, String name) {
    if (json.currentToken() == JsonToken.VALUE_STRING
        && (name.equals("severity") || name.equals("urgency") || name.equals("ubuntu_priority"))) {
      addWord(toWords, JsonFields.text(json));
    } else if (name.equals("cwe_ids") && json.currentToken() == JsonToken.START_ARRAY) {
      JsonFields.each(
          json,
          () -> {
            hasMaliciousCode |= MALICIOUS_CODE.equals(json.getValueAsString());
            json.skipChildren();
          });
    } else {
      json.skipChildren();
    }
  }

  private void ownFields(Affected entry) {
    JsonFields.visit(
        json,
        name -> {
          if (name.equals("cves_map") && json.currentToken() == JsonToken.START_OBJECT) {
            JsonFields.visit(json, field -> cvesOfRelease(entry, field));
          } else {
            ownField(entry.words, name);
          }
        });
  }

  /** An Ubuntu notice may fix different CVEs in each release. */
  private void cvesOfRelease(Affected entry, String field) {
    if (field.equals("cves")) {
      JsonFields.textsOf(json, "id", entry.cves::add);
    } else {
      json.skipChildren();
    }
  }

  private static void addWord(List<String> toWords, @Nullable String word) {
    if (word != null) {
      toWords.add(word.toLowerCase(Locale.ROOT));
    }
  }

  private void affected() {
    Affected entry = new Affected();
    JsonFields.visit(
        json,
        name -> {
          switch (name) {
            case "package" -> JsonFields.visit(json, field -> name(entry, field));
            case "versions" -> versions(entry);
            case "ranges" -> JsonFields.each(json, () -> range(entry));
            case "severity" -> severity(entry.words, entry.vectors);
            case "ecosystem_specific", "database_specific" -> ownFields(entry);
            default -> json.skipChildren();
          }
        });
    if (entry.name.isEmpty() && !entry.ecosystem.isEmpty()) {
      throw new StreamReadException(json, "the package has no \"name\"");
    }
    if (entry.ecosystem.isEmpty() && !(entry.name.isEmpty() && entry.purl.isEmpty())) {
      throw new StreamReadException(json, "the package has no \"ecosystem\"");
    }
    checkVersions(entry);
    affected.add(entry);
  }

  /** Refuses a word in place of a version if it could hide a finding. Maven allows any text. */
  private void checkVersions(Affected entry) {
    for (Affected.Event event : entry.nonNumericEvents()) {
      String family = Ecosystem.family(entry.ecosystem);
      if (!family.equals("Maven")
          && findings.subjects(family, entry.name).stream()
              .filter(each -> each.ecosystem().channel(entry.ecosystem) != Channel.NONE)
              .anyMatch(each -> event.excludes(each.order(), each.version()))) {
        throw new StreamReadException(json, "invalid version \"" + event.version() + "\"");
      }
    }
  }

  /** These lists make up most of a distribution's feed, so they are read only where needed. */
  private void versions(Affected entry) {
    if (Ecosystem.isDistribution(entry.ecosystem)
        && findings.subjects(Ecosystem.family(entry.ecosystem), entry.name).isEmpty()) {
      json.skipChildren();
    } else {
      JsonFields.texts(json, entry.versions);
    }
  }

  private void name(Affected entry, String field) {
    switch (field) {
      case "ecosystem" -> entry.ecosystem = Objects.requireNonNullElse(JsonFields.text(json), "");
      case "name" -> entry.name = Objects.requireNonNullElse(JsonFields.text(json), "");
      case "purl" -> entry.purl = Objects.requireNonNullElse(JsonFields.text(json), "");
      default -> json.skipChildren();
    }
  }

  private void range(Affected entry) {
    List<Affected.Event> events = new ArrayList<>();
    boolean[] isGitRange = {false};
    JsonFields.visit(
        json,
        name -> {
          switch (name) {
            case "type" -> isGitRange[0] = "GIT".equals(JsonFields.text(json));
            case "events" ->
                JsonFields.each(json, () -> JsonFields.visit(json, kind -> event(events, kind)));
            default -> json.skipChildren();
          }
        });
    if (!isGitRange[0]) {
      entry.ranges.add(events);
    }
  }

  private void event(List<Affected.Event> events, String name) {
    String version = JsonFields.text(json);
    Affected.Kind kind =
        switch (name) {
          case "introduced" -> Affected.Kind.INTRODUCED;
          case "fixed" -> Affected.Kind.FIXED;
          case "last_affected" -> Affected.Kind.LAST_AFFECTED;
          case "limit" -> Affected.Kind.LIMIT;
          default -> throw new StreamReadException(json, "unknown event \"" + name + "\"");
        };
    if (version != null) {
      events.add(new Affected.Event(kind, version));
    }
  }
}
