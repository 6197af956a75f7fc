package io.intarsia.server.start;

import io.intarsia.command.notify.Alert;
import io.intarsia.server.page.PageUrl;
import java.util.List;

/** The alerts of one kind, as the start page shows them. */
public record AlertGroup(Alert.Kind kind, List<Alert> all) {
  private static final int SHOWN = 3;

  static List<AlertGroup> of(List<Alert> alerts) {
    return Alert.byKind(alerts).entrySet().stream()
        .map(kind -> new AlertGroup(kind.getKey(), kind.getValue()))
        .toList();
  }

  public String headline() {
    return kind.headline(all.size());
  }

  /** The alerts shown on the start page. A "1 more" line would save no space. */
  public List<Alert> first() {
    return all.size() <= SHOWN + 1 ? all : all.subList(0, SHOWN);
  }

  /** The page with all of them. */
  public PageUrl address() {
    return kind == Alert.Kind.OUTDATED
        ? PageUrl.of("outdated")
        : PageUrl.of().with("kind", kind.word());
  }
}
