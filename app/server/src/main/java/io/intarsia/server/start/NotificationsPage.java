package io.intarsia.server.start;

import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.MailServer;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.notify.Webhook;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.notify.Notifications;
import io.intarsia.server.page.Form;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Visit;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets administrators set and test the notification channels. Saved secrets are not shown. */
final class NotificationsPage {
  private NotificationsPage() {}

  static boolean isFor(Principal user) {
    return user.administrator() && !user.isLimited();
  }

  static void show(Visit visit) throws IOException {
    Notifications all = of(visit);
    NotifySettings settings = all.settings();
    visit.show(
        "Notifications",
        "notifications.jte",
        Map.of("channels", all.states(), "settings", settings, "link", link(visit, settings)));
  }

  /** Until something is configured, the form suggests this server's URL. */
  private static String link(Visit visit, NotifySettings settings) {
    String suggested = settings.channels().isEmpty() ? ServerUrl.of(visit.request(), "") : "";
    return Objects.requireNonNullElse(settings.link(), suggested);
  }

  static void save(Visit visit) throws IOException {
    Form form = visit.form();
    of(visit)
        .change(old -> {
          String link = form.merged("link", link(visit, old));
          return new NotifySettings(
              webhook(form, old.webhook()),
              mail(form, old.mail()),
              link.isEmpty() ? null : form.parse("link", () -> NotifySettings.checkedLink(link)));
        });
    visit.redirect(PageUrl.of("notifications"));
  }

  private static @Nullable Webhook webhook(Form form, @Nullable Webhook old) throws IOException {
    if (!form.text("webhook").isEmpty()) {
      return form.parse("webhook", () -> Webhook.of(form.text("webhook")));
    }
    return form.isChecked("remove-webhook") ? null : old;
  }

  private static @Nullable Mail mail(Form form, @Nullable Mail old) throws IOException {
    String recipients = form.merged("to", old == null ? "" : String.join("\n", old.to()));
    List<String> to =
        recipients.lines().map(String::strip).filter(each -> !each.isEmpty()).toList();
    if (to.isEmpty()) {
      return null;
    }
    MailServer before = old == null ? MailServer.NONE : MailServer.of(old);
    MailServer entered =
        new MailServer(
            form.merged("smtp", before.host()),
            form.merged("port", before.port()),
            form.merged("user", before.user()),
            form.merged("tls", before.isTls()));
    String server =
        old != null && entered.equals(before)
            ? old.server()
            : form.parse(entered.host().isEmpty() ? "smtp" : "port", entered::url);
    String sender = form.merged("from", old == null || old.hasDefaultSender() ? "" : old.from());
    String from = sender.isEmpty() ? to.getFirst() : sender;
    String kept = old == null ? null : old.passwordFor(server);
    String password = form.password("password").isEmpty() ? kept : form.password("password");
    for (String address : to) {
      form.at("to", () -> Mail.address(address));
    }
    form.at("from", () -> Mail.address(from));
    String field = entered.user().isEmpty() == (password == null) ? "smtp" : "password";
    return form.parse(field, () -> Mail.of(to, from, server, password));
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
