package io.intarsia.library.view;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates the notes and problems that released versions of the readers have stored in manifests.
 * Both tables are frozen. To reword a message, change the reader.
 */
public final class NoteText {
  /** Follows a clause. Rows match whole clauses, which spares other messages and file names. */
  private static final String END = "(?=\\.?(?:$|; )|\\. | \\(and \\d|(?<=:) )";

  private static final Map<String, List<Row>> TABLES = new ConcurrentHashMap<>();

  /** A row without a type applies to all file systems. */
  private record Row(Pattern clause, String replacement, @Nullable String type) {}

  private NoteText() {}

  /** The text to show for a stored note or problem, or null if there is none. */
  public static @Nullable String of(@Nullable String note) {
    return note == null ? null : apply("shown-notes.txt", note, "");
  }

  /** Removes the references to its own place from a problem, which is shown after the name. */
  public static @Nullable String withoutPlace(String place, @Nullable String problem) {
    return problem == null
        ? null
        : problem.replaceAll("(?<=^|[:;] )(?:[\\w+ ]+ > )?" + Pattern.quote(place) + ": ", "");
  }

  /**
   * The text that release f07e40c0 stored instead, given the file system's type. Repair needs it
   * only for versions that lost their manifests before a verification could copy them.
   */
  public static String earlier(String note, String type) {
    return apply("earlier-notes.txt", note, type);
  }

  private static String apply(String table, String note, String type) {
    for (Row row : TABLES.computeIfAbsent(table, NoteText::load)) {
      if (row.type == null || row.type.equals(type)) {
        note = row.clause.matcher(note).replaceAll(row.replacement);
      }
    }
    return note;
  }

  private static List<Row> load(String table) {
    List<Row> rows = new ArrayList<>();
    try (InputStream in = Objects.requireNonNull(NoteText.class.getResourceAsStream(table))) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String[] row = line.replace("#", "(-?\\d+)").split(" \\| ", -1);
        if (row.length == 2 || row.length == 3) {
          Pattern clause = Pattern.compile("(?s)(?<=^|[:;] )" + row[0] + END);
          rows.add(new Row(clause, row[1], row.length == 3 ? row[2] : null));
        }
      }
      return rows;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
