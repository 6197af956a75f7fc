package io.intarsia.server.page;

import io.intarsia.command.BuildInfo;
import io.intarsia.library.error.NotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Renders the installed manual. URLs mirror its files, so that relative links work. */
final class ManualPage {
  private static final List<Extension> TABLES = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(TABLES)
          .escapeHtml(true)
          .attributeProviderFactory(_ -> ManualPage::addAnchor)
          .build();

  private ManualPage() {}

  static void show(Visit visit) throws IOException {
    Path documents = BuildInfo.documents();
    String name = visit.part("path");
    if (documents == null
        || !name.matches("([\\w-]{1,99}/){0,5}[\\w-]{1,99}\\.md")
        || !Files.isRegularFile(documents.resolve(name))) {
      throw new NotFoundException(
          "this document is not part of the installed manual; you can read it in Intarsia's"
              + " source repository");
    }
    String markdown = Files.readString(documents.resolve(name));
    Node page = PARSER.parse(markdown.replaceAll("(?m)^!\\[.*\\)$", "")); // pictures are not served
    String title = page.getFirstChild() instanceof Heading first ? text(first) : "Manual";
    visit.show(title, "manual.jte", Map.of("html", RENDERER.render(page)));
  }

  /** Names headings as GitHub does. */
  private static void addAnchor(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof Heading) {
      String words = text(node).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "");
      attributes.put("id", words.replace(' ', '-'));
    }
  }

  private static String text(Node node) {
    return TextContentRenderer.builder().build().render(node).replace("\"", "").strip();
  }
}
