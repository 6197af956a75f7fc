package io.intarsia.server.live;

import io.intarsia.live.LiveImages;
import io.intarsia.server.page.FormKey;
import io.intarsia.server.page.FormSubmissions;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Confirmation pages for discard and takeover, which state what will be lost. The form carries a
 * fingerprint of the state that it showed, and the action is refused if the state has changed.
 */
final class LiveConfirmations {
  private LiveConfirmations() {}

  static void askDiscard(Visit visit) throws IOException {
    LiveImageView live = LiveImageView.of(visit);
    visit.show(
        "Discard " + live.name() + "?",
        "live/discard.jte",
        Map.of("live", live, "key", FormKey.random()));
  }

  static void discard(Visit visit) throws IOException {
    String name = visit.part("live");
    String seen = visit.form("seen");
    FormSubmissions.once(
        visit,
        List.of(name, seen),
        () -> {
          try (LiveImages images = new LiveImages(visit.library())) {
            images.discard(name, seen);
          }
          return PageUrl.of("live");
        });
  }

  static void askTakeOver(Visit visit) throws IOException {
    LiveImageView live = LiveImageView.of(visit);
    String here = Objects.requireNonNullElse(visit.library().hosts().here(), "");
    visit.show(
        "Take over " + live.name() + "?",
        "live/takeover.jte",
        Map.of("live", live, "here", here, "key", FormKey.random()));
  }

  static void takeOver(Visit visit) throws IOException {
    String name = visit.part("live");
    String seen = visit.form("seen");
    FormSubmissions.once(
        visit,
        List.of(name, seen),
        () -> {
          try (LiveImages images = new LiveImages(visit.library())) {
            images.takeOver(name, seen);
          }
          return PageUrl.of("live", name);
        });
  }
}
