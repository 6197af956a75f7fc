package io.intarsia.server.start;

import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.MailServer;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.notify.Webhook;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.notify.Notifications;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets administrators set and test the notification channels. Saved secrets are not shown. */
final class NotificationsPage {
  private NotificationsPage() {}

  static boolean isFor(Principal user) {
    return user.administrator() && !user.isLimited();
  }

  static void show(Visit visit) throws IOException {
    show(visit, "", Map.of());
  }

  private static void show(Visit visit, String error, Map<String, String> sent) throws IOException {
    Notifications all = of(visit);
    visit.show(
        "Notifications",
        "notifications.jte",
        Map.of("channels", all.states(), "settings", all.settings(), "error", error, "sent", sent));
  }

  static void save(Visit visit) throws IOException {
    Notifications all = of(visit);
    String url = visit.form("webhook"); // reads the whole form before the store is locked
    String link = visit.form("link");
    Map<String, String> sent = new HashMap<>();
    try {
      Webhook entered = url.isEmpty() ? null : Webhook.of(url);
      sent.put("webhook", url); // it is valid, so it need not be typed again after another error
      all.change(old -> {
        Webhook kept = visit.form("remove-webhook").isEmpty() ? old.webhook() : null;
        return new NotifySettings(
            entered == null ? kept : entered,
            mail(visit, old.mail()),
            link.isEmpty() ? null : NotifySettings.checkedLink(link));
      });
      visit.redirect(PageUrl.of("notifications"));
    } catch (LibraryException e) {
      for (String field : List.of("to", "smtp", "port", "user", "tls", "from", "link")) {
        sent.put(field, visit.form(field));
      }
      visit.response().setStatus(Failure.of(e).kind().status());
      show(visit, Failure.of(e).message(), sent);
    }
  }

  private static @Nullable Mail mail(Visit visit, @Nullable Mail old) throws IOException {
    List<String> to =
        visit.form("to").lines().map(String::strip).filter(each -> !each.isEmpty()).toList();
    if (to.isEmpty()) {
      return null;
    }
    MailServer entered =
        new MailServer(
            visit.form("smtp"),
            visit.form("port"),
            visit.form("user"),
            !visit.form("tls").isEmpty());
    String server =
        old != null && entered.equals(MailServer.of(old)) ? old.server() : entered.url();
    String from = visit.form("from").isEmpty() ? to.getFirst() : visit.form("from");
    String kept = old == null ? null : old.passwordFor(server);
    return Mail.of(
        to, from, server, visit.form("password").isEmpty() ? kept : visit.form("password"));
  }

  static void test(Visit visit) throws IOException {
    of(visit).test(Instant.now());
    visit.redirect(PageUrl.of("notifications"));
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
    return new Notifications(visit.library(), new OutboundConnections(System.getenv()));
  }
}
