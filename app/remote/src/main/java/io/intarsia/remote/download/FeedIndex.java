package io.intarsia.remote.download;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * When each record of an OSV feed was modified, in the form of its {@code modified_id.csv}.
 *
 * @param seconds since 1970, by ID. The lists and the records may differ in their precision
 */
record FeedIndex(Map<String, Long> seconds) {
  static final String SUFFIX = ".json";

  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern LINE = Pattern.compile("([^,]+),(\\w[\\w.:+-]{0,200})");

  static FeedIndex parse(byte[] csv) throws LibraryException {
    Map<String, Long> seconds = new TreeMap<>();
    for (String line : new String(csv, UTF_8).lines().toList()) {
      Matcher fields = LINE.matcher(line);
      if (!fields.matches()) {
        throw new LibraryException("a list of modified records is malformed");
      }
      seconds.put(fields.group(2), parseTime(fields.group(1)));
    }
    return new FeedIndex(seconds);
  }

  /** Reads the records themselves, because the server's list may be newer than its archive. */
  static FeedIndex ofArchive(Path file) throws IOException {
    Map<String, Long> seconds = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName();
        if (name.endsWith(SUFFIX)) {
          seconds.put(
              name.substring(0, name.length() - SUFFIX.length()),
              modified(zip.getInputStream(entry)));
        }
      }
    }
    return new FeedIndex(seconds);
  }

  /** Reads a record as far as its time of modification, and closes it. */
  static long modified(InputStream record) throws IOException {
    try (record;
        JsonParser json = JSON.createParser(ObjectReadContext.empty(), record)) {
      json.nextToken();
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        if (json.nextToken() == JsonToken.VALUE_STRING && json.currentName().equals("modified")) {
          return parseTime(json.getString());
        }
        json.skipChildren();
      }
    } catch (JacksonException e) {
      throw new LibraryException("a record is malformed", e);
    }
    throw new LibraryException("a record has no time of modification");
  }

  private static long parseTime(String text) throws LibraryException {
    try {
      return Instant.parse(text).getEpochSecond();
    } catch (DateTimeParseException e) {
      throw new LibraryException("a time of modification is malformed", e);
    }
  }

  String csv() {
    return seconds.entrySet().stream()
        .map(each -> Instant.ofEpochSecond(each.getValue()) + "," + each.getKey() + "\n")
        .collect(Collectors.joining());
  }
}
