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
record FileQuery(SearchQuery query, PathRanking ranking) {
  /** Matches any byte in a key, because URLs hold only UTF-8. */
  private static final String ANY_BYTE = "\uFFFD";

  /** Matches a SHA-256 in all versions, or else a name. */
  static FileQuery named(SearchText text) {
    if (text.sha256() != null) {
      return new FileQuery(new SearchQuery(null, text.sha256(), null, true), _ -> 0);
    }
    String typed = text.typed();
    if (typed.matches("[A-Za-z]:\\\\.*")) {
      typed = typed.substring(2).replace('\\', '/');
    }
    if (text.isPattern()) {
      boolean isRelative = typed.contains("/") && !typed.matches("[/*].*");
      return new FileQuery(byName(isRelative ? "*/" + typed : typed, text), _ -> 0);
    }
    String whole = SearchText.lowerCase(typed).replaceFirst("(?<=[^/])/+$", "");
    List<String> words = SearchText.words(whole);
    String last = baseName(words.getLast());
    return new FileQuery(
        byName("*" + SearchText.literal(last) + "*", text),
        path -> rank(lowerCase(path), whole, words));
  }

  /**
   * Matches files in default versions that contain all words; files with a matching name rank
   * first.
   */
  static FileQuery withWords(SearchText text) {
    String words = Objects.requireNonNullElse(text.sha256(), text.typed());
    String wanted = SearchText.lowerCase(words);
    return new FileQuery(
        new SearchQuery(null, null, null, false, false, FileConditions.NONE, words),
        path -> SearchText.rank(baseName(lowerCase(path)), wanted));
  }

  private static SearchQuery byName(String glob, SearchText text) {
    return new SearchQuery(NameBytes.encode(glob), null, null, text.allVersions(), true);
  }

  private static int rank(String path, String whole, List<String> words) {
    if (!words.stream().allMatch(path::contains)) {
      return PathRanking.NONE;
    }
    int rank = SearchText.rank(whole.contains("/") ? path : baseName(path), whole);
    return rank < SearchText.NO_MATCH
        ? rank
        : rank + words.stream().mapToInt(word -> SearchText.rank(baseName(path), word)).sum();
  }

  private static String lowerCase(byte[] path) {
    return SearchText.lowerCase(new String(path, StandardCharsets.UTF_8));
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns one hit for each path. */
  SearchResult find(Library library, int limit) throws IOException {
    RankedPaths found = library.searchPaths(query, ranking, limit);
    if (found.unread() > 0 && found.unread() == found.searched() && found.total() == 0) {
      return SearchResult.impossible(
          "File contents are not fully indexed yet. The server will index them shortly.");
    }
    return new SearchResult(
        found.best().stream()
            .map(each -> new SearchResult.FileHit(each.first(), each.versions()))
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
  SearchResult findEach(Library library, String key, int limit) throws IOException {
    byte[] glob = NameBytes.encode(SearchText.literal(key).replace(ANY_BYTE, "?"));
    List<SearchResult.FileHit> hits = new ArrayList<>();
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
          if (key(hit.file().path()).equals(key) && total[0]++ < limit) {
            hits.add(new SearchResult.FileHit(hit, 1));
          }
        });
    return new SearchResult(hits, total[0], "", true);
  }
}
