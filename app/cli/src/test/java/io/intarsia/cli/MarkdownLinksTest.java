package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every relative link in the repository's Markdown files leads to an existing file and heading. */
class MarkdownLinksTest {
  private static final Set<String> BUILD_OUTPUT = Set.of("target", "dist", "node_modules");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");

  /** An inline link or image, or the definition of a reference link. */
  private static final Pattern LINK =
      Pattern.compile("(?m)(?:\\]\\(|^\\[[^\\]\n]+\\]: +)([^)\\s]+)");

  @Test
  void repositoryHasNoBrokenLinks() throws IOException {
    Path root = Path.of("../..");
    List<Path> pages = pages(root);
    assertThat(pages).contains(root.resolve("README.md"), root.resolve("docs/guides/usage.md"));
    assertThat(brokenLinks(root, pages)).isEmpty();
  }

  @Test
  void reportsMissingFilesAndHeadings(@TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("b.md"),
        """
        # The `--keep` option, [explained](a.md)
        ## Limits
        ## Limits
        ```
        # comment
        ```
        """);
    Files.writeString(
        root.resolve("a.md"),
        """
        # Top
        [ok](b.md#the---keep-option-explained) [ok](b.md#limits-1) [ok](#top) [ok](.)
        [external](https://example.org/x.md) `[code](none.md)`
        ![bad](none.png) [bad](b.md#comment) [bad](b.md#limits-2) [bad](#limits)

        [bad]: none.md
        """);
    assertThat(brokenLinks(root, pages(root)))
        .containsExactly(
            "a.md: none.png",
            "a.md: b.md#comment",
            "a.md: b.md#limits-2",
            "a.md: #limits",
            "a.md: none.md");
  }

  private static List<Path> pages(Path directory) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(entry);
        } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !name.startsWith(".")
            && !BUILD_OUTPUT.contains(name)) {
          pages.addAll(pages(entry));
        }
      }
    }
    return pages;
  }

  private static List<String> brokenLinks(Path root, List<Path> pages) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      Matcher link = LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""));
      while (link.find()) {
        URI target = URI.create(link.group(1));
        if (!target.isAbsolute() && !resolves(page, target)) {
          broken.add(root.relativize(page) + ": " + target);
        }
      }
    }
    return broken;
  }

  private static boolean resolves(Path page, URI target) throws IOException {
    Path file = target.getPath().isEmpty() ? page : page.resolveSibling(target.getPath());
    if (target.getFragment() == null) {
      return Files.exists(file);
    }
    return Files.isRegularFile(file) && anchors(file).contains(target.getFragment());
  }

  /** The anchors that GitHub generates: repeated headings get the suffixes -1, -2 and so on. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    Matcher heading = HEADING.matcher(prose(page));
    while (heading.find()) {
      String slug =
          heading
              .group(1)
              .strip()
              .toLowerCase(Locale.ROOT)
              .replaceAll("\\]\\([^)]*\\)|[^\\p{L}\\p{N}_ -]", "")
              .replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}
