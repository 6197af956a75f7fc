package io.intarsia.server.page;

import io.intarsia.catalog.RecordAuthor;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One fact about the state of an image or version. Lists show its text, linked to the page that has
 * its details and the next steps.
 *
 * @param anchor the id of its details on that page
 * @param by who recorded it; null if nobody did
 */
public record Mark(
    String anchor,
    Level level,
    String text,
    String detail,
    @Nullable RecordAuthor by,
    List<Step> steps) {

  /** Each level has its own symbol, and the text alone must tell the state. */
  public enum Level {
    PROBLEM,
    WARNING,
    PASSED,
    NOTE,
    /** Only shown with the details. */
    QUIET
  }

  /** A next step. */
  public sealed interface Step {}

  /**
   * @param command starts with {@code intarsia}
   */
  public record Command(String purpose, String command) implements Step {}

  /** A button that posts an empty form. */
  public record Button(String text, String url) implements Step {}

  public record Link(String text, String url) implements Step {
    Link(String text, PageUrl url) {
      this(text, url.toString());
    }

    static Link manual(String text, String page, String section) {
      return new Link(text, PageUrl.of("manual", "docs").path(page) + "#" + section);
    }
  }

  Mark withSteps(List<Step> others) {
    return new Mark(anchor, level, text, detail, by, others);
  }

  public String cssClass() {
    return "mark is-" + level.name().toLowerCase(Locale.ROOT);
  }
}
