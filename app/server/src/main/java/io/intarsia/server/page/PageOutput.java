package io.intarsia.server.page;

import gg.jte.TemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import io.intarsia.bytes.ControlCharacters;
import org.jspecify.annotations.Nullable;

/** Writes the values of all templates, with numbers in place of control characters. */
final class PageOutput extends OwaspHtmlTemplateOutput {
  private boolean isField;

  PageOutput(TemplateOutput page) {
    super(page);
  }

  @Override
  public void setContext(@Nullable String tag, @Nullable String attribute) {
    super.setContext(tag, attribute);
    isField = attribute == null ? "textarea".equals(tag) : attribute.equals("value");
  }

  /** A field keeps marks of direction: its form sends the text back, and Hebrew needs them. */
  @Override
  public void writeUserContent(@Nullable String value) {
    if (value == null) {
      return;
    }
    int done = 0;
    for (int i = 0; isField && i < value.length(); i++) {
      if (ControlCharacters.isBidi(value.charAt(i))) {
        super.writeUserContent(Shown.text(value.substring(done, i)));
        writeContent("&#" + (int) value.charAt(i) + ";");
        done = i + 1;
      }
    }
    super.writeUserContent(Shown.text(value.substring(done)));
  }
}
