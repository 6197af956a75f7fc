package io.intarsia.library.view;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rewords the notes and problems of manifests. Their stored text must not change, because it is
 * part of the version's ID, and repair rebuilds lost manifests byte for byte.
 */
public final class NoteText {
  private NoteText() {}

  /** The text to show for a stored problem, or null if there is none. */
  public static @Nullable String of(@Nullable String problem) {
    return problem == null ? null : reword(problem);
  }

  /** The text that earlier releases stored instead of this one. */
  public static String earlier(String note) {
    return apply("earlier-notes.txt", note);
  }

  static String reword(String note) {
    return apply("shown-notes.txt", note);
  }

  private static String apply(String table, String note) {
    try (InputStream in = Objects.requireNonNull(NoteText.class.getResourceAsStream(table))) {
      for (String row : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        int bar = row.startsWith("#") ? -1 : row.indexOf('|');
        note = bar < 0 ? note : note.replaceAll(row.substring(0, bar), row.substring(bar + 1));
      }
      return note;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
