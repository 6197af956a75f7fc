package io.intarsia.server.live;

import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.LiveStates;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The filter of the live image list. An empty value matches everything.
 *
 * @param words each must occur in the name, version, host or owner
 * @param state {@code open}, {@code closed} or {@code gone}
 * @param host a host ID
 */
public record LiveFilter(String words, String state, String host) {
  static LiveFilter of(Visit visit) throws IOException {
    return new LiveFilter(visit.value("filter"), visit.value("state"), visit.value("host"));
  }

  public boolean isEmpty() {
    return words.isEmpty() && state.isEmpty() && host.isEmpty();
  }

  List<LiveRecord> choose(List<LiveRecord> all, LiveStates states) throws IOException {
    List<String> wanted = List.of(words.toLowerCase(Locale.ROOT).split("\\s+"));
    List<LiveRecord> chosen = new ArrayList<>();
    for (LiveRecord live : all) {
      if (isOnHost(live)
          && wanted.stream().allMatch(text(live)::contains)
          && hasState(live, states)) {
        chosen.add(live);
      }
    }
    return chosen;
  }

  private boolean isOnHost(LiveRecord live) {
    LiveRecord.Home home = live.home();
    return host.isEmpty() || (home != null && home.id().equals(host));
  }

  private static String text(LiveRecord live) {
    LiveRecord.Base base = live.base();
    LiveRecord.Home home = live.home();
    return String.join(
            " ",
            live.name(),
            base == null ? "" : base.name(),
            home == null ? "" : home.host(),
            live.owner())
        .toLowerCase(Locale.ROOT);
  }

  private boolean hasState(LiveRecord live, LiveStates states) throws IOException {
    LiveRecord.Home home = live.home();
    boolean isGone = home != null && home.state() == LiveRecord.State.GONE;
    return switch (state) {
      case "open" -> states.isOpen(live);
      case "closed" -> !isGone && !states.isOpen(live);
      case "gone" -> isGone;
      default -> true;
    };
  }
}
