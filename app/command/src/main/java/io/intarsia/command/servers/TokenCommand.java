package io.intarsia.command.servers;

import io.intarsia.bytes.text.NameList;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.LibraryServices;
import io.intarsia.remote.account.AccessToken;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.NewToken;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class TokenCommand extends LibraryCommand {
  private final Argument<Action> action =
      optionalParameter(
          "create|revoke", Action.class, "The action to perform. Default: list the tokens.");
  private final Argument<String> idOrPurpose =
      optionalParameter(
          "ID|PURPOSE",
          "For 'revoke', the token's ID. For 'create', a note on what the token is for.");
  private final Argument<Boolean> readOnly = flag("--read-only", "Restrict the token to reading.");
  private final Argument<Boolean> writing =
      flag("--write", "Allow the token to read images and add versions, but nothing else.");
  private final Argument<Boolean> release =
      flag(
          "--release", "Like --write, but also allow the token to set an image's default version.");
  private final Argument<Boolean> feed =
      flag(
          "--feed",
          "Restrict the token to reading /feed, the server's Atom feed of updates to base images."
              + " Such a token can be included in the URL: /feed?token=TOKEN.");
  private final Argument<Duration> expires =
      option(
          "--expires",
          "TIME",
          Durations::parse,
          "How long the token is valid, such as 12h, 30d or 8w. Default: no expiry.");
  private final Argument<List<String>> images =
      options(
          "--image", "NAME", "Restrict the token to this image. Repeatable. Default: all images.");
  private final Argument<String> user =
      option(
          "--user",
          "USER",
          "The user that the token belongs to. Default: you. Only administrators can create tokens"
              + " for other users.");

  enum Action {
    create,
    revoke
  }

  public TokenCommand(Intarsia program) {
    super(
        program,
        "List, create or revoke access tokens.",
        "A token lets a program authenticate as a user, with at most that user's permissions. The"
            + " token is shown only once, when it is created. Send it in an 'Authorization: Bearer"
            + " TOKEN' header, or as the password in HTTP Basic authentication.");
    examples(
        "intarsia token create 'nightly build' --user anna --image web --expires 30d",
        "intarsia token create --user anna --read-only",
        "intarsia token",
        "intarsia token revoke 1f0c9a3b");
  }

  @Override
  protected void check() {
    refuseIf(
        action.orNull() == Action.revoke && idOrPurpose.isAbsent(),
        "specify the ID of the token to revoke");
    long limits = Stream.of(readOnly, writing, release, feed).filter(Argument::get).count();
    boolean hasRestrictions = limits > 0 || !images.get().isEmpty();
    refuseIf(
        action.orNull() != Action.create
            && (hasRestrictions || !expires.isAbsent() || !user.isAbsent()),
        "--read-only, --write, --release, --feed, --image, --expires and --user require 'token"
            + " create'");
    refuseIf(limits > 1, "--read-only, --write, --release and --feed are mutually exclusive");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      Action chosen = action.orNull();
      if (chosen == null) {
        List<AccessToken> tokens = accounts.tokens();
        printList(tokens, TokenJson::of, text -> text(text, tokens));
      } else if (chosen == Action.create) {
        print(accounts.createToken(request()));
      } else {
        accounts.revokeToken(idOrPurpose.get());
        printReport(
            () -> new TokenRevokeJson(idOrPurpose.get()),
            text -> text.line("revoked " + idOrPurpose.get()));
      }
    }
    return ExitStatus.DONE;
  }

  private TokenRequest request() {
    Duration lifetime = expires.orNull();

    return new TokenRequest(
        user.orNull(),
        idOrPurpose.orElse(""),
        rights(),
        Set.copyOf(images.get()),
        lifetime == null ? null : Instant.now().plus(lifetime).truncatedTo(ChronoUnit.SECONDS),
        lifetime == null ? null : lifetime.toSeconds());
  }

  private TokenRights rights() {
    if (readOnly.get()) {
      return TokenRights.READ;
    }
    if (feed.get()) {
      return TokenRights.FEED;
    }
    if (release.get()) {
      return TokenRights.RELEASE;
    }
    return writing.get() ? TokenRights.WRITE : TokenRights.ALL;
  }

  private void print(NewToken newToken) throws IOException {
    if (program.json()) {
      printIfJson(() -> new TokenCreateJson(TokenJson.of(newToken.token()), newToken.secret()));
      return;
    }
    try (TextOutput text = text()) {
      text.line(newToken.secret());
    }
    program.hint(
        "save this token now, because it cannot be shown again; to revoke it, run 'intarsia"
            + " token revoke "
            + newToken.token().id()
            + "'");
  }

  private static void text(TextOutput text, List<AccessToken> tokens) throws IOException {
    new Columns<AccessToken>()
        .left("ID", AccessToken::id)
        .left("USER", AccessToken::user)
        .left("PERMISSIONS", token -> label(token.allowed()))
        .left(
            "IMAGES",
            token ->
                token.images().isEmpty() ? "all" : NameList.of(new TreeSet<>(token.images()), " "))
        .left("EXPIRES (UTC)", token -> time(token.expires()))
        .left("LAST USED (UTC)", token -> time(token.used()))
        .left("PURPOSE", token -> MessageLine.of(token.purpose()))
        .print(text, tokens);
  }

  private static String time(@Nullable Instant time) {
    return time == null ? "never" : Times.text(time);
  }

  private static String label(TokenRights rights) {
    return rights.name().toLowerCase(Locale.ROOT);
  }

  /// @param revoked the token's ID
  private record TokenRevokeJson(String revoked) {}

  /// @param token the secret; shown only once
  private record TokenCreateJson(TokenJson tokenKeys, String token) {}

  /// @param rights maximum permission: `feed`, `read`, `write`, `release` or `all`
  /// @param images the images it is limited to; empty for all
  /// @param expires null if it never expires
  /// @param used time of last use, accurate to an hour
  record TokenJson(
      String id,
      String user,
      String purpose,
      String rights,
      Set<String> images,
      Instant created,
      @Nullable Instant expires,
      @Nullable Instant used) {
    static TokenJson of(AccessToken token) {
      return new TokenJson(
          token.id(),
          token.user(),
          token.purpose(),
          label(token.allowed()),
          new TreeSet<>(token.images()),
          token.created(),
          token.expires(),
          token.used());
    }
  }
}
