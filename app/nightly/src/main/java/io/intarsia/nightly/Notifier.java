package io.intarsia.nightly;

import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.Message;
import io.intarsia.command.notify.Webhook;
import io.intarsia.command.terminal.PasswordInput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.settings.JobSettings.Notify;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Sends the result of a run. It needs nothing from the store, which may be what failed. */
final class Notifier {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int PING_ATTEMPTS = 3;
  private static final Duration PING_PAUSE = Duration.ofSeconds(2);

  private final Notify settings;
  private final OutboundConnections outward;
  private final @Nullable Mail mail;

  /** Reports inconsistent mail settings as problems, before anything is removed. */
  Notifier(NightlySettings settings) {
    this.settings = settings.general().notifications();
    this.outward = new OutboundConnections(settings.environment());
    this.mail = mail(settings);
  }

  static @Nullable Mail mail(NightlySettings settings) {
    Notify given = settings.general().notifications();
    if (given.mailTo().isEmpty()) {
      return null;
    }
    String from = Objects.requireNonNullElse(given.mailFrom(), given.mailTo().getFirst());
    String file = given.passwordFile();
    try {
      return Mail.of(
          given.mailTo(),
          from,
          given.smtp(),
          file == null ? null : PasswordInput.choose(Path.of(file)));
    } catch (IOException e) {
      String source = settings.source(file != null ? Key.SMTP_PASSWORD_FILE : Key.SMTP);
      settings.addProblem(source + ": " + Failure.of(e).message());
      return null;
    }
  }

  boolean isConfigured() {
    return mail != null
        || settings.webhook() != null
        || settings.ping() != null
        || settings.pingFailure() != null;
  }

  /**
   * Adds a step for each channel. The ping follows the others, so that it also covers them. They in
   * turn report a failed ping, because a monitor that has never had one raises no alarm.
   */
  void send(RunRecorder recorder, List<String> warnings) {
    if (recorder.snapshot().needsAttention() || settings.always()) {
      sendSummary(recorder, warnings);
    }
    boolean hasFailed = recorder.snapshot().needsAttention();
    Webhook monitor = hasFailed ? settings.failureMonitor() : settings.ping();
    if (monitor != null) {
      boolean hasPinged = recorder.add("ping").run(withDeadline(_ -> ping(monitor)));
      if (!hasPinged && !hasFailed) {
        sendSummary(recorder, warnings);
      }
    }
  }

  private void sendSummary(RunRecorder recorder, List<String> warnings) {
    Message message = Message.of(recorder.snapshot(), warnings, recorder.wasRecorded());
    Webhook webhook = settings.webhook();
    if (webhook != null) {
      recorder.add("webhook").run(withDeadline(_ -> webhook.send(message, outward)));
    }
    if (mail != null) {
      recorder.add("mail").run(withDeadline(_ -> mail.send(message, outward)));
    }
  }

  /** Sends a test message to each channel. Any ping would count as the result of a run. */
  void test(Checklist checks) throws InterruptedIOException {
    Message message = new Message(List.of(), null, Set.of());
    if (mail != null) {
      checks.run(
          "mail",
          "sent a test message to " + mail.target(),
          failure ->
              Objects.requireNonNullElse(
                  Mail.remedy(failure),
                  "check that the mail server "
                      + mail.server()
                      + " is running, and check the settings 'smtp', 'smtp-password-file',"
                      + " 'mail-from' and 'mail'"),
          withDeadline(_ -> mail.send(message, outward)));
    }
    Webhook webhook = settings.webhook();
    if (webhook != null) {
      checks.run(
          "webhook",
          "sent a test message to " + webhook.target(),
          _ -> urlRemedy(Key.WEBHOOK),
          withDeadline(_ -> webhook.send(message, outward)));
    }
    for (Key key : List.of(Key.PING, Key.PING_FAILURE)) {
      Webhook monitor = key == Key.PING ? settings.ping() : settings.pingFailure();
      if (monitor != null) {
        checks.run(
            key.text(),
            "connected to " + monitor.target() + " without requesting the URL",
            _ -> urlRemedy(key),
            withDeadline(_ -> monitor.connect(outward)));
      }
    }
    if (!isConfigured()) {
      checks.add(
          "notifications",
          Checklist.Status.WARNING,
          "nobody is notified if the job fails",
          "set 'mail', 'webhook' or 'ping'");
    }
  }

  private String urlRemedy(Key key) {
    return "check the URL in the setting '" + key.text() + "', and that this host can reach it";
  }

  /** Unlike a message, a ping does no harm if it arrives twice. */
  private void ping(Webhook monitor) throws IOException {
    RetryPolicy.upTo(PING_ATTEMPTS, _ -> true)
        .then((_, _) -> LockSupport.parkNanos(PING_PAUSE.toNanos()))
        .run(_ -> {
          monitor.ping(outward);
          return true;
        });
  }

  /** Enforces an overall deadline, since a slow response never trips the connection's timeouts. */
  private static Step.Work withDeadline(Step.Work work) {
    return step -> {
      FutureTask<Boolean> sending =
          new FutureTask<>(() -> {
            work.run(step);
            return true;
          });
      Threads.ahead("notify", sending);
      try {
        sending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
      } catch (TimeoutException | InterruptedException e) {
        throw new LibraryException("the recipient did not respond in time", e);
      }
    };
  }
}
