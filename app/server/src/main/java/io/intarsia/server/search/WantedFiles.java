package io.intarsia.server.search;

import io.intarsia.library.Library;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.PathRanking;
import io.intarsia.library.search.RankedPaths;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.UnhashedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A file query: by name, SHA-256 or words in the content. */
record WantedFiles(SearchQuery query, PathRanking ranking) {
  /** Matches any byte in a key, because URLs hold only UTF-8. */
  private static final String ANY_BYTE = "\uFFFD";

  /** Matches a SHA-256 in all versions, or else a name in default versions. */
  static WantedFiles named(SearchText text) {
    if (text.sha256() != null) {
      return new WantedFiles(new SearchQuery(null, text.sha256(), null, true), _ -> 0);
    }
    String typed = text.typed();
    if (typed.matches("[A-Za-z]:\\\\.*")) {
      typed = typed.substring(2).replace('\\', '/');
    }
    if (text.isPattern()) {
      boolean isRelative = typed.contains("/") && !typed.matches("[/*].*");
      return new WantedFiles(byName(isRelative ? "*/" + typed : typed), _ -> 0);
    }
    String whole = SearchText.small(typed).replaceFirst("(?<=[^/])/+$", "");
    List<String> words = SearchText.words(whole);
    String last = lastName(words.getLast());
    return new WantedFiles(
        byName("*" + SearchText.literal(last) + "*"), path -> rank(small(path), whole, words));
  }

  /**
   * Matches files in default versions that contain all words; files with a matching name rank
   * first.
   */
  static WantedFiles withWords(SearchText text) {
    String words = Objects.requireNonNullElse(text.sha256(), text.typed());
    String wanted = SearchText.small(words);
    return new WantedFiles(
        new SearchQuery(null, null, null, false, false, FileConditions.NONE, words),
        path -> SearchText.rank(lastName(small(path)), wanted));
  }

  private static SearchQuery byName(String glob) {
    return new SearchQuery(NameBytes.encode(glob), null, null, false, true);
  }

  private static int rank(String path, String whole, List<String> words) {
    if (!words.stream().allMatch(path::contains)) {
      return PathRanking.NONE;
    }
    int rank = SearchText.rank(whole.contains("/") ? path : lastName(path), whole);
    return rank < SearchText.ELSEWHERE
        ? rank
        : rank + words.stream().mapToInt(word -> SearchText.rank(lastName(path), word)).sum();
  }

  private static String small(byte[] path) {
    return SearchText.small(new String(path, StandardCharsets.UTF_8));
  }

  private static String lastName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns one hit for each path. */
  Answer find(Library library, int most) throws IOException {
    RankedPaths found = library.searchPaths(query, ranking, most);
    if (found.unread() > 0 && found.unread() == found.searched() && found.total() == 0) {
      return Answer.impossible(
          "File contents are not fully indexed yet. The server will index them shortly.");
    }
    return new Answer(
        found.best().stream()
            .map(each -> new Answer.FileHit(each.first(), each.versions()))
            .toList(),
        found.total(),
        found.unread() == 0
            ? unhashedNote(library)
            : "The file contents of %d of %d images are not fully indexed yet."
                .formatted(found.unread(), found.searched()),
        true);
  }

  private String unhashedNote(Library library) throws IOException {
    return UnhashedFiles.after(query, library::search).isEmpty()
        ? ""
        : "Some large files were not compared, because their SHA-256 is unknown. Use"
            + " 'intarsia search --sha256' with --size to include them.";
  }

  static String key(byte[] path) {
    return NameBytes.decode(path)
        .replace(ANY_BYTE, ANY_BYTE.repeat(3))
        .replaceAll("[\\x{DC80}-\\x{DCFF}]", ANY_BYTE);
  }

  /** Returns one hit for each version in which the path with this key matches. */
  Answer findEach(Library library, String key, int most) throws IOException {
    byte[] glob = NameBytes.encode(SearchText.literal(key).replace(ANY_BYTE, "?"));
    List<Answer.FileHit> hits = new ArrayList<>();
    int[] total = {0};
    library.search(
        new SearchQuery(
            glob,
            query.sha256(),
            null,
            query.allVersions(),
            false,
            query.conditions(),
            query.text()),
        hit -> {
          if (key(hit.file().path()).equals(key) && total[0]++ < most) {
            hits.add(new Answer.FileHit(hit, 1));
          }
        });
    return new Answer(hits, total[0], "", true);
  }
}
