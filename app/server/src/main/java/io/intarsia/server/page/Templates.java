package io.intarsia.server.page;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.Map;

/**
 * The pages' templates in {@code src/main/jte}, compiled with the program. What they write of
 * values is escaped for the place where it stands.
 */
final class Templates {
  private static final String PACKAGE = "io.intarsia.server.page.template";
  private static final TemplateEngine ENGINE =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Templates.class.getClassLoader(), PACKAGE);

  private Templates() {}

  /** The page that a template makes of values. */
  static String render(String template, Map<String, Object> values) {
    StringOutput out = new StringOutput();
    ENGINE.render(template, values, new PageOutput(out));
    return out.toString();
  }
}
