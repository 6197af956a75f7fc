package io.intarsia.server.page;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.Map;

/** The precompiled templates in {@code src/main/jte}. Values are escaped for their HTML context. */
final class Templates {
  private static final String PACKAGE = "io.intarsia.server.page.template";
  private static final TemplateEngine ENGINE =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Templates.class.getClassLoader(), PACKAGE);

  private Templates() {}

  static String render(String template, Map<String, Object> values) {
    StringOutput out = new StringOutput();
    ENGINE.render(template, values, new PageOutput(out));
    return out.toString();
  }
}
