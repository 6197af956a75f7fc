package io.intarsia.server.start;

import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.OutwardConnections;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.notify.Notifications;
import io.intarsia.server.page.Address;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Shows administrators where notifications go, and sends a test. No page sets a receiver: that
 * would let a browser choose which addresses the server contacts.
 */
final class NotificationsPage {
  private NotificationsPage() {}

  static boolean isFor(Principal user) {
    return user.administrator() && !user.isLimited();
  }

  static void show(Visit visit) throws IOException {
    visit.show("Notifications", "notifications.jte", Map.of("channels", of(visit).states()));
  }

  static void test(Visit visit) throws IOException {
    of(visit).test(Instant.now());
    visit.redirect(Address.of("notifications"));
  }

  /** Why notifications do not arrive. No notification can say that, so the start page does. */
  static List<String> failures(Visit visit) {
    try {
      return isFor(visit.user())
          ? of(visit).states().stream().flatMap(state -> Stream.ofNullable(state.error())).toList()
          : List.of();
    } catch (IOException e) {
      return List.of(Failure.of(e).message());
    }
  }

  private static Notifications of(Visit visit) throws IOException {
    return new Notifications(visit.library(), new OutwardConnections(System.getenv()));
  }
}
