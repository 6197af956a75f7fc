package io.intarsia.cli.command.servers;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.notify.Webhook;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.PasswordInput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.server.notify.Notifications;
import io.intarsia.server.notify.Notifications.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class NotifyCommand extends LibraryCommand {
  private static final String OFF = "off";
  private static final String NIGHTLY =
      "The nightly job has its own recipients, in nightly.toml; test them with 'intarsia nightly"
          + " --test'";

  private final Argument<String> webhook =
      option("--webhook", "URL|off", "POST each notification to this URL as JSON.");
  private final Argument<List<String>> to =
      options(
          "--mail", "ADDRESS|off", "Send each notification to this e-mail address. Repeatable.");
  private final Argument<String> smtp =
      option(
          "--smtp",
          "URL",
          "The mail server: smtp://HOST, smtp://USER@HOST:587 or smtps://USER@HOST.");
  private final Argument<Path> passwordFile =
      fileOption("--smtp-password-file", "Read the SMTP user's password from FILE.");
  private final Argument<String> from =
      option("--from", "ADDRESS", "The sender address. Default: the first recipient.");
  private final Argument<String> link =
      option("--link", "URL|off", "The URL of the web UI, used for links in notifications.");
  private final Argument<Boolean> test = flag("--test", "Send a test message to each recipient.");
  private final Argument<Boolean> send =
      flag(
          "--send",
          "Run the checks once and send any new notifications. Use this when no server is"
              + " running.");

  public NotifyCommand(Intarsia program) {
    super(
        program,
        "Configure notifications by webhook or e-mail.",
        "Once a minute, 'intarsia serve' checks the backups, the free space, the cluster nodes and"
            + " the results of 'intarsia scan'. It also checks for corrupt data, and for images"
            + " whose base image has a newer version. The server sends one notification per"
            + " problem.",
        "Without options, the command shows the current settings. " + NIGHTLY + ".");
    examples(
        "intarsia notify --webhook https://chat.example.org/hooks/abc --test",
        "intarsia notify --mail ops@example.org --smtp smtp://mail.example.org --test",
        "intarsia notify --webhook off");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (program.stores().server() != null) {
      throw new LibraryException(
          "'notify' needs direct access to the store; run it on the server's host with --store"
              + " DIR");
    }
    Notifications notifications =
        new Notifications(
            LocalServices.of(library), new OutboundConnections(program.streams().environment()));
    if (!webhook.isAbsent() || !link.isAbsent() || changesMail()) {
      notifications.change(before ->
          new NotifySettings(webhook(before.webhook()), mail(before.mail()), link(before.link())));
    }
    if ((test.get() || send.get()) && notifications.settings().channels().isEmpty()) {
      throw new LibraryException(
          "no recipient is configured for the server's alerts; add --webhook URL, or --mail ADDRESS"
              + " --smtp URL. "
              + NIGHTLY);
    }
    List<State> tries = new ArrayList<>(test.get() ? notifications.test(Instant.now()) : List.of());
    tries.addAll(send.get() ? notifications.send(null, Instant.now()) : List.of());
    List<State> states = notifications.states();
    printReport(
        test.get() || send.get(),
        () -> states.stream().map(NotifyJson::of).toList(),
        text -> text(text, states));
    List<String> errors =
        tries.stream().flatMap(state -> Stream.ofNullable(state.error())).distinct().toList();
    errors.forEach(program::note);
    return errors.isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private boolean changesMail() {
    return !to.get().isEmpty() || !smtp.isAbsent() || !passwordFile.isAbsent() || !from.isAbsent();
  }

  private @Nullable Webhook webhook(@Nullable Webhook before) throws IOException {
    return webhook.isAbsent()
        ? before
        : webhook.get().equals(OFF) ? null : Webhook.of(webhook.get());
  }

  private @Nullable String link(@Nullable String before) throws IOException {
    return link.isAbsent()
        ? before
        : link.get().equals(OFF) ? null : NotifySettings.checkedLink(link.get());
  }

  /** Keeps the settings that are not specified. */
  private @Nullable Mail mail(@Nullable Mail before) throws IOException {
    if (!changesMail() || to.get().equals(List.of(OFF))) {
      return changesMail() ? null : before;
    }
    if (before == null && (to.get().isEmpty() || smtp.isAbsent())) {
      throw new LibraryException("e-mail requires both --mail ADDRESS and --smtp URL");
    }
    Mail old = before == null ? new Mail(to.get(), to.get().getFirst(), smtp.get(), null) : before;
    String server = smtp.orElse(old.server());
    List<String> recipients = to.get().isEmpty() ? old.to() : to.get();
    return Mail.of(
        recipients,
        from.orElse(old.hasDefaultSender() ? recipients.getFirst() : old.from()),
        server,
        passwordFile.isAbsent()
            ? old.passwordFor(server)
            : PasswordInput.choose(passwordFile.get()));
  }

  private static void text(TextOutput text, List<State> states) throws IOException {
    if (states.isEmpty()) {
      text.line("notifications are off; enable them with --webhook or --mail");
      text.line(NIGHTLY);
    }
    for (State state : states) {
      text.line(
          MessageLine.of(
              state.channel().name() + " to " + state.channel().target() + ": " + last(state)));
    }
  }

  private static String last(State state) {
    if (state.time() == null) {
      return "nothing sent yet";
    }
    String time = Times.withZone(state.time());
    return state.error() == null ? "last message " + time : "failed " + time + ": " + state.error();
  }

  /// @param channel `webhook` or `mail`
  /// @param target the destination, without secrets
  /// @param time time of the last delivery attempt
  /// @param error why it failed
  record NotifyJson(String channel, String target, @Nullable Instant time, @Nullable String error) {
    static NotifyJson of(State state) {
      Instant time = state.time();
      return new NotifyJson(
          state.channel().name(),
          state.channel().target(),
          time == null ? null : time.truncatedTo(ChronoUnit.SECONDS),
          state.error());
    }
  }
}
