package io.intarsia.server.notify;

import io.intarsia.catalog.Image;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Mail;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.StoredAccounts;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the alerts for accounts with an e-mail address: those of their own images.
 *
 * @param library with administrator permissions
 * @param mail the store's mail settings
 */
record OwnerAlerts(LocalServices library, Mail mail) {
  /** Each owner's part of the store's health, as that owner may see it. */
  Map<Recipient, HealthCheck> of(HealthCheck store, Instant now) throws IOException {
    Map<Recipient, HealthCheck> all = new LinkedHashMap<>();
    Map<String, Image> images = null;
    for (StoredAccounts.Entry entry :
        new AccountDatabase(library.serviceFiles()).accounts.get().all()) {
      Account account = entry.account();
      String address = account.email();
      if (address == null || account.disabled() || mail.to().contains(address)) {
        continue;
      }
      images = images == null ? library.overview().images() : images;
      HealthCheck own = owned(store, account, images);
      if (!own.alerts().isEmpty()) {
        // The administrator's alerts may name images that the owner cannot read.
        Principal user = new Principal(account.name(), account.groups(), account.administrator());
        try (LocalServices view = library.forUser(user)) {
          own = owned(HealthCheck.forNotifications(view, null, now), account, images);
        }
      }
      all.put(recipient(account, address), own);
    }
    return all;
  }

  /** A new address has a new delivery state, so it gets the ongoing alerts too. */
  private Recipient recipient(Account account, String address) {
    byte[] text = (account.name() + " " + address).getBytes(StandardCharsets.UTF_8);
    return new Recipient(
        "owner-" + Fingerprint.ofChunk(text, 0, text.length).toHex().substring(0, 32),
        new Mail(List.of(address), mail.from(), mail.server(), mail.password()));
  }

  private static HealthCheck owned(
      HealthCheck checkup, Account account, Map<String, Image> images) {
    List<Alert> alerts =
        checkup.alerts().stream().filter(each -> concerns(each, account, images)).toList();
    return new HealthCheck(alerts, checkup.checked(), 0, List.of(), null);
  }

  private static boolean concerns(Alert alert, Account account, Map<String, Image> images) {
    return switch (alert.kind()) {
      case PATCHED -> alert.subject().equals(account.name());
      case PATCH_TIMER -> true; // the account's own view has only the timers that concern it
      default -> {
        String name = imageOf(alert);
        Image image = name == null ? null : images.get(name);
        yield image != null && image.owner().equals(account.name());
      }
    };
  }

  private static @Nullable String imageOf(Alert alert) {
    return switch (alert.kind()) {
      case OUTDATED, PATCH -> alert.subject();
      case DAMAGE, BACKUP, SCAN -> alert.page().size() > 1 ? alert.page().get(1) : null;
      default -> null;
    };
  }
}
