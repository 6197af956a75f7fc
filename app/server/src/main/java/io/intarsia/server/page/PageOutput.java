package io.intarsia.server.page;

import gg.jte.TemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import io.intarsia.bytes.text.ControlCharacters;
import org.jspecify.annotations.Nullable;

/** Escapes template values, and replaces control characters with numeric escapes. */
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

  /** Form fields keep bidirectional marks: their text is submitted back, and Hebrew needs them. */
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
