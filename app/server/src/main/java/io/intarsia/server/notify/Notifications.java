package io.intarsia.server.notify;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.notify.Channel;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.Message;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.JsonText;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.server.alert.Invocation;
import io.intarsia.server.alert.NotifyMarker;
import io.intarsia.server.job.Jobs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A library's notification settings and delivery: at most one message for each cause. Not
 * thread-safe.
 */
public final class Notifications {
  private static final String FILE = NotifyMarker.SETTINGS;

  private final LocalServices library;
  private final ServiceFiles files;
  private final OutboundConnections outward;
  private final Deliveries deliveries;
  private NotifySettings lastRead = NotifySettings.OFF;
  private Invocation invocation = Invocation.remote(null);

  /**
   * @param library with administrator permissions, opened by {@link Libraries}
   */
  public Notifications(LocalServices library, OutboundConnections outward) throws IOException {
    this.library = library;
    this.files = library.serviceFiles();
    this.outward = outward;
    this.deliveries = new Deliveries(files);
  }

  /**
   * A channel's status.
   *
   * @param time of its last attempt, or null
   * @param error of that attempt, or null
   */
  public record State(Channel channel, @Nullable Instant time, @Nullable String error) {}

  public NotifySettings settings() throws IOException {
    lastRead = read(files.read(FILE));
    return lastRead;
  }

  private static NotifySettings read(@Nullable String text) throws IOException {
    return text == null ? NotifySettings.OFF : JsonText.read(text, NotifySettings.class);
  }

  /**
   * Changes the settings; damaged settings count as empty. A new recipient is also notified of
   * ongoing alerts.
   */
  public void change(IoFunction<NotifySettings, NotifySettings> change) throws IOException {
    List<Channel> changed = new ArrayList<>();
    files.changeOrBeginAnew(
        FILE,
        text -> {
          NotifySettings before = read(text);
          NotifySettings after = change.apply(before);
          after.channels().stream()
              .filter(each -> !before.channels().contains(each))
              .forEach(changed::add);
          return after.equals(NotifySettings.OFF) ? null : JsonText.of(after);
        });
    new NotifyMarker(files).set(!settings().channels().isEmpty());
    for (Channel channel : changed) {
      deliveries.forget(Recipient.of(channel));
    }
  }

  public List<State> states() throws IOException {
    List<State> states = new ArrayList<>();
    for (Channel channel : settings().channels()) {
      Delivery delivery = deliveries.stored(Recipient.of(channel));
      states.add(new State(channel, delivery.time(), delivery.error()));
    }
    return states;
  }

  /** Sends a test message on each channel and returns the results. */
  public List<State> test(Instant now) throws IOException {
    NotifySettings settings = settings();
    Message test = new Message(List.of(), settings.link(), Set.of());
    return settings.channels().stream()
        .map(channel -> deliver(Recipient.of(channel), test, true, now))
        .toList();
  }

  /**
   * Checks the library and sends the alerts that have not been notified. Once the settings have
   * been read, an unavailable store is such an alert.
   *
   * @param jobs the server's jobs; null outside a server, where retries are never postponed
   * @return the channels that had something to send
   */
  public List<State> send(@Nullable Jobs jobs, Instant now) throws IOException {
    HealthCheck checkup;
    try {
      if (settings().channels().isEmpty()) {
        return List.of();
      }
      markIfPossible();
      invocation = Invocation.of(library, lastRead.link());
      checkup = HealthCheck.forNotifications(library, jobs, now);
    } catch (IOException e) {
      if (lastRead.channels().isEmpty()) {
        throw e;
      }
      checkup = HealthCheck.unreadable(e);
    }
    List<State> attempts = new ArrayList<>();
    for (Channel channel : lastRead.channels()) {
      attempts.addAll(send(Recipient.of(channel), invocation, checkup, jobs != null, now));
    }
    Mail mail = lastRead.mail();
    if (mail != null && !checkup.checked().isEmpty()) {
      // Owners reach the store through the server, and must not learn its directory.
      Invocation remote = Invocation.remote(lastRead.link());
      new OwnerAlerts(library, mail)
          .of(checkup, now)
          .forEach((owner, own) -> attempts.addAll(send(owner, remote, own, jobs != null, now)));
    }
    return attempts;
  }

  /** The settings of an earlier release have no marker. A full store must still send its alerts. */
  private void markIfPossible() {
    try {
      new NotifyMarker(files).set(true);
    } catch (IOException e) {
      DebugLog.ignored("cannot record that notifications are set up", e);
    }
  }

  /** Causes are recorded before their message is sent, so two servers never both send it. */
  private List<State> send(
      Recipient recipient,
      Invocation commands,
      HealthCheck checkup,
      boolean mayPause,
      Instant now) {
    boolean isStoreAvailable = !checkup.checked().isEmpty();
    List<State> attempts = new ArrayList<>();
    Predicate<Delivery> isPaused = state -> mayPause && state.isPaused(checkup, now);
    Delivery before =
        deliveries.change(
            recipient, isStoreAvailable, old -> isPaused.test(old) ? old : old.after(checkup, now));
    if (!isPaused.test(before)) {
      before.unnotified(checkup, now).stream()
          .map(commands::complete)
          .collect(
              Collectors.groupingBy(each -> before.pending().getOrDefault(each.key(), Set.of())))
          .forEach((reached, fresh) ->
              attempts.add(
                  deliver(
                      recipient,
                      new Message(fresh, lastRead.link(), reached),
                      isStoreAvailable,
                      now)));
    }
    return attempts;
  }

  private State deliver(
      Recipient recipient, Message message, boolean isStoreAvailable, Instant now) {
    Channel channel = recipient.channel();
    try {
      channel.send(message, outward);
      deliveries.change(
          recipient, isStoreAvailable, old -> old.tried(message, now, null, Set.of()));
      return new State(channel, now, null);
    } catch (IOException | RuntimeException e) {
      DebugLog.failed("a notification", e);
      String why = Failure.of(e).message();
      Set<String> reached =
          e instanceof Mail.PartlySentException part ? part.reached : message.reached();
      deliveries.change(recipient, isStoreAvailable, old -> old.tried(message, now, why, reached));
      return new State(channel, now, why);
    }
  }
}
