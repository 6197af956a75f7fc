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
 * Shows administrators the notification channels and sends a test. Recipients cannot be set here:
 * that would let a browser choose which hosts the server contacts.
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

  /** Delivery errors. They cannot be reported by notification, so the start page shows them. */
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
